/** One matcher interface for all of grep's pattern syntaxes. */
import { wordCharacter } from "../text/characters.ts";
import { Expression } from "../text/expression.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { PerlExpression } from "../text/perl-expressions.ts";
import { translate } from "../text/regular-expressions.ts";
import type { GrepOptions } from "./options.ts";

/** The position of a match in a line. */
export interface Span {
  readonly start: number;
  readonly end: number;
}

export interface Matcher {
  test(line: string): boolean;
  /** returns the offset from which a line may match; earlier lines do not */
  over(text: string): (from: number) => number;
  /** the first match at or after `from` */
  find(line: string, from: number): Span | undefined;
  /** true only if nothing in these bytes can match, which saves decoding a large binary file */
  isAbsentFrom?(block: Buffer): boolean;
}

type Wanted = Pick<GrepOptions, "language" | "ignoresCase" | "wholeWords" | "wholeLines" | "end">;

/** @param patterns a line matches if any of them does @param warn receives pattern warnings @throws ExpressionError */
export function matcherOf(patterns: readonly string[], options: Wanted, warn: (text: string) => void): Matcher {
  const { language, ignoresCase, wholeWords, wholeLines, end } = options;
  const around = (source: string, word: string): string =>
    wholeLines ? `^(?:${source})$` : wholeWords ? `(?<!${word})(?:${source})(?!${word})` : source;
  if (language === "perl") {
    if (patterns.length > 1) throw new ExpressionError("the -P option only supports a single pattern");
    return new PerlExpression(patterns[0] ?? "(?!)", ignoresCase, (source) => around(source, "\\w"));
  }
  // fast path for comparing key lists: a regex with thousands of alternatives would try each in turn
  if (language === "fixed" && wholeLines && !ignoresCase && patterns.length > 1) return oneOf(new Set(patterns));
  const expression = new Expression((wide) => {
    let groupsBefore = 0;
    const parts = patterns.map((pattern) => {
      if (language === "fixed") return { source: pattern.replace(/[\\^$.*+?()[\]{}|/]/g, "\\$&"), mayFallShort: false };
      const part = translate(
        pattern,
        { extended: language === "extended", ofSed: false, oneLine: end === "\n", groupsBefore },
        wide,
      );
      groupsBefore += part.groups;
      if (!wide) for (const warning of part.warnings) warn(warning);
      return part;
    });
    const source =
      parts.length === 0
        ? "(?!)"
        : parts.length === 1
          ? parts[0]!.source
          : parts.map((part) => `(?:${part.source})`).join("|");
    return {
      source: around(source, wordCharacter(wide)),
      flags: ignoresCase ? "i" : "",
      mayFallShort: parts.length > 1 || parts.some((part) => part.mayFallShort),
    };
  });
  const [only = "", another] = patterns;
  const isPlainBytes = language === "fixed" && !ignoresCase && another === undefined && /^[ -~]+$/.test(only);
  return {
    ...(isPlainBytes && { isAbsentFrom: (block: Buffer) => !block.includes(only) }),
    test: (line) => expression.test(line),
    over: (text) => expression.over(text),
    find(line, from) {
      const found = expression.find(line, from);
      return found === null ? undefined : { start: found.index, end: found.index + found[0].length };
    },
  };
}

function oneOf(lines: ReadonlySet<string>): Matcher {
  return {
    test: (line) => lines.has(line),
    over: () => (from) => from,
    find: (line, from) => (from === 0 && lines.has(line) ? { start: 0, end: line.length } : undefined),
  };
}
