/**
 * Characters and character classes in JavaScript's regular expression syntax. The "narrow" forms are faster and only
 * for ASCII text; the "wide" forms cover all of Unicode and need the `u` flag.
 */

interface Names {
  readonly narrow: string;
  /** additional Unicode members */
  readonly more: string;
}

const CLASSES: Readonly<Record<string, Names>> = {
  alpha: { narrow: "a-zA-Z", more: "\\p{Alphabetic}" },
  digit: { narrow: "0-9", more: "" },
  alnum: { narrow: "a-zA-Z0-9", more: "\\p{Alphabetic}\\p{N}" },
  upper: { narrow: "A-Z", more: "\\p{Lu}" },
  lower: { narrow: "a-z", more: "\\p{Ll}" },
  space: { narrow: " \\t-\\r", more: "\\u1680\\u2000-\\u2006\\u2008-\\u200a\\u2028\\u2029\\u205f\\u3000" },
  blank: { narrow: " \\t", more: "\\u1680\\u2000-\\u2006\\u2008-\\u200a\\u205f\\u3000" },
  punct: { narrow: "!-\\/:-@\\[-`{-~", more: "\\p{P}\\p{S}" },
  cntrl: { narrow: "\\0-\\x1f\\x7f", more: "\\x80-\\x9f\\u2028\\u2029" },
  graph: { narrow: "!-~", more: "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}" },
  print: { narrow: " -~", more: "\\p{L}\\p{M}\\p{N}\\p{P}\\p{S}\\p{Zs}" },
  xdigit: { narrow: "0-9A-Fa-f", more: "" },
};

/** The characters that the text may contain. */
export interface Alphabet {
  /** the text contains non-ASCII characters */
  readonly wide: boolean;
  /** the text is a single line without a newline */
  readonly oneLine: boolean;
}

/** Characters that a negated class never matches: invalid bytes and the line terminator. */
function outside({ wide, oneLine }: Alphabet): string {
  return (oneLine ? "\\n" : "") + (wide ? "\\uDC80-\\uDCFF" : "");
}

/** @returns undefined if the class is unknown */
export function classNamed(name: string, wide: boolean): string | undefined {
  const names = Object.hasOwn(CLASSES, name) ? CLASSES[name]! : undefined;
  return names === undefined ? undefined : names.narrow + (wide ? names.more : "");
}

/** @param members the contents of a bracket expression */
export function noneOf(members: string, alphabet: Alphabet): string {
  return `[^${members}${outside(alphabet)}]`;
}

function wordMembers(wide: boolean): string {
  return `${classNamed("alnum", wide)!}_`;
}

export function wordCharacter(wide: boolean): string {
  return `[${wordMembers(wide)}]`;
}

/** The translation of `\w`, `\b` and similar escapes. @returns undefined for other letters */
export function namedByLetter(
  letter: string,
  alphabet: Alphabet,
): { readonly source: string; readonly isPlace: boolean } | undefined {
  const { wide } = alphabet;
  const word = wordCharacter(wide);
  const place = (source: string): { source: string; isPlace: true } => ({ source, isPlace: true });
  const one = (source: string): { source: string; isPlace: false } => ({ source, isPlace: false });
  switch (letter) {
    case "w":
      return one(word);
    case "W":
      return one(noneOf(wordMembers(wide), alphabet));
    case "s":
      return one(`[${classNamed("space", wide)!}]`);
    case "S":
      return one(noneOf(classNamed("space", wide)!, alphabet));
    case "<":
      return place(`(?<!${word})(?=${word})`);
    case ">":
      return place(`(?<=${word})(?!${word})`);
    case "b":
      return place(wide ? `(?:(?<!${word})(?=${word})|(?<=${word})(?!${word}))` : "\\b");
    case "B":
      return place(wide ? `(?:(?<!${word})(?!${word})|(?<=${word})(?=${word}))` : "\\B");
    case "`":
      return place("(?<![^])");
    case "'":
      return place("(?![^])");
    default:
      return undefined;
  }
}

/** A literal character. Narrow text cannot contain a non-ASCII one. */
export function literal(char: string, wide: boolean): string {
  if (!wide && char > "\x7f") return "\\uffff";
  return /^[\\^$.*+?()[\]{}|/]$/.test(char) ? `\\${char}` : char;
}

/** The same, inside a bracket expression. */
export function member(char: string, wide: boolean): string {
  if (!wide && char > "\x7f") return "\\uffff";
  return /^[\\\]^-]$/.test(char) ? `\\${char}` : char;
}
