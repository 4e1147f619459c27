/** The IPC channel to the lab that started this program as a child process. */
import type { ClockMessage, SignalMessage } from "../base/probe/channel.ts";
import { setProcessSkew } from "../base/platform/node/process-time.ts";

export interface ParentChannel<Word> {
  send(word: Word): void;
  /** true while earlier IPC messages are still queued */
  busy(): boolean;
  /** Receives the lab's IPC messages, including queued ones. A message that represents a signal raises that signal. */
  listen(onWord?: (word: unknown) => void): void;
}

const BUSY_WORDS = 8;

const isSignal = (word: unknown): word is SignalMessage => (word as Partial<SignalMessage> | null)?.type === "signal";
const isClock = (word: unknown): word is ClockMessage => (word as Partial<ClockMessage> | null)?.type === "clock";

/**
 * Returns undefined if no lab started this process. @param onGone called when the parent has exited, so that the
 * process does not outlive its lab
 */
export function parentChannel<Word>(onGone: () => void): ParentChannel<Word> | undefined {
  if (process.send === undefined || !process.connected) return undefined;
  process.on("disconnect", onGone);
  let waiting = 0;
  return {
    send(word): void {
      if (!process.connected) return;
      waiting++;
      process.send?.(word, undefined, undefined, () => {
        waiting--;
      });
    },
    busy: () => waiting > BUSY_WORDS,
    listen: (onWord) =>
      void process.on("message", (word) => {
        if (isSignal(word)) process.emit(word.signal, word.signal);
        else if (isClock(word)) setProcessSkew(word.skewMs);
        else onWord?.(word);
      }),
  };
}
