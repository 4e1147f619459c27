/**
 * Statements as a list of steps, each of which returns the next step. One loop can then run both synchronous and
 * asynchronous steps.
 */
import { type Code, evaluate, type Later, after } from "./code.ts";
import type { Yielder } from "./yielder.ts";
import { truthOf } from "./values.ts";

/** Gives the place of the next step. */
type Step = () => Later<number>;

/** A place that is known when all steps are there. */
export interface Label {
  at: number;
}

export class Flow {
  private readonly steps: Step[] = [];

  constructor(private readonly pace: Yielder) {}

  label(): Label {
    return { at: -1 };
  }
  /** The next step will stand at `label`. */
  set(label: Label): void {
    label.at = this.steps.length;
  }

  do(code: Code): void {
    const next = this.steps.length + 1;
    const { value } = code;
    this.steps.push(code.later === undefined ? () => (value(), next) : () => after(evaluate(code), () => next));
  }
  go(label: Label): void {
    this.steps.push(() => label.at);
  }
  /** Goes on with the next step if `test` holds, and with `otherwise` if not. */
  branch(test: Code, otherwise: Label): void {
    const next = this.steps.length + 1;
    const { truth } = test;
    this.steps.push(
      test.later === undefined
        ? () => (truth() ? next : otherwise.at)
        : () => after(evaluate(test), (value) => (truthOf(value) ? next : otherwise.at)),
    );
  }

  /** Runs to the end. What it gives is a promise only if something had to wait. */
  run(): Later<void> {
    const { steps, pace } = this;
    const { length } = steps;
    for (let at = 0; at < length;) {
      const next = steps[at]!();
      if (typeof next !== "number") return this.goOn(next);
      if (next <= at && pace.isDue) return this.goOn(pace.rest().then(() => next));
      at = next;
    }
  }

  private async goOn(first: Promise<number>): Promise<void> {
    const { steps, pace } = this;
    for (let at = await first; at < steps.length;) {
      const next = steps[at]!();
      const place = typeof next === "number" ? next : await next;
      if (place <= at && pace.isDue) await pace.rest();
      at = place;
    }
  }
}
