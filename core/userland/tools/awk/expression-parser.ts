/** Parses expressions, with one method per precedence level, from lowest to highest. */
import type { Token } from "./lexer.ts";
import { type Comparison, type Expression, type Operator, type Lvalue, AwkSyntaxError } from "./syntax.ts";

const COMPARISONS = new Set(["<", "<=", "==", "!=", ">", ">="]);
const ASSIGNMENTS = new Set(["=", "+=", "-=", "*=", "/=", "%=", "^="]);
/** Tokens that can start the next operand of a concatenation. A minus there is a subtraction. */
const JOINED = new Set(["$", "!", "(", "++", "--"]);

export class ExpressionParser {
  protected position = 0;
  /** inside the arguments of `print`, where `>` is a redirection */
  private printing = false;

  constructor(private readonly tokens: readonly Token[]) {}

  protected get token(): Token {
    return this.tokens[this.position]!;
  }
  protected ahead(count: number): readonly Token[] {
    return this.tokens.slice(this.position, this.position + count);
  }
  protected advance(): Token {
    const { token } = this;
    if (token.kind !== "end") this.position++;
    return token;
  }
  protected is(text: string): boolean {
    const { kind } = this.token;
    return (kind === "sign" || kind === "keyword") && this.token.text === text;
  }
  protected accept(text: string): boolean {
    const found = this.is(text);
    if (found) this.advance();
    return found;
  }
  protected expect(text: string): void {
    if (!this.accept(text)) this.fail();
  }
  protected fail(): never {
    const { kind, text, line } = this.token;
    const word =
      kind === "newline" ? "end of line" : kind === "string" ? `"${text}"` : kind === "pattern" ? `/${text}/` : text;
    throw new AwkSyntaxError(`line ${line}: syntax error at or near ${word}`);
  }
  protected atEnd(): boolean {
    return this.token.kind === "newline" || this.token.kind === "end" || this.is(";");
  }
  protected skipNewlines(): void {
    while (this.token.kind === "newline") this.advance();
  }
  protected skipEnds(): void {
    while (this.token.kind === "newline" || this.is(";")) this.advance();
  }
  protected name(): string {
    if (this.token.kind !== "name" && this.token.kind !== "function name") this.fail();
    return this.advance().text;
  }

  expression(): Expression {
    return this.whole(false);
  }
  /** An argument or redirection target of `print`, in which `>` is not a comparison. */
  protected printed(): Expression {
    return this.whole(true);
  }

  private whole(printing: boolean): Expression {
    const before = this.printing;
    this.printing = printing;
    const result = this.assignment();
    this.printing = before;
    return result;
  }

  private assignment(): Expression {
    const left = this.choice();
    if (this.token.kind !== "sign" || !ASSIGNMENTS.has(this.token.text)) return left;
    // `$1 == 2 && x = 3` and `!x = y` assign to the operand next to the `=`
    return this.assignedTo(left);
  }

  private assignedTo(left: Expression): Expression {
    if (isPlace(left)) {
      const operator = this.advance().text.slice(0, -1) as Operator | "";
      this.skipNewlines();
      return {
        kind: "assign",
        operator: operator === "" ? undefined : operator,
        place: left,
        value: this.assignment(),
      };
    }
    if (left.kind === "and" || left.kind === "or" || left.kind === "match" || left.kind === "compare")
      return { ...left, right: this.assignedTo(left.right) };
    if (left.kind === "not") return { ...left, of: this.assignedTo(left.of) };
    if (left.kind === "choice") return { ...left, no: this.assignedTo(left.no) };
    return this.fail();
  }

  private choice(): Expression {
    const test = this.or();
    if (!this.accept("?")) return test;
    this.skipNewlines();
    const yes = this.assignment();
    this.skipNewlines();
    this.expect(":");
    this.skipNewlines();
    return { kind: "choice", test, yes, no: this.assignment() };
  }

  private or(): Expression {
    let left = this.and();
    while (this.accept("||")) {
      this.skipNewlines();
      left = { kind: "or", left, right: this.and() };
    }
    return left;
  }

  private and(): Expression {
    let left = this.membership();
    while (this.accept("&&")) {
      this.skipNewlines();
      left = { kind: "and", left, right: this.membership() };
    }
    return left;
  }

  private membership(): Expression {
    let left = this.match();
    while (this.accept("in"))
      left = { kind: "in", subscripts: left.kind === "list" ? left.values : [left], table: this.name() };
    return left;
  }

  private match(): Expression {
    let left = this.comparison();
    while (this.is("~") || this.is("!~"))
      left = { kind: "match", negated: this.advance().text === "!~", left, right: this.comparison() };
    return left;
  }

  private comparison(): Expression {
    let left = this.piped();
    while (this.token.kind === "sign" && COMPARISONS.has(this.token.text) && !(this.printing && this.is(">")))
      left = { kind: "compare", operator: this.advance().text as Comparison, left, right: this.piped() };
    return left;
  }

  /** In `"date" | getline`, the command is the whole preceding concatenation. */
  private piped(): Expression {
    let left = this.concatenation();
    while (this.is("|") && this.ahead(2)[1]?.text === "getline" && this.ahead(2)[1]?.kind === "keyword") {
      this.position += 2;
      left = { kind: "getline", from: "command", source: left, ...this.optionalPlace() };
    }
    return left;
  }

  private concatenation(): Expression {
    let left = this.sum();
    while (this.beginsJoined()) left = { kind: "concat", left, right: this.sum() };
    return left;
  }

  private beginsJoined(): boolean {
    const { kind, text } = this.token;
    if (kind === "sign") return JOINED.has(text);
    return kind === "number" || kind === "string" || kind === "name" || kind === "function name" || kind === "builtin";
  }

  private sum(): Expression {
    let left = this.product();
    while (this.is("+") || this.is("-"))
      left = { kind: "arithmetic", operator: this.advance().text as Operator, left, right: this.product() };
    return left;
  }

  private product(): Expression {
    let left = this.unary();
    while (this.is("*") || this.is("/") || this.is("%"))
      left = { kind: "arithmetic", operator: this.advance().text as Operator, left, right: this.unary() };
    return left;
  }

  private unary(): Expression {
    if (this.accept("!")) return { kind: "not", of: this.unary() };
    if (this.accept("-")) return { kind: "minus", of: this.unary() };
    if (this.accept("+")) return { kind: "sign", of: this.unary() };
    return this.power();
  }

  private power(): Expression {
    const left = this.stepped();
    if (!this.accept("^")) return left;
    // allows 2 ^ -1; exponentiation is right-associative
    const right = this.is("-") || this.is("+") || this.is("!") ? this.unary() : this.power();
    return { kind: "arithmetic", operator: "^", left, right };
  }

  private stepped(): Expression {
    if (this.is("++") || this.is("--")) {
      const by = this.advance().text === "++" ? 1 : -1;
      const place = this.primary();
      return isPlace(place) ? { kind: "step", by, before: true, place } : this.fail();
    }
    const value = this.primary();
    if (!isPlace(value) || !(this.is("++") || this.is("--"))) return value;
    return { kind: "step", by: this.advance().text === "++" ? 1 : -1, before: false, place: value };
  }

  private primary(): Expression {
    const { kind, text, line } = this.token;
    if (kind === "number") return { kind: "number", value: Number(this.advance().text) };
    if (kind === "string" || kind === "pattern") {
      this.advance();
      return kind === "string" ? { kind, value: text } : { kind, source: text };
    }
    if (kind === "name") {
      this.advance();
      return this.is("[")
        ? { kind: "element", table: text, subscripts: this.subscripts() }
        : { kind: "name", name: text };
    }
    if (kind === "function name") {
      this.advance();
      return { kind: "call", name: text, values: this.values(), line };
    }
    if (kind === "builtin") {
      this.advance();
      // only `length` may omit its parentheses
      if (!this.is("(") && text !== "length") this.fail();
      return { kind: "builtin", name: text, values: this.is("(") ? this.values() : [], line };
    }
    if (this.accept("$"))
      return { kind: "field", index: this.is("-") || this.is("+") || this.is("!") ? this.unary() : this.fieldIndex() };
    if (this.accept("getline")) {
      const place = this.optionalPlace();
      return this.accept("<")
        ? { kind: "getline", from: "file", source: this.fieldIndex(), ...place }
        : { kind: "getline", from: "input", ...place };
    }
    if (this.is("(")) return this.grouped();
    return this.fail();
  }

  /** `$i++` increments the field, and `$++i` the index. */
  private fieldIndex(): Expression {
    return this.is("++") || this.is("--") ? this.stepped() : this.primary();
  }

  private optionalPlace(): { readonly place?: Lvalue } {
    if (this.token.kind !== "name" && !this.is("$")) return {};
    const place = this.primary();
    return isPlace(place) ? { place } : this.fail();
  }

  private grouped(): Expression {
    const values = this.values();
    return values.length === 1 ? values[0]! : values.length === 0 ? this.fail() : { kind: "list", values };
  }

  protected subscripts(): readonly Expression[] {
    return this.enclosed("[", "]");
  }

  private values(): readonly Expression[] {
    return this.enclosed("(", ")");
  }

  private enclosed(open: string, close: string): readonly Expression[] {
    this.expect(open);
    this.skipNewlines();
    const values: Expression[] = [];
    while (!this.accept(close)) {
      if (values.length > 0) this.expect(",");
      this.skipNewlines();
      values.push(this.expression());
      this.skipNewlines();
    }
    return values;
  }
}

function isPlace(expression: Expression): expression is Lvalue {
  return expression.kind === "name" || expression.kind === "field" || expression.kind === "element";
}
