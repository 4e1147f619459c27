/** Translates POSIX basic and extended regular expressions, with the GNU extensions, to JavaScript. */
import { readBracket } from "./brackets.ts";
import { type Alphabet, literal, namedByLetter, noneOf } from "./characters.ts";
import { readEscape, withoutNumbers } from "./escapes.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";

export interface Syntax {
  readonly extended: boolean;
  /** sed: escapes such as `\n` apply, and a repetition with no operand is an error; grep only warns about it */
  readonly ofSed: boolean;
  /** the C library's syntax, as in bash and `expr`, without the leniency and extensions of grep and sed */
  readonly ofLibrary?: boolean;
  /** the text is a single line without a newline */
  readonly oneLine?: boolean;
  /** the line terminator, if `^` and `$` match at every line and not only at the ends of the text */
  readonly lineEnd?: "\n" | "\0";
  /** the number of groups in the expressions that precede this one */
  readonly groupsBefore?: number;
}

export interface Translated {
  readonly source: string;
  readonly groups: number;
  /** JavaScript takes the first alternative that matches, which may be shorter than the POSIX match */
  readonly mayFallShort: boolean;
  readonly warnings: readonly string[];
}

const REPEATS_MAX = 32767;
/** Operators that are escaped in basic expressions and unescaped in extended ones. */
const TURNED = "(){|+?";

interface Token {
  readonly kind: "operator" | "literal" | "escape";
  readonly char: string;
}

class Translator {
  private at = 0;
  private readonly out: string[] = [];
  /** where the last atom begins in `out`; undefined: there is nothing to repeat */
  private atom: number | undefined;
  private isRepeated = false;
  private readonly open: { readonly start: number; readonly number: number }[] = [];
  private readonly closed = new Set<number>();
  private groups = 0;
  private mayFallShort = false;
  private readonly warnings: string[] = [];

  private readonly text: string;
  private readonly alphabet: Alphabet;
  /** an invalid repetition is an error */
  private readonly strict: boolean;

  constructor(
    text: string,
    private readonly syntax: Syntax,
    private readonly wide: boolean,
  ) {
    this.alphabet = { wide, oneLine: syntax.oneLine === true };
    this.strict = syntax.ofSed || (syntax.extended && syntax.ofLibrary === true);
    this.text = syntax.ofSed ? withoutNumbers(text) : text;
  }

  translate(): Translated {
    while (this.at < this.text.length) {
      const { kind, char } = this.next();
      if (kind === "operator") this.operator(char);
      else if (kind === "escape") this.escape(char);
      else this.add(literal(char, this.wide));
    }
    if (this.open.length > 0) throw new ExpressionError("Unmatched ( or \\(");
    return { source: this.out.join(""), groups: this.groups, mayFallShort: this.mayFallShort, warnings: this.warnings };
  }

  private next(): Token {
    const { extended } = this.syntax;
    const char = String.fromCodePoint(this.text.codePointAt(this.at)!);
    this.at += char.length;
    if (char !== "\\")
      return { kind: "*.[^$".includes(char) || (extended && TURNED.includes(char)) ? "operator" : "literal", char };
    if (this.at === this.text.length) throw new ExpressionError("Trailing backslash");
    const escaped = String.fromCodePoint(this.text.codePointAt(this.at)!);
    this.at += escaped.length;
    return { kind: !extended && TURNED.includes(escaped) ? "operator" : "escape", char: escaped };
  }

  private add(source: string): void {
    this.atom = this.out.push(source) - 1;
    this.isRepeated = false;
  }

  /** A zero-width assertion cannot be repeated. */
  private place(source: string): void {
    this.out.push(source);
    this.atom = undefined;
  }

  private operator(char: string): void {
    switch (char) {
      case ".":
        return this.add(noneOf("", this.alphabet));
      case "[": {
        const { source, end } = readBracket(this.text, this.at, this.alphabet, this.syntax.ofSed);
        if (this.syntax.ofLibrary !== true && /^:[^-]+:$/.test(this.text.slice(this.at, end - 1)))
          throw new ExpressionError("character class syntax is [[:space:]], not [:space:]", true);
        this.at = end;
        return this.add(source);
      }
      case "(":
        this.open.push({ start: this.out.push("(") - 1, number: ++this.groups });
        this.atom = undefined;
        return;
      case ")":
        return this.close();
      case "|":
        this.mayFallShort = true;
        return this.place("|");
      case "^":
        if (!this.isAnchor("^")) return this.add("\\^");
        return this.place(this.syntax.lineEnd === undefined ? "^" : `(?<![^${this.syntax.lineEnd}])`);
      case "$":
        if (!this.isAnchor("$")) return this.add("\\$");
        return this.place(this.syntax.lineEnd === undefined ? "$" : `(?![^${this.syntax.lineEnd}])`);
      case "{":
        return this.interval();
      default:
        return this.repeat(char);
    }
  }

  /** In basic expressions, they are anchors only at the start or end of a subexpression. */
  private isAnchor(char: "^" | "$"): boolean {
    if (this.syntax.extended) return true;
    const before = this.text.slice(0, this.at - 1);
    return char === "^"
      ? before === "" || /(?:^|[^\\])(?:\\\\)*\\[(|]$|\n$/.test(before)
      : /^(?:$|\\[)|]|\n)/.test(this.text.slice(this.at));
  }

  private close(): void {
    const group = this.open.pop();
    if (group === undefined) {
      if (this.syntax.extended && !this.syntax.ofSed) return this.add("\\)");
      throw new ExpressionError("Unmatched ) or \\)");
    }
    this.closed.add(group.number);
    this.out.push(")");
    this.atom = group.start;
    this.isRepeated = false;
  }

  private repeat(operator: string): void {
    const { extended, ofSed } = this.syntax;
    if (this.atom === undefined) {
      if (!extended && operator.length === 1) return this.add(`\\${operator}`);
      if (this.strict) throw new ExpressionError("Invalid preceding regular expression");
      this.warnings.push(`${operator.startsWith("{") ? "{...}" : operator} at start of expression`);
      return;
    }
    if (ofSed && !extended && this.isRepeated && /^[*{]/.test(operator))
      throw new ExpressionError("Invalid preceding regular expression");
    const atom = this.out.splice(this.atom).join("");
    if (/^\((?!\?)/.test(atom)) this.mayFallShort = true;
    this.out.push(this.isRepeated ? `(?:${atom})${operator}` : atom + operator);
    this.isRepeated = true;
  }

  private interval(): void {
    const { extended } = this.syntax;
    const rest = this.text.slice(this.at);
    const close = extended ? "}" : "\\}";
    const [whole, least = "", comma = "", most = ""] =
      (extended ? /^(\d*)(,?)(\d*)\}/ : /^(\d*)(,?)(\d*)\\\}/).exec(rest) ?? [];
    if (this.atom === undefined && !extended && !this.strict) return this.add("\\{");
    // grep requires a brace there, but does not include it in the match
    if (extended && !this.strict && this.atom === undefined && whole === undefined) return this.place("(?<=\\{)");
    if (whole === undefined || least + comma === "") {
      if (extended && !this.strict && whole === undefined) return this.add("\\{");
      if (this.atom === undefined) throw new ExpressionError("Invalid preceding regular expression");
      throw new ExpressionError(rest.includes(close) ? "Invalid content of \\{\\}" : "Unmatched \\{");
    }
    if (most !== "" && Number(most) < Number(least)) throw new ExpressionError("Invalid content of \\{\\}");
    if (Math.max(Number(least), Number(most)) > REPEATS_MAX) throw new ExpressionError("Regular expression too big");
    this.at += whole.length;
    this.repeat(`{${least || "0"}${comma}${most}}`);
  }

  private escape(char: string): void {
    if (/[1-9]/.test(char)) {
      if (!this.closed.has(Number(char))) throw new ExpressionError("Invalid back reference");
      return this.add(`(?:\\${Number(char) + (this.syntax.groupsBefore ?? 0)})`);
    }
    const named = namedByLetter(char, this.alphabet);
    if (named !== undefined) return named.isPlace ? this.place(named.source) : this.add(named.source);
    const escaped = this.syntax.ofSed ? readEscape(this.text.slice(this.at - char.length)) : undefined;
    if (escaped === undefined) return this.add(literal(char, this.wide));
    this.at += escaped.length - char.length;
    for (const one of escaped.text) this.add(literal(one, this.wide));
  }
}

/** @param wide for non-ASCII text; the expression then needs the `u` flag @throws ExpressionError */
export function translate(text: string, syntax: Syntax, wide: boolean): Translated {
  return new Translator(text, syntax, wide).translate();
}
