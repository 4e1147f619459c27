/** Merges a lab's routine frames for a window that is not lively, because each frame wakes several of its processes. */
import type { ChangesFrame } from "../../contract/backend.ts";
import { isRoutine, untilNextSecond } from "../../contract/window/routine.ts";

export class FrameGatherer {
  readonly #send: (frame: ChangesFrame) => void;
  #held: ChangesFrame[] = [];
  #timer: ReturnType<typeof setTimeout> | undefined;
  /** How many frames merging has saved since the snapshot. The window needs consecutive numbers. */
  #saved = 0;

  constructor(send: (frame: ChangesFrame) => void) {
    this.#send = send;
  }

  add(frame: ChangesFrame, mayWait: boolean): void {
    this.#held.push(frame);
    if (mayWait && frame.changes.every(isRoutine))
      this.#timer ??= setTimeout(() => this.flush(), untilNextSecond(Date.now()));
    else this.flush();
  }

  flush(): void {
    const held = this.#take();
    const last = held.at(-1);
    if (last === undefined) return;
    this.#saved += held.length - 1;
    this.#send({ ...last, seq: last.seq - this.#saved, changes: held.flatMap(({ changes }) => changes) });
  }

  /** Drops the waiting frames, because a snapshot includes them or the window has closed. */
  reset(): void {
    this.#take();
    this.#saved = 0;
  }

  #take(): ChangesFrame[] {
    clearTimeout(this.#timer);
    this.#timer = undefined;
    return this.#held.splice(0);
  }
}
