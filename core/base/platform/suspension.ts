/** SIGSTOP and SIGCONT for a program that shares a process with others: while it is paused, its work waits. */
import type { Clock } from "./clock.ts";

export class Suspension {
  /** undefined while the program runs */
  private waiting: (() => void)[] | undefined;

  get isPaused(): boolean {
    return this.waiting !== undefined;
  }

  set(paused: boolean): void {
    const { waiting = [] } = this;
    this.waiting = paused ? waiting : undefined;
    if (!paused) for (const work of waiting) work();
  }

  /** Does the work now, or when the program is resumed. */
  run(work: () => void): void {
    if (this.waiting === undefined) work();
    else this.waiting.push(work);
  }

  /** undefined while the program runs */
  resumed(): Promise<void> | undefined {
    return this.isPaused ? new Promise((resolve) => this.run(resolve)) : undefined;
  }

  /** Time passes during a pause, and the timers that became due fire at its end. */
  clock(clock: Clock): Clock {
    return {
      now: () => clock.now(),
      monotonic: () => clock.monotonic(),
      after: (delayMs, fire) => {
        let isCanceled = false;
        const timer = clock.after(delayMs, () => this.run(() => void (isCanceled || fire())));
        return {
          cancel() {
            isCanceled = true;
            timer.cancel();
          },
        };
      },
    };
  }
}
