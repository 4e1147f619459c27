/**
 * Regular expressions with POSIX leftmost-longest matching. JavaScript's engine finds where a match starts, but takes
 * the first alternative that matches; where that could be a shorter match, the end is searched for separately.
 */
import { NfaMatcher, partsOf } from "../../../base/expressions/nfa-matcher.ts";
import { isAmbiguous } from "../../../base/expressions/ambiguity.ts";
import type { Node } from "../../../base/expressions/tree.ts";
import { readExpression } from "./expression-syntax.ts";

export class Pattern {
  /** the end of the last match of `find` */
  end = 0;
  private readonly node: Node;
  private readonly tester: RegExp;
  private finder: RegExp | undefined;
  private choices: readonly RegExp[] | undefined;
  private grouper: RegExp | undefined;
  private readonly exact: boolean;
  /** the JavaScript engine could backtrack exponentially */
  private readonly ambiguous: boolean;
  private allWays: NfaMatcher | undefined;

  constructor(source: string) {
    this.node = readExpression(source);
    this.tester = new RegExp(sourceOf(this.node, false), "u");
    this.exact = !mayFallShort(this.node);
    this.ambiguous = isAmbiguous(this.node);
  }

  private get ways(): NfaMatcher {
    return (this.allWays ??= new NfaMatcher(this.node, "u"));
  }

  test(text: string): boolean {
    if (!this.ambiguous) return this.tester.test(text);
    return this.ways.find(text, 0) !== undefined;
  }

  /** The start of the first match at or after `from`, or -1 if there is none. */
  find(text: string, from: number): number {
    if (this.ambiguous) return this.search(text, from);
    this.finder ??= new RegExp(this.tester.source, "gu");
    this.finder.lastIndex = from;
    const found = this.finder.exec(text);
    if (found === null) return -1;
    this.end = this.exact ? found.index + found[0].length : this.longestFrom(found.index, text);
    return found.index;
  }

  private longestFrom(start: number, text: string): number {
    const { node } = this;
    // the common case, `foo|bar`: the engine can try each alternative
    this.choices ??=
      node.kind === "choice" && !node.parts.some(mayFallShort)
        ? node.parts.map((part) => new RegExp(sourceOf(part, false), "yu"))
        : [];
    let end = -1;
    for (const choice of this.choices) {
      choice.lastIndex = start;
      if (choice.test(text)) end = Math.max(end, choice.lastIndex);
    }
    return end < 0 ? (this.ways.find(text, start, true)?.[1] ?? start) : end;
  }

  private search(text: string, from: number): number {
    const [start = -1, end = 0] = this.ways.find(text, from) ?? [];
    this.end = end;
    return start;
  }

  /** The capture groups of the match from `start` to `end`, with the whole match first. */
  groups(text: string, start: number, end: number): readonly string[] {
    if (this.ambiguous) return partsOf(text, this.ways.find(text, start, true) ?? []).map((group) => group ?? "");
    this.grouper ??= new RegExp(`^(?:${sourceOf(this.node, true)})$`, "u");
    const match = text.slice(start, end);
    const found = this.grouper.exec(match) ?? [];
    return [match, ...found.slice(1).map((group: string | undefined) => group ?? "")];
  }
}

function sourceOf(node: Node, capturing: boolean): string {
  switch (node.kind) {
    case "one":
    case "edge":
      return node.source;
    case "sequence":
      return node.parts.map((part) => sourceOf(part, capturing)).join("");
    case "choice":
      return node.parts.map((part) => sourceOf(part, capturing)).join("|");
    case "group":
      return `${capturing ? "(" : "(?:"}${sourceOf(node.of, capturing)})`;
    case "repeat": {
      const inner = sourceOf(node.of, capturing);
      return `${node.of.kind === "repeat" ? `(?:${inner})` : inner}{${node.min},${node.max === Infinity ? "" : node.max}}`;
    }
  }
}

/** Alternatives and repeated groups can make the engine's match shorter than the longest. */
function mayFallShort(node: Node): boolean {
  if (node.kind === "choice") return true;
  if (node.kind === "sequence") return node.parts.some(mayFallShort);
  if (node.kind === "group") return mayFallShort(node.of);
  return node.kind === "repeat" && (node.of.kind !== "one" || mayFallShort(node.of));
}

const PATTERNS_MAX = 500;

/** Caches dynamic patterns, so that each is compiled once. */
export class PatternStore {
  private readonly known = new Map<string, Pattern>();

  of(source: string): Pattern {
    let pattern = this.known.get(source);
    if (pattern === undefined) {
      if (this.known.size >= PATTERNS_MAX) this.known.clear();
      pattern = new Pattern(source);
      this.known.set(source, pattern);
    }
    return pattern;
  }
}
