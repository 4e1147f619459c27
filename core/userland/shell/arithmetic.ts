/**
 * Shell arithmetic: signed 64-bit integers, C operators, and variables whose values are themselves expressions. The
 * input has already had its `$` expansions applied.
 */
import { ShellError, ArithmeticError } from "./control-flow.ts";

/** Access to variables. `index` is the subscript after a name. */
export interface ArithmeticVariables {
  read(name: string, index: string | undefined): string | undefined;
  write(name: string, index: string | undefined, value: string): void;
}

const TOKEN =
  /\s*(?:(\d+#[0-9a-zA-Z@_]+|0[xX][0-9a-fA-F]+|\d[0-9a-zA-Z_]*)|([A-Za-z_]\w*)|(<<=|>>=|\*\*|&&|\|\||<<|>>|[-+*/%&|^<>=!]=|\+\+|--|[-+*/%&|^<>=!~?:,()]))/y;

const POWERS: Readonly<Record<string, number>> = {
  ",": 1,
  "=": 2,
  "?": 3,
  "||": 4,
  "&&": 5,
  "|": 6,
  "^": 7,
  "&": 8,
  "==": 9,
  "!=": 9,
  "<": 10,
  ">": 10,
  "<=": 10,
  ">=": 10,
  "<<": 11,
  ">>": 11,
  "+": 12,
  "-": 12,
  "*": 13,
  "/": 13,
  "%": 13,
  "**": 14,
};
const ASSIGNING = /^(?:[-+*/%&|^]|<<|>>)?=$/;
const DEPTH_MAX = 1000;

interface Place {
  readonly name: string;
  readonly index: string | undefined;
}
interface Operand {
  readonly value: bigint;
  /** set if the operand is assignable */
  readonly place?: Place | undefined;
}

/** @throws ShellError with bash's message */
export function calculate(expression: string, numbers: ArithmeticVariables, depth = 0): bigint {
  if (depth > DEPTH_MAX)
    throw new ShellError(`${expression}: expression recursion level exceeded (error token is "${expression}")`);
  return new Sum(expression, numbers, depth).whole();
}

class Sum {
  private at = 0;
  private token = "";
  private kind: string = "end";
  /** offsets of the current and previous token, for error messages */
  private start = 0;
  private before = 0;
  /** nothing is assigned in the short-circuited side of `a && b` */
  private idle = 0;

  constructor(
    private readonly text: string,
    private readonly numbers: ArithmeticVariables,
    private readonly depth: number,
  ) {}

  whole(): bigint {
    this.next();
    if (this.kind === "end") return 0n;
    const { value } = this.expression(0);
    if (this.kind !== "end")
      this.fail(this.kind === "operator" ? "syntax error: invalid arithmetic operator" : "syntax error in expression");
    return value;
  }

  private fail(message: string): never {
    throw new ArithmeticError(
      `${this.text.trimStart()}: ${message} (error token is "${this.text.slice(this.start).trimStart()}")`,
    );
  }

  private next(): void {
    TOKEN.lastIndex = this.at;
    const match = TOKEN.exec(this.text);
    const follows = this.kind === "number" || this.kind === "name" || this.token === ")";
    this.before = this.start;
    this.start = this.at;
    if (match === null) {
      const rest = this.text.slice(this.at).trim();
      if (rest !== "")
        this.fail(follows ? "syntax error: invalid arithmetic operator" : "syntax error: operand expected");
      this.kind = "end";
      this.token = "";
      return;
    }
    this.at = TOKEN.lastIndex;
    this.start = this.at - match[0].trimStart().length;
    this.kind = match[1] !== undefined ? "number" : match[2] !== undefined ? "name" : "operator";
    this.token = match[1] ?? match[2] ?? match[3]!;
  }

  /** Parses an operand and all operators that bind more tightly than `power`. */
  private expression(power: number): Operand {
    let left = this.operand();
    for (;;) {
      const operator = this.token;
      if (this.kind !== "operator") return left;
      if (ASSIGNING.test(operator)) {
        if (left.place === undefined) this.fail("attempted assignment to non-variable");
        if (power > POWERS["="]!) return left;
        const { place } = left;
        this.next();
        const right = this.expression(POWERS["="]! - 1).value;
        left = this.assign(place, operator === "=" ? right : this.apply(operator.slice(0, -1), left.value, right));
        continue;
      }
      const own = POWERS[operator];
      if (own === undefined || own <= power) return left;
      this.next();
      if (operator === "?") left = this.choice(left.value !== 0n);
      else if (operator === "&&") left = { value: BigInt(this.half(left.value !== 0n, own) && left.value !== 0n) };
      else if (operator === "||") left = { value: BigInt(this.half(left.value === 0n, own) || left.value !== 0n) };
      else if (operator === ",") left = { value: this.expression(own).value };
      // exponentiation is right-associative
      else left = { value: this.apply(operator, left.value, this.expression(operator === "**" ? own - 1 : own).value) };
    }
  }

  private half(counts: boolean, power: number): boolean {
    if (!counts) this.idle++;
    const { value } = this.expression(power);
    if (!counts) this.idle--;
    return counts && value !== 0n;
  }

  private choice(first: boolean): Operand {
    if (!first) this.idle++;
    const yes = this.expression(POWERS[","]!).value;
    if (!first) this.idle--;
    if (this.token !== ":") this.fail("`:' expected for conditional expression");
    this.next();
    if (first) this.idle++;
    const no = this.expression(POWERS["?"]! - 1).value;
    if (first) this.idle--;
    return { value: first ? yes : no };
  }

  private operand(): Operand {
    const { token, kind } = this;
    if (kind === "number") {
      const value = this.idle > 0 ? 0n : this.number(token);
      this.next();
      return { value };
    }
    if (kind === "name") return this.variable();
    if (kind === "end") {
      this.start = this.before;
      this.fail("syntax error: operand expected");
    }
    this.next();
    switch (token) {
      case "(": {
        const { value } = this.expression(0);
        if (this.token !== ")") this.fail("missing `)'");
        this.next();
        return { value };
      }
      case "-":
        return { value: BigInt.asIntN(64, -this.tight().value) };
      case "+":
        return { value: this.tight().value };
      case "!":
        return { value: BigInt(this.tight().value === 0n) };
      case "~":
        return { value: ~this.tight().value };
      case "++":
      case "--": {
        const { value, place } = this.tight();
        const step = token === "++" ? 1n : -1n;
        // `--5` is a double negation
        return place === undefined ? { value } : this.assign(place, value + step);
      }
      default:
        this.at = this.start;
        this.fail("syntax error: operand expected");
    }
  }

  /** Parses the operand of a unary operator. */
  private tight(): Operand {
    return this.expression(POWERS["*"]! + 1);
  }

  private variable(): Operand {
    const name = this.token;
    const index = this.text[this.at] === "[" ? this.subscript() : undefined;
    const place = { name, index };
    this.next();
    // an assignment target may be unset
    const value = this.idle > 0 || this.token === "=" ? 0n : this.valueOf(place);
    if (this.kind === "operator" && (this.token === "++" || this.token === "--")) {
      const step = this.token === "++" ? 1n : -1n;
      this.next();
      this.assign(place, value + step);
      return { value };
    }
    return { value, place };
  }

  private subscript(): string {
    let depth = 0;
    for (let end = this.at; end < this.text.length; end++) {
      if (this.text[end] === "[") depth++;
      else if (this.text[end] === "]" && --depth === 0) {
        const index = this.text.slice(this.at + 1, end);
        this.at = end + 1;
        return index;
      }
    }
    this.fail("bad array subscript");
  }

  private valueOf({ name, index }: Place): bigint {
    const text = this.numbers.read(name, index);
    if (text === undefined || text === "") return 0n;
    return /^-?[1-9]\d{0,17}$|^0$/.test(text) ? BigInt(text) : calculate(text, this.numbers, this.depth + 1);
  }

  private assign(place: Place, value: bigint): Operand {
    const kept = BigInt.asIntN(64, value);
    if (this.idle === 0) this.numbers.write(place.name, place.index, String(kept));
    return { value: kept };
  }

  private number(text: string): bigint {
    const [, base, digits] = /^(\d+)#(.*)$/.exec(text) ?? [];
    if (base !== undefined) return this.inBase(digits!, Number(base));
    if (/^0[xX]/.test(text)) return BigInt.asIntN(64, BigInt(text));
    return text.startsWith("0") && text.length > 1 ? this.inBase(text.slice(1), 8) : this.inBase(text, 10);
  }

  private inBase(digits: string, base: number): bigint {
    if (base < 2 || base > 64) this.fail("invalid arithmetic base");
    let value = 0n;
    for (const digit of digits) {
      const lower = "0123456789abcdefghijklmnopqrstuvwxyz".indexOf(base <= 36 ? digit.toLowerCase() : digit);
      const at = lower >= 0 ? lower : "ABCDEFGHIJKLMNOPQRSTUVWXYZ@_".indexOf(digit) + 36;
      if (at >= base || (lower < 0 && at < 36)) this.fail("value too great for base");
      value = value * BigInt(base) + BigInt(at);
    }
    return BigInt.asIntN(64, value);
  }

  private apply(operator: string, left: bigint, right: bigint): bigint {
    if (this.idle > 0) return 0n;
    if ((operator === "/" || operator === "%") && right === 0n) {
      // the error message shows the divisor
      const divisor =
        /[/%]=?\s*([^/%]*)$/.exec(this.text.slice(0, this.kind === "end" ? undefined : this.start))?.[1] ?? "0";
      throw new ArithmeticError(
        `${this.text.trimStart()}: division by 0 (error token is "${divisor}${this.kind === "end" ? "" : this.text.slice(this.start)}")`,
      );
    }
    if (operator === "**" && right < 0n) this.fail("exponent less than 0");
    return BigInt.asIntN(64, WORKED[operator]!(left, right));
  }
}

const WORKED: Readonly<Record<string, (left: bigint, right: bigint) => bigint>> = {
  "|": (left, right) => left | right,
  "^": (left, right) => left ^ right,
  "&": (left, right) => left & right,
  "==": (left, right) => BigInt(left === right),
  "!=": (left, right) => BigInt(left !== right),
  "<": (left, right) => BigInt(left < right),
  ">": (left, right) => BigInt(left > right),
  "<=": (left, right) => BigInt(left <= right),
  ">=": (left, right) => BigInt(left >= right),
  "<<": (left, right) => left << BigInt.asUintN(6, right),
  ">>": (left, right) => left >> BigInt.asUintN(6, right),
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  "/": (left, right) => left / right,
  "%": (left, right) => left % right,
  "**": (left, right) => left ** BigInt.asUintN(12, right),
};
