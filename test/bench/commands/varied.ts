/** Varied names and texts, which are the same in every run. */
import { seededRandom } from "../../../core/base/platform/random.ts";

const WORDS = "api billing cache cart checkout eu gateway ingest ledger mail orders search session web worker".split(
  " ",
);

export class Varied {
  private readonly random = seededRandom(1);

  below(bound: number): number {
    return this.random.below(bound);
  }

  /** A number from 1 to `max`, in which each order of magnitude is equally likely. */
  skewed(max: number): number {
    return Math.round(max ** this.random.float());
  }

  oneOf<T>(items: readonly T[]): T {
    return items[this.below(items.length)]!;
  }

  /** A valid name of a Kubernetes object. */
  name(): string {
    return [...times(1 + this.below(3), () => this.oneOf(WORDS)), this.below(36 ** 6).toString(36)].join("-");
  }

  /** Most texts are short, and a few have up to `namesMax` names. */
  text(namesMax: number): string {
    return times(Math.ceil(namesMax * this.random.float() ** 4), () => this.name()).join(" ");
  }
}

export const times = <T>(length: number, make: (index: number) => T): T[] =>
  Array.from({ length }, (_, index) => make(index));
