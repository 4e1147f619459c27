/** Makes a long-running program yield to other tasks and check for cancellation. */
import type { ProgramIo } from "../../../programs/program.ts";
import { Interrupted } from "./errors.ts";

/** The longest time to run without yielding. */
const TURN_MS = 10;
/** The clock is read once per this many checks. */
const QUESTIONS = 512;
/** The call depth at which execution continues on a fresh stack. */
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
      // cancellation is checked below
      await this.io.job?.heed().catch(() => undefined);
      this.until = performance.now() + TURN_MS;
    } else await Promise.resolve();
    this.check();
  }

  check(): void {
    if (this.io.signal.aborted) throw new Interrupted();
  }
}
