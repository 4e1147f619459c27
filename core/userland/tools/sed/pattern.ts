/** A regular expression in a sed script. */
import { Expression } from "../text/expression.ts";
import { translate } from "../text/regular-expressions.ts";

export interface PatternFlags {
  readonly ignoresCase: boolean;
  readonly multiline: boolean;
}

export interface Pattern {
  readonly expression: Expression;
  readonly groups: number;
}

/** @throws ExpressionError */
export function patternOf(text: string, flags: PatternFlags, extended: boolean, end: "\n" | "\0"): Pattern {
  const syntax = { extended, ofSed: true, ...(flags.multiline && { lineEnd: end }) };
  const { groups } = translate(text, syntax, false);
  return {
    expression: new Expression((wide) => ({ ...translate(text, syntax, wide), flags: flags.ignoresCase ? "i" : "" })),
    groups,
  };
}
