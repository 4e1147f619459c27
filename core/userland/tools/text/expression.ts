/** A regular expression with POSIX leftmost-longest matching. */
import { NfaMatcher, partsOf } from "../../../base/expressions/nfa-matcher.ts";
import { isAmbiguous } from "../../../base/expressions/ambiguity.ts";
import { boundedExpression } from "../../../base/expressions/bounded.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { translate } from "./regular-expressions.ts";
import { REPEATED_GROUP, treeOf } from "../../../base/expressions/tree.ts";

export interface Source {
  readonly source: string;
  /** JavaScript's flags without `u`, `g` and `y` */
  readonly flags: string;
  readonly mayFallShort: boolean;
}

/** The maximum number of cached lengths. */
const LENGTHS_MAX = 1000;

class Side {
  private readonly tester: RegExp;
  private finder: RegExp | undefined;
  private scanner: RegExp | undefined;
  private readonly longer = new Map<string, RegExp>();
  /** used for expressions that could backtrack exponentially, such as `(a+)+b` */
  private readonly ways: NfaMatcher | undefined;
  /** it could backtrack exponentially, but has a back-reference, which the NFA matcher does not support */
  private readonly isBounded: boolean;

  constructor(
    private readonly from: Source,
    private readonly wide: boolean,
  ) {
    const repeats = REPEATED_GROUP.test(from.source);
    const tree = repeats ? treeOf(from.source) : undefined;
    this.isBounded = repeats && tree === undefined;
    this.tester = this.made(from.source, "");
    if (tree !== undefined && isAmbiguous(tree, from.flags.includes("i")))
      this.ways = new NfaMatcher(tree, `${from.flags}${wide ? "u" : ""}`);
  }

  test(text: string): boolean {
    return this.ways === undefined ? this.tester.test(text) : this.ways.find(text, 0) !== undefined;
  }

  /** The offset in a multi-line text at which the next match may start. */
  scan(text: string, from: number): number {
    if (this.ways !== undefined) return from;
    this.scanner ??= this.made(this.from.source, "gm");
    this.scanner.lastIndex = from;
    return this.scanner.exec(text)?.index ?? Number.POSITIVE_INFINITY;
  }

  find(text: string, from: number): RegExpExecArray | null {
    if (this.ways !== undefined) {
      const bounds = this.ways.find(text, from);
      return bounds === undefined
        ? null
        : (Object.assign(partsOf(text, bounds), { index: bounds[0]!, input: text }) as RegExpExecArray);
    }
    this.finder ??= this.made(this.from.source, "g");
    this.finder.lastIndex = from;
    let best = this.finder.exec(text);
    while (best !== null && this.from.mayFallShort) {
      const end = best.index + best[0].length;
      if (end === text.length) break;
      const next = this.reaching(text, best.index, end);
      if (next === null) break;
      best = next;
    }
    return best;
  }

  /**
   * Finds a match from `start` that extends past `end`. The engine must count characters to know its position: those
   * remaining or those matched, whichever are fewer, because a line of JSON can have megabytes.
   */
  private reaching(text: string, start: number, end: number): RegExpExecArray | null {
    const byRest = text.length - end <= end - start;
    // keep one preceding character, for word and line boundaries
    const cut = byRest ? 0 : Math.max(0, start - 2);
    const pattern = this.followedBy(
      byRest ? `(?![^]{${this.lengthOf(text.slice(end))}})` : `(?<=[^]{${this.lengthOf(text.slice(cut, end)) + 1}})`,
    );
    pattern.lastIndex = start - cut;
    const found = pattern.exec(text.slice(cut));
    if (found !== null) found.index += cut;
    return found;
  }

  private lengthOf(text: string): number {
    return this.wide ? [...text].length : text.length;
  }

  private followedBy(condition: string): RegExp {
    let pattern = this.longer.get(condition);
    if (pattern === undefined) {
      if (this.longer.size >= LENGTHS_MAX) this.longer.clear();
      pattern = this.made(`(?:${this.from.source})${condition}`, "y");
      this.longer.set(condition, pattern);
    }
    return pattern;
  }

  private made(source: string, flags: string): RegExp {
    try {
      return (this.isBounded ? boundedExpression : RegExp)(source, `${this.from.flags}${flags}${this.wide ? "u" : ""}`);
    } catch {
      throw new ExpressionError("Regular expression too big");
    }
  }
}

const BEYOND_ASCII = /[^\0-\x7f]/;

export class Expression {
  private readonly narrow: Side;
  private readonly wideSource: Source;
  private wide: Side | undefined;
  /** the pattern is the same for all texts */
  private readonly isPlain: boolean;
  /** cached, because a line is examined once for each match in it */
  private lastText = "";
  private lastIsWide = false;

  /** @param make receives whether the text has non-ASCII characters @throws ExpressionError */
  constructor(make: (wide: boolean) => Source) {
    const source = make(false);
    this.wideSource = make(true);
    this.isPlain = source.source === this.wideSource.source;
    this.narrow = new Side(source, false);
  }

  test(text: string): boolean {
    return this.sideFor(text).test(text);
  }

  /** The first match at or after `from`. */
  find(text: string, from: number): RegExpExecArray | null {
    return this.sideFor(text).find(text, from);
  }

  /**
   * For a single-line expression and a multi-line text: returns the offset of the next line that may match. Earlier
   * lines do not match, and that line still has to be tested.
   */
  over(text: string): (from: number) => number {
    const side = this.sideFor(text);
    return (from) => side.scan(text, from);
  }

  private sideFor(text: string): Side {
    if (this.isPlain) return this.narrow;
    if (text !== this.lastText) {
      this.lastText = text;
      this.lastIsWide = BEYOND_ASCII.test(text);
    }
    return this.lastIsWide ? (this.wide ??= new Side(this.wideSource, true)) : this.narrow;
  }
}

export interface ExpressionOptions {
  readonly extended: boolean;
  readonly ignoresCase?: boolean;
  /** where the match is anchored; by default it may be anywhere */
  readonly at?: "start" | "all";
}

/** Compiles an expression as programs that use the C library do. @throws ExpressionError */
export function posixExpression(text: string, { extended, ignoresCase = false, at }: ExpressionOptions): Expression {
  return new Expression((wide) => {
    const { source, mayFallShort } = translate(text, { extended, ofSed: false, ofLibrary: true }, wide);
    return {
      source: at === undefined ? source : `^(?:${source})${at === "all" ? "$" : ""}`,
      flags: ignoresCase ? "i" : "",
      mayFallShort,
    };
  });
}
