/**
 * Translates Perl regular expressions to JavaScript. Features that JavaScript lacks, such as recursion, are rejected.
 */
import { classNamed } from "./characters.ts";
import { boundedExpression } from "../../../base/expressions/bounded.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";

/** Escapes that JavaScript spells or interprets differently. */
const LETTERS: Readonly<Record<string, string>> = {
  A: "^",
  Z: "$",
  z: "$",
  a: "\\x07",
  e: "\\x1b",
  h: "[ \\t\\xa0]",
  H: "[^ \\t\\xa0]",
  N: "[^\\n]",
  X: "(?:\\P{M}\\p{M}*)",
  R: "(?:\\r\\n|[\\n-\\r])",
  v: "[\\n-\\r]",
  V: "[^\\n-\\r]",
};
const SAME = "bBdDfnrsStwW";
const SPECIAL = /^[\\^$.*+?()[\]{}|/]$/;

/** JavaScript's error messages and their PCRE equivalents. */
const PROBLEMS: readonly (readonly [RegExp, string])[] = [
  [/Unterminated group/, "missing closing parenthesis"],
  [/Unmatched '\)'/, "unmatched closing parenthesis"],
  [/Nothing to repeat/, "quantifier does not follow a repeatable item"],
  [/Unterminated character class/, "missing terminating ] for character class"],
  [/Range out of order/, "range out of order in character class"],
  [/numbers out of order/, "numbers out of order in {} quantifier"],
  [/named reference|Invalid named capture/, "reference to non-existent subpattern"],
];

/** Flags set by `(?i)` and similar, which last until the end of the enclosing group. */
interface Modes {
  readonly i: boolean;
  readonly s: boolean;
  readonly x: boolean;
}

class PerlTranslator {
  private at = 0;
  private readonly out: string[] = [];
  /** where the last atom begins in `out` */
  private atom = 0;
  private readonly open: { readonly start: number; readonly modes: Modes }[] = [];
  private groups = 0;
  private helpers = 0;
  private readonly names = new Map<string, string>();
  private modes: Modes = { i: false, s: false, x: false };

  constructor(private readonly text: string) {}

  translate(): string {
    while (this.at < this.text.length) this.one();
    return this.out.join("");
  }

  private take(pattern: RegExp): RegExpExecArray | undefined {
    const found = new RegExp(pattern.source, "y");
    found.lastIndex = this.at;
    const match = found.exec(this.text);
    if (match !== null) this.at = found.lastIndex;
    return match ?? undefined;
  }

  private add(source: string): void {
    this.atom = this.out.push(source) - 1;
  }

  private one(): void {
    const char = String.fromCodePoint(this.text.codePointAt(this.at)!);
    if (this.modes.x && this.take(/\s+|#[^\n]*/) !== undefined) return;
    if (char === "\\") return this.escape();
    if (char === "[") return this.brackets();
    if (char === "(") return this.group();
    const repeat = this.take(/([*+?]|\{(?:\d+(?:,\d*)?)\})([+?]?)/);
    if (repeat !== undefined) return this.repeat(repeat[1]!, repeat[2]!);
    this.at += char.length;
    if (char === ")") {
      const group = this.open.pop();
      this.atom = group?.start ?? this.out.length;
      this.modes = group?.modes ?? this.modes;
      this.out.push(")");
    } else if (char === ".") this.add(this.modes.s ? "[^]" : "[^\\n]");
    else this.add(/^[\]{}/]$/.test(char) ? `\\${char}` : this.inCase(char));
  }

  /** Matches both cases of a letter in case-insensitive mode. */
  private inCase(char: string): string {
    const other = otherCase(char);
    return this.modes.i && other !== char ? `[${char}${other}]` : char;
  }

  private repeat(times: string, mode: string): void {
    if (mode !== "+") {
      this.out.push(times + mode);
      return;
    }
    // a possessive quantifier never backtracks, like the contents of a lookahead
    const atom = this.out.splice(this.atom).join("");
    const name = this.helper("all");
    this.add(`(?=(?<${name}>${atom}${times}))\\k<${name}>`);
  }

  private helper(kind: string): string {
    return `${kind}${++this.helpers}`;
  }

  /** Groups are named, so that inserted helper groups do not change their numbering. */
  private nextGroup(name?: string): string {
    const own = `group${++this.groups}`;
    if (name !== undefined) this.names.set(name, own);
    return `(?<${own}>`;
  }

  private group(): void {
    this.open.push({ start: this.out.length, modes: this.modes });
    const named = this.take(/\(\?(?:P?<([A-Za-z_]\w*)>|'([A-Za-z_]\w*)')/);
    if (named !== undefined) return void this.out.push(this.nextGroup(named[1] ?? named[2]));
    const same = this.take(/\(\?(?:[:=!]|<[=!])/);
    if (same !== undefined) return void this.out.push(same[0]);
    const back = this.take(/\(\?P=(\w+)\)/);
    if (back !== undefined) {
      this.open.pop();
      return this.add(this.reference(back[1]!));
    }
    if (this.take(/\(\?#[^)]*\)/) !== undefined) return void this.open.pop();
    const modes = this.take(/\(\?([imsx]*)(?:-([imsx]+))?([:)])/);
    if (modes !== undefined) {
      const [, on = "", off = "", end] = modes;
      const turned = (mode: keyof Modes): boolean => !off.includes(mode) && (on.includes(mode) || this.modes[mode]);
      this.modes = { i: turned("i"), s: turned("s"), x: turned("x") };
      if (end === ":") this.out.push("(?:");
      else this.open.pop();
      return;
    }
    if (this.take(/\(\?>/) !== undefined) return this.atomic();
    if (this.text.startsWith("(?", this.at) || this.text.startsWith("(*", this.at)) this.refuse();
    this.at++;
    this.out.push(this.nextGroup());
  }

  /** `(?>...)` keeps its first match and never backtracks. */
  private atomic(): void {
    const depth = this.open.length;
    const name = this.helper("all");
    const start = this.out.push(`(?=(?<${name}>`) - 1;
    while (this.at < this.text.length && this.open.length >= depth) this.one();
    this.out.push(`)\\k<${name}>`);
    this.atom = start;
    // make it one atom, because a quantifier may follow
    this.add(`(?:${this.out.splice(start).join("")})`);
  }

  private reference(name: string): string {
    return `\\k<${/^\d+$/.test(name) ? `group${name}` : (this.names.get(name) ?? name)}>`;
  }

  private escape(): void {
    if (this.at + 1 === this.text.length) throw new ExpressionError("\\ at end of pattern");
    const quoted = this.take(/\\Q([^]*?)(?:\\E|$)/);
    if (quoted !== undefined) {
      for (const char of quoted[1]!) this.add(SPECIAL.test(char) ? `\\${char}` : this.inCase(char));
      return;
    }
    if (this.take(/\\E/) !== undefined) return;
    // the text before it must match, but is not part of the reported match
    if (this.take(/\\K/) !== undefined) return void this.out.push(`(?<${this.helper("kept")}>)`);
    const back = this.take(/\\(?:([1-9]\d?)|g\{?(-?\w+)\}?|k(?:<(\w+)>|\{(\w+)\}|'(\w+)'))/);
    if (back !== undefined) {
      const name = back.slice(1).find((one) => one !== undefined)!;
      return this.add(this.reference(name.startsWith("-") ? String(this.groups + 1 + Number(name)) : name));
    }
    this.add(this.character());
  }

  /** An escaped character, inside or outside brackets. */
  private character(): string {
    const code = this.take(/\\x(?:\{([0-9a-fA-F]+)\}|([0-9a-fA-F]{0,2}))/);
    if (code !== undefined) return `\\u{${code[1] ?? (code[2]! || "0")}}`;
    const octal = this.take(/\\(?:o\{([0-7]+)\}|(0[0-7]{0,2}))/);
    if (octal !== undefined) return `\\u{${Number.parseInt(octal[1] ?? octal[2]!, 8).toString(16)}}`;
    const property = this.take(/\\([pP])(?:\{(\^?)(\w+)\}|(\w))/);
    if (property !== undefined) return `\\${property[2] === "^" ? "P" : property[1]!}{${property[3] ?? property[4]!}}`;
    const char = String.fromCodePoint(this.text.codePointAt(this.at + 1)!);
    this.at += 1 + char.length;
    if (SAME.includes(char)) return `\\${char}`;
    const known = LETTERS[char];
    if (known !== undefined) return known;
    if (/[A-Za-z]/.test(char)) this.refuse();
    return SPECIAL.test(char) || char === "-" ? `\\${char === "-" ? "x2d" : char}` : char;
  }

  private brackets(): void {
    const start = this.take(/\[\^?\]?/)![0];
    let source = start.replace(/\]$/, "\\]");
    while (this.text[this.at] !== "]") {
      if (this.at >= this.text.length) throw new ExpressionError("missing terminating ] for character class");
      const named = this.take(/\[:(\^?)(\w+):\]/);
      if (named !== undefined) {
        const members = named[2] === "word" ? "\\w" : classNamed(named[2]!, false);
        if (members === undefined || named[1] === "^") throw new ExpressionError("unknown POSIX class name");
        source += members;
      } else if (this.text[this.at] === "\\")
        source += this.character()
          .replace(/^\[(?!\^)(.*)\]$/, "$1")
          .replace(/^\\b$/, "\\x08");
      else {
        const char = String.fromCodePoint(this.text.codePointAt(this.at)!);
        this.at += char.length;
        // a dash is literal next to a class or at the end
        const isPlain =
          char === "-" && (/\\[dDsSwW]$|^\[\^?$/.test(source) || /^(?:\]|\\[dDsSwW])/.test(this.text.slice(this.at)));
        source += isPlain || char === "[" ? `\\${char}` : char;
      }
    }
    this.at++;
    const members = source.slice(start.startsWith("[^") ? 2 : 1);
    // escapes have no other case
    this.add(`${source}${this.modes.i ? otherCase(members.replace(/\\(?:u\{.*?\}|[pP]\{.*?\}|[^])/g, "")) : ""}]`);
  }

  private refuse(): never {
    throw new ExpressionError(`Perl matching of ${this.text} is not supported in this build`);
  }
}

function otherCase(text: string): string {
  return Array.from(text, (char) => (char === char.toLowerCase() ? char.toUpperCase() : char.toLowerCase()))
    .filter((char) => [...char].length === 1)
    .join("");
}

export class PerlExpression {
  private readonly tester: RegExp;
  private readonly finder: RegExp;
  private readonly scanner: RegExp;

  /** @param around wraps the pattern to match whole words or lines @throws ExpressionError */
  constructor(text: string, ignoresCase: boolean, around: (source: string) => string) {
    const source = around(new PerlTranslator(text).translate());
    const flags = ignoresCase ? "ui" : "u";
    try {
      this.tester = boundedExpression(source, flags);
      // the position of `\K` is read from the match indices
      this.finder = boundedExpression(source, `g${flags}${source.includes("(?<kept") ? "d" : ""}`);
      this.scanner = boundedExpression(source, `gm${flags}`);
    } catch (error) {
      const output = error instanceof Error ? error.message : String(error);
      const [, reported] = PROBLEMS.find(([pattern]) => pattern.test(output)) ?? [];
      throw new ExpressionError(reported ?? output.replace(/^.*\/[a-z]*: /s, ""));
    }
  }

  test(line: string): boolean {
    return this.tester.test(line);
  }

  /** Same as in `Expression`. */
  over(text: string): (from: number) => number {
    return (from) => {
      this.scanner.lastIndex = from;
      return this.scanner.exec(text)?.index ?? Number.POSITIVE_INFINITY;
    };
  }

  find(line: string, from: number): { readonly start: number; readonly end: number } | undefined {
    this.finder.lastIndex = from;
    const found = this.finder.exec(line);
    if (found === null) return undefined;
    const kept = Object.entries(found.indices?.groups ?? {}).flatMap(([name, place]) =>
      name.startsWith("kept") && place !== undefined ? [place[0]] : [],
    );
    return { start: Math.max(found.index, ...kept), end: found.index + found[0].length };
  }
}
