/**
 * Statements as a list of steps, each of which returns the next step. One loop can then run both synchronous and
 * asynchronous steps.
 */
import { type Code, evaluate, type Later, after } from "./code.ts";
import type { Yielder } from "./yielder.ts";
import { truthOf } from "./values.ts";

/** Returns the index of the next step. */
type Step = () => Later<number>;

/** A jump target, resolved once all steps exist. */
export interface Label {
  at: number;
}

export class Flow {
  private readonly steps: Step[] = [];

  constructor(private readonly pace: Yielder) {}

  label(): Label {
    return { at: -1 };
  }
  /** Points `label` at the next step. */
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
  /** Continues with the next step if `test` is true, and jumps to `otherwise` if not. */
  branch(test: Code, otherwise: Label): void {
    const next = this.steps.length + 1;
    const { truth } = test;
    this.steps.push(
      test.later === undefined
        ? () => (truth() ? next : otherwise.at)
        : () => after(evaluate(test), (value) => (truthOf(value) ? next : otherwise.at)),
    );
  }

  /** Runs to completion. Returns a promise only if a step had to wait. */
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
