/** The syntax tree of a JavaScript regular expression, for the subset that `translate` generates. */

export type Node =
  /** matches one character */
  | { readonly kind: "one"; readonly source: string }
  /** a zero-width assertion */
  | { readonly kind: "edge"; readonly source: string }
  | { readonly kind: "sequence" | "choice"; readonly parts: readonly Node[] }
  | { readonly kind: "repeat"; readonly of: Node; readonly min: number; readonly max: number }
  | { readonly kind: "group"; readonly of: Node };

/** An expression without a repeated group cannot backtrack exponentially. */
export const REPEATED_GROUP = /\)[*+{]/;
const REPEAT = /[*+?]|\{(\d+)(?:(,)(\d*))?\}/y;
const ONE = /\[(?:\\.|[^\]\\])*\]|\\u[\da-fA-F]{4}|\\x[\da-fA-F]{2}|\\[upP]\{[^}]*\}|\\[^]|[^]/uy;

class TreeReader {
  private at = 0;

  constructor(private readonly source: string) {}

  choice(): Node | undefined {
    const parts: Node[] = [];
    do {
      const part = this.sequence();
      if (part === undefined) return undefined;
      parts.push(part);
    } while (this.skip("|"));
    return parts.length === 1 ? parts[0] : { kind: "choice", parts };
  }

  private skip(text: string): boolean {
    const stands = this.source.startsWith(text, this.at);
    if (stands) this.at += text.length;
    return stands;
  }

  private take(pattern: RegExp): RegExpExecArray | null {
    pattern.lastIndex = this.at;
    const found = pattern.exec(this.source);
    if (found !== null) this.at = pattern.lastIndex;
    return found;
  }

  private sequence(): Node | undefined {
    const parts: Node[] = [];
    while (this.at < this.source.length && !/[|)]/.test(this.source[this.at]!)) {
      const atom = this.atom();
      if (atom === undefined) return undefined;
      const repeat = this.take(REPEAT);
      parts.push(repeat === null ? atom : repeated(atom, repeat));
    }
    return { kind: "sequence", parts };
  }

  private atom(): Node | undefined {
    const start = this.at;
    const looks = /\(\?<?[=!]/y;
    if (this.take(looks) !== null) {
      if (this.choice() === undefined || !this.skip(")")) return undefined;
      return { kind: "edge", source: this.source.slice(start, this.at) };
    }
    const holds = !this.skip("(?:");
    if (!holds || this.skip("(")) {
      const inner = this.choice();
      if (inner === undefined || !this.skip(")")) return undefined;
      return holds ? { kind: "group", of: inner } : inner;
    }
    const [source = ""] = this.take(ONE) ?? [];
    // the tree cannot represent backreferences
    if (/^\\[1-9]/.test(source)) return undefined;
    return { kind: /^(?:[$^]|\\[bB])$/.test(source) ? "edge" : "one", source };
  }
}

function repeated(of: Node, [sign, least, comma, most]: RegExpExecArray): Node {
  if (least === undefined)
    return { kind: "repeat", of, min: sign === "+" ? 1 : 0, max: sign === "?" ? 1 : Number.POSITIVE_INFINITY };
  const min = Number(least);
  return {
    kind: "repeat",
    of,
    min,
    max: comma === undefined ? min : most === "" ? Number.POSITIVE_INFINITY : Number(most),
  };
}

/** @returns undefined if the expression has a backreference, which the tree cannot represent */
export function treeOf(source: string): Node | undefined {
  return new TreeReader(source).choice();
}
