/** Translates POSIX bracket expressions (`[a-z_]`, `[^[:space:]]`) to JavaScript. */
import { type Alphabet, classNamed, member, noneOf } from "./characters.ts";
import { readEscape } from "./escapes.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";

const UNMATCHED = "Unmatched [, [^, [:, [., or [=";

interface Bracket {
  readonly source: string;
  /** the offset after the bracket expression */
  readonly end: number;
}

/**
 * @param start the offset after the opening bracket
 * @param escapes interpret escapes such as `\n`, as sed does; otherwise a backslash is literal
 */
export function readBracket(text: string, start: number, alphabet: Alphabet, escapes: boolean): Bracket {
  const { wide } = alphabet;
  let at = start;
  const isNegated = text[at] === "^";
  if (isNegated) at++;
  const first = at;
  if (first === text.length) throw new ExpressionError("Invalid regular expression");
  let members = "";

  /** Reads a single character or a character class. */
  const one = (): { readonly char: string } | { readonly members: string } => {
    const named = text[at] === "[" ? text[at + 1] : undefined;
    if (named === ":" || named === "." || named === "=") {
      const close = text.indexOf(`${named}]`, at + 2);
      if (close < 0) throw new ExpressionError(UNMATCHED);
      const name = text.slice(at + 2, close);
      at = close + 2;
      if (named === ":") {
        const found = classNamed(name, wide);
        if (found === undefined) throw new ExpressionError("Invalid character class name");
        return { members: found };
      }
      if ([...name].length !== 1) throw new ExpressionError("Invalid collation character");
      return named === "=" ? { members: member(name, wide) } : { char: name };
    }
    const escaped = escapes && text[at] === "\\" ? readEscape(text.slice(at + 1)) : undefined;
    const char = escaped?.text ?? String.fromCodePoint(text.codePointAt(at)!);
    at += escaped === undefined ? char.length : escaped.length + 1;
    return { char };
  };

  while (at < text.length && (text[at] !== "]" || at === first)) {
    const from = one();
    const isRange = text[at] === "-" && at + 1 < text.length && text[at + 1] !== "]";
    if (isRange) at++;
    const to = isRange ? one() : from;
    // `[a-z-_]`: a range cannot start at the end of another
    if (isRange && text[at] === "-" && at + 1 < text.length && text[at + 1] !== "]")
      throw new ExpressionError("Invalid range end");
    if ("members" in from || "members" in to) {
      if (isRange) throw new ExpressionError("Invalid range end");
      members += "members" in from ? from.members : "";
    } else {
      if (to.char.codePointAt(0)! < from.char.codePointAt(0)!) throw new ExpressionError("Invalid range end");
      members += isRange ? `${member(from.char, wide)}-${member(to.char, wide)}` : member(from.char, wide);
    }
  }
  if (at >= text.length) throw new ExpressionError(UNMATCHED);
  return { source: isNegated ? noneOf(members, alphabet) : `[${members}]`, end: at + 1 };
}
