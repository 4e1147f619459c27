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

/** More lengths than this are not kept. */
const LENGTHS_MAX = 1000;

class Side {
  private readonly tester: RegExp;
  private finder: RegExp | undefined;
  private scanner: RegExp | undefined;
  private readonly longer = new Map<string, RegExp>();
  /** for an expression on which the engine could work for ever, such as `(a+)+b` */
  private readonly ways: NfaMatcher | undefined;
  /** it may be such a one, and has a back reference, which those cannot follow */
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

  /** Where, in a text of many lines, the next match may begin. */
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
   * A match from `start` that goes past `end`. The engine has to count characters to know where it is: those that are
   * left, or those that it has matched, whichever are fewer. A line of JSON has megabytes.
   */
  private reaching(text: string, start: number, end: number): RegExpExecArray | null {
    const byRest = text.length - end <= end - start;
    // one character stays before it, for the edges of words and lines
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
  /** what it looks for is the same in all texts */
  private readonly isPlain: boolean;
  /** a line is asked about once for each match in it */
  private lastText = "";
  private lastIsWide = false;

  /** @param make told whether the text goes beyond ASCII @throws ExpressionError */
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
   * For an expression of one line, and a text of many: tells from where on the next line may match. Lines before it do
   * not, and whether that one does is to be tested.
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
  /** where it has to match; default: anywhere */
  readonly at?: "start" | "all";
}

/** As the programs read it that leave this to the C library. @throws ExpressionError */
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
