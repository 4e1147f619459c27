/** Makes a long-running program yield to other tasks and check for cancellation. */
import type { ProgramIo } from "../../../programs/program.ts";
import { Interrupted } from "./errors.ts";

/** Longest time in one go. */
const TURN_MS = 10;
/** The clock is read once in so many questions. */
const QUESTIONS = 512;
/** Calls within calls, after which the stack is left and a new one begun. */
const DEPTH_MAX = 150;

export class Yielder {
  depth = 0;
  private questions = 0;
  private until = performance.now() + TURN_MS;

  constructor(private readonly io: Pick<ProgramIo, "signal" | "job">) {}

  get isDue(): boolean {
    return (++this.questions % QUESTIONS === 0 && performance.now() > this.until) || this.depth > DEPTH_MAX;
  }

  async rest(): Promise<void> {
    this.depth = 0;
    if (performance.now() > this.until) {
      await new Promise((resolve) => setImmediate(resolve));
      // whether it is to end is asked below
      await this.io.job?.heed().catch(() => undefined);
      this.until = performance.now() + TURN_MS;
    } else await Promise.resolve();
    this.check();
  }

  check(): void {
    if (this.io.signal.aborted) throw new Interrupted();
  }
}
