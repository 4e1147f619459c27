/** Parses POSIX extended regular expressions, with gawk's \s \S \w \W \y \< \>. */
import type { Node } from "../../../base/expressions/tree.ts";

export class PatternError extends Error {}

const LETTERS = "\\p{L}\\p{M}";
const MARKS = "!-\\/:-@\\[-`\\{-~\\p{P}\\p{S}";
const CLASSES: Readonly<Record<string, string>> = {
  alpha: LETTERS,
  digit: "0-9",
  alnum: `${LETTERS}\\p{N}`,
  upper: "\\p{Lu}",
  lower: "\\p{Ll}",
  space: "\\t-\\r ",
  blank: "\\t ",
  punct: MARKS,
  print: ` ${MARKS}${LETTERS}\\p{N}`,
  graph: `${MARKS}${LETTERS}\\p{N}`,
  cntrl: "\\p{Cc}",
  xdigit: "0-9A-Fa-f",
};
const CONTROLS: Readonly<Record<string, string>> = { n: "\n", t: "\t", r: "\r", f: "\f", v: "\v", a: "\x07", b: "\b" };
const SETS: Readonly<Record<string, string>> = { s: "[\\t-\\r ]", S: "[^\\t-\\r ]", w: "[\\w]", W: "[^\\w]" };
const EDGES: Readonly<Record<string, string>> = {
  y: "\\b",
  B: "\\B",
  "<": "\\b(?=\\w)",
  ">": "\\b(?<=\\w)",
  "`": "^",
  "'": "$",
};

const literal = (char: string): string => char.replace(/[\^$\\.*+?()[\]{}|/]/, "\\$&");
const inBracket = (char: string): string => char.replace(/[\\\][^-]/, "\\$&");

export function readExpression(text: string): Node {
  return new Reader(text).whole();
}

class Reader {
  private readonly chars: readonly string[];
  private at = 0;
  private depth = 0;

  constructor(private readonly text: string) {
    this.chars = [...text];
  }

  whole(): Node {
    const parts = [this.sequence()];
    while (this.chars[this.at] === "|") {
      this.at++;
      parts.push(this.sequence());
    }
    return parts.length === 1 ? parts[0]! : { kind: "choice", parts };
  }

  private sequence(): Node {
    const parts: Node[] = [];
    for (
      let char = this.chars[this.at];
      char !== undefined && char !== "|" && !(char === ")" && this.depth > 0);
      char = this.chars[this.at]
    ) {
      const before = parts.at(-1);
      const repeated = before === undefined || before.kind === "edge" ? undefined : this.repetition();
      if (repeated === undefined) parts.push(this.one());
      else parts[parts.length - 1] = { kind: "repeat", of: before!, ...repeated };
    }
    return parts.length === 1 ? parts[0]! : { kind: "sequence", parts };
  }

  /** `*`, `+`, `?` and `{2,3}`. With nothing to repeat, they are literal. */
  private repetition(): { readonly min: number; readonly max: number } | undefined {
    const char = this.chars[this.at];
    if (char === "*" || char === "+" || char === "?") {
      this.at++;
      return { min: char === "+" ? 1 : 0, max: char === "?" ? 1 : Infinity };
    }
    if (char !== "{") return undefined;
    const found = /^\{(\d+)(?:(,)(\d*))?\}/.exec(this.chars.slice(this.at, this.at + 20).join(""));
    if (found === null) return undefined;
    this.at += found[0].length;
    const min = Number(found[1]);
    const max = found[2] === undefined ? min : found[3] === "" ? Infinity : Number(found[3]);
    if (max < min) this.fail("bad interval");
    return { min, max };
  }

  private one(): Node {
    const char = this.chars[this.at++]!;
    if (char === "^" || char === "$") return { kind: "edge", source: char };
    if (char === ".") return { kind: "one", source: "[^]" };
    if (char === "[") return { kind: "one", source: this.bracket() };
    if (char === "(") {
      this.depth++;
      const of = this.whole();
      if (this.chars[this.at++] !== ")") this.fail("missing ')'");
      this.depth--;
      return { kind: "group", of };
    }
    if (char !== "\\") return { kind: "one", source: literal(char) };
    const next = this.chars[this.at++] ?? "\\";
    if (EDGES[next] !== undefined) return { kind: "edge", source: EDGES[next] };
    return { kind: "one", source: SETS[next] ?? literal(CONTROLS[next] ?? next) };
  }

  private bracket(): string {
    const negated = this.chars[this.at] === "^";
    if (negated) this.at++;
    let set = "";
    for (let first = true; first || this.chars[this.at] !== "]"; first = false) {
      const named = /^\[([:.=])(.+?)\1\]/u.exec(this.chars.slice(this.at, this.at + 12).join(""));
      if (named !== null) {
        this.at += [...named[0]].length;
        set += named[1] === ":" ? (CLASSES[named[2]!] ?? this.fail("unknown character class")) : inBracket(named[2]!);
        continue;
      }
      const from = this.bracketChar();
      if (this.chars[this.at] === "-" && this.chars[this.at + 1] !== "]" && this.chars[this.at + 1] !== undefined) {
        this.at++;
        const to = this.bracketChar();
        // a reversed range is empty
        if (from.codePointAt(0)! <= to.codePointAt(0)!) set += `${inBracket(from)}-${inBracket(to)}`;
      } else set += inBracket(from);
    }
    this.at++;
    return `[${negated ? "^" : ""}${set}]`;
  }

  private bracketChar(): string {
    const char = this.chars[this.at++] ?? this.fail("missing ']'");
    if (char !== "\\" || this.at >= this.chars.length) return char;
    const next = this.chars[this.at++]!;
    return CONTROLS[next] ?? next;
  }

  private fail(why: string): never {
    throw new PatternError(`regular expression compile failed (${why})\n${this.text}`);
  }
}
