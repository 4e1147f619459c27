/** The addresses that select lines for a command: `3`, `$`, `/a/,/b/`, `0~2`, `/a/,+3`, and negation with `!`. */
import type { Pattern } from "./pattern.ts";

/** An undefined `pattern` means the last regular expression used. */
export type Address =
  | { readonly kind: "line"; readonly line: number }
  | { readonly kind: "step"; readonly first: number; readonly step: number }
  | { readonly kind: "last" }
  | { readonly kind: "pattern"; readonly pattern: Pattern | undefined };

/** `more`: this many further lines; `multiple`: up to a line whose number is a multiple of it */
export type EndAddress = Address | { readonly kind: "more" | "multiple"; readonly count: number };

/** The state of the current line. */
export interface Current {
  readonly number: number;
  readonly isLast: boolean;
  matches(pattern: Pattern | undefined): boolean;
}

export class AddressRange {
  /** the range has started, and continues after this line */
  isOpen = false;
  /** the last line of the range, if known */
  private end = 0;
  /** a range that starts at a line number starts only once */
  private hasBegun = false;

  constructor(
    private readonly from: Address,
    private readonly to: EndAddress | undefined,
    private readonly inverts: boolean,
  ) {
    this.reset();
  }

  /** Resets for a new file, whose line numbers start at one. */
  reset(): void {
    // `0,/a/`: the range may end on the first line
    this.isOpen = this.from.kind === "line" && this.from.line === 0;
    this.hasBegun = this.isOpen;
  }

  get asksForLast(): boolean {
    return this.from.kind === "last" || this.to?.kind === "last";
  }

  holds(current: Current): boolean {
    return this.isInside(current) !== this.inverts;
  }

  private isInside(current: Current): boolean {
    const { from, to } = this;
    if (to === undefined) return isAt(from, current);
    if (this.isOpen) return this.goesOn(to, current);
    if (from.kind === "line" ? !this.beginsAt(from.line, to, current.number) : !isAt(from, current)) return false;
    if (to.kind === "line") this.end = to.line;
    else if (to.kind === "more") this.end = current.number + to.count;
    else if (to.kind === "multiple")
      this.end = to.count === 0 ? 0 : (Math.floor(current.number / to.count) + 1) * to.count;
    else this.end = to.kind === "last" && current.isLast ? 0 : Number.POSITIVE_INFINITY;
    this.isOpen = this.end > current.number;
    return true;
  }

  /** The range's first line may have been skipped, by `N` or because this address was not evaluated for it. */
  private beginsAt(first: number, to: EndAddress, number: number): boolean {
    if (this.hasBegun || number < first || (number > first && to.kind === "line" && number > to.line)) return false;
    this.hasBegun = true;
    return true;
  }

  private goesOn(to: EndAddress, current: Current): boolean {
    if (to.kind === "pattern" || to.kind === "last" || to.kind === "step") {
      this.isOpen = !isAt(to, current);
      return true;
    }
    this.isOpen = current.number < this.end;
    // a command may have read past the range's last line
    return to.kind !== "line" || current.number <= this.end;
  }
}

function isAt(address: Address, current: Current): boolean {
  switch (address.kind) {
    case "line":
      return current.number === address.line;
    case "step":
      return address.step === 0
        ? current.number === address.first
        : current.number >= address.first && (current.number - address.first) % address.step === 0;
    case "last":
      return current.isLast;
    case "pattern":
      return current.matches(address.pattern);
  }
}
