/** The IPC channel to the lab that started this program as a child process. */
import type { ClockMessage, SignalMessage } from "../base/probe/channel.ts";
import { setProcessSkew } from "../base/platform/node/process-time.ts";

export interface ParentChannel<Word> {
  send(word: Word): void;
  /** true while earlier words still wait to be taken */
  busy(): boolean;
  /** Takes what the lab says, and has said so far. A word that stands for a signal becomes that signal. */
  listen(onWord?: (word: unknown) => void): void;
}

const BUSY_WORDS = 8;

const isSignal = (word: unknown): word is SignalMessage => (word as Partial<SignalMessage> | null)?.type === "signal";
const isClock = (word: unknown): word is ClockMessage => (word as Partial<ClockMessage> | null)?.type === "clock";

/**
 * undefined: nobody started it as a lab does. @param onGone called when the parent is no more: what a lab started does
 * not outlive it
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
