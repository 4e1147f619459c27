/** Splits a program's text into tokens. */
import { unescaped } from "./escapes.ts";
import { AwkSyntaxError } from "./syntax.ts";

type TokenKind =
  | "number"
  | "string"
  | "pattern"
  | "name"
  | "function name"
  | "builtin"
  | "keyword"
  | "sign"
  | "newline"
  | "end";

export interface Token {
  readonly kind: TokenKind;
  /** the contents of a string or pattern; the source text of any other token */
  readonly text: string;
  readonly line: number;
}

const KEYWORDS = new Set(
  "BEGIN END function func if else while for do break continue next nextfile exit return delete in getline print printf".split(
    " ",
  ),
);

const BUILTINS = new Set(
  "atan2 close cos exp fflush gsub index int length log match rand sin split sprintf sqrt srand sub substr system tolower toupper".split(
    " ",
  ),
);
/** Functions that not every awk has. A program may use these names for its own variables and functions. */
const EXTRAS = new Set(
  "and asort asorti compl gensub lshift mktime or rshift strftime strtonum systime xor".split(" "),
);

const SIGN = /\*\*=|\*\*|&&|\|\||\+\+|--|[-+*/%^!=<>]=|>>|!~|[-+*/%^!<>|?:~$={}()[\],;]/y;
const NUMBER = /0[xX][\da-fA-F]+|(?:\d+\.?\d*|\.\d+)(?:[eE][-+]?\d+)?/y;
const NAME = /[A-Za-z_]\w*/y;
/** whitespace, line continuations and comments */
const NOTHING = /(?:[ \t\r\f\v]|\\\r?\n|#[^\n]*)+/y;

/** After these tokens `/` is division; after any other it starts a pattern. */
function endsOperand(token: Token | undefined): boolean {
  if (token === undefined) return false;
  if (token.kind === "sign")
    return token.text === ")" || token.text === "]" || token.text === "++" || token.text === "--";
  return (
    token.kind === "number" ||
    token.kind === "string" ||
    token.kind === "pattern" ||
    token.kind === "name" ||
    token.kind === "builtin"
  );
}

export function tokensOf(source: string): readonly Token[] {
  const tokens: Token[] = [];
  let at = 0;
  let line = 1;
  const read = (pattern: RegExp): string | undefined => {
    pattern.lastIndex = at;
    const found = pattern.exec(source)?.[0];
    if (found !== undefined) at += found.length;
    return found;
  };
  const add = (kind: TokenKind, text: string): void => void tokens.push({ kind, text, line });

  while (at < source.length) {
    const nothing = read(NOTHING);
    if (nothing !== undefined) {
      for (const char of nothing) if (char === "\n") line++;
      continue;
    }
    const char = source[at]!;
    if (char === "\n") {
      add("newline", "\n");
      at++;
      line++;
    } else if (char === '"') {
      const end = endOf(source, at, '"', line);
      add("string", unescaped(source.slice(at + 1, end)));
      at = end + 1;
    } else if (char === "/" && !endsOperand(tokens.at(-1))) {
      const end = endOf(source, at, "/", line);
      add("pattern", source.slice(at + 1, end));
      at = end + 1;
    } else {
      const number = read(NUMBER);
      const name = number === undefined ? read(NAME) : undefined;
      if (number !== undefined) add("number", number);
      else if (name !== undefined) add(kindOf(name, source[at]), name);
      else {
        const sign = read(SIGN);
        if (sign === undefined) throw new AwkSyntaxError(`line ${line}: unexpected character '${char}'`);
        add("sign", sign === "**" ? "^" : sign === "**=" ? "^=" : sign);
      }
    }
  }
  add("newline", "\n");
  add("end", "end of file");
  const own = new Set(
    tokens.filter((_, index) => /^func(tion)?$/.test(tokens[index - 1]?.text ?? "")).map(({ text }) => text),
  );
  return tokens.map((token) =>
    token.kind === "builtin" && EXTRAS.has(token.text) && own.has(token.text)
      ? { ...token, kind: "function name" }
      : token,
  );
}

function kindOf(name: string, next: string | undefined): TokenKind {
  if (KEYWORDS.has(name)) return "keyword";
  if (BUILTINS.has(name) || (EXTRAS.has(name) && next === "(")) return "builtin";
  return next === "(" ? "function name" : "name";
}

/** The end of the string or pattern that begins at `start`. Inside brackets, `/` is an ordinary character. */
function endOf(source: string, start: number, quote: string, line: number): number {
  let bracket = -1;
  for (let at = start + 1; at < source.length && source[at] !== "\n"; at++) {
    const char = source[at]!;
    if (char === "\\") at++;
    else if (bracket >= 0) {
      // a leading ] and the ] of [:alpha:] do not close the bracket expression
      if (char === "[" && source[at + 1] === ":") at = Math.max(at, source.indexOf(":]", at + 2) + 1);
      else if (char === "]" && at > bracket) bracket = -1;
    } else if (char === quote) return at;
    else if (char === "[" && quote === "/") bracket = source[at + 1] === "^" ? at + 2 : at + 1;
  }
  const begun = source.slice(start, start + 10).split("\n")[0]!;
  throw new AwkSyntaxError(
    quote === '"'
      ? `line ${line}: runaway string constant ${begun} ...`
      : `line ${line}: runaway regular expression ${begun} ...`,
  );
}
