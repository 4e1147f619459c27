/** find's `-regex` and `-regextype`. */
import { type Expression, posixExpression } from "../../../tools/text/expression.ts";

/** In the order in which find lists them. */
export const regexTypes = new Map<string, "emacs" | "basic" | "extended">([
  ["findutils-default", "emacs"],
  ["ed", "basic"],
  ["emacs", "emacs"],
  ["gnu-awk", "extended"],
  ["grep", "basic"],
  ["posix-awk", "extended"],
  ["awk", "extended"],
  ["posix-basic", "basic"],
  ["posix-egrep", "extended"],
  ["egrep", "extended"],
  ["posix-extended", "extended"],
  ["posix-minimal-basic", "basic"],
  ["sed", "basic"],
]);

/** Emacs syntax is a basic regular expression with unescaped `+` and `?`, and without repetition counts. */
function fromEmacs(text: string): string {
  return text.replace(
    /\[\^?\]?(?:\[:\w+:\]|[^\]])*\]|\\([+?{}])|\\.|([+?])/gs,
    (whole, plain?: string, repeats?: string) => plain ?? (repeats === undefined ? whole : `\\${repeats}`),
  );
}

/** @throws ExpressionError */
export function regexOf(text: string, type: string, ignoresCase: boolean): Expression {
  const kind = regexTypes.get(type);
  return posixExpression(kind === "emacs" ? fromEmacs(text) : text, {
    extended: kind === "extended",
    ignoresCase,
    at: "all",
  });
}
