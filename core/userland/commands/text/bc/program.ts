/** Compiles the bc language to functions and runs them. */
import { callMathFunction } from "./functions.ts";
import {
  add,
  compare,
  type Decimal,
  divide,
  multiply,
  negated,
  ONE,
  parsed,
  power,
  remainder,
  shown,
  squareRoot,
  toInteger,
  truth,
  whole,
  ZERO,
} from "./number.ts";

export class BcSyntaxError extends Error {
  /** @param token the unexpected token; a newline counts as part of the next line */
  constructor(readonly token: string | undefined) {
    super("syntax error");
  }
}
export class Quit extends Error {}
class Break extends Error {}

type Value = () => Decimal;
/** Only loops are asynchronous, so that they can yield to the event loop. */
type Step = () => void | Promise<void>;

const TOKEN =
  /\s*(?:\/\*[\s\S]*?\*\/|#.*|\\\n)*[ \t]*(\n|"[^"]*"|[\dA-F]*\.?[\dA-F]+\.?|[a-z]\w*|\+\+|--|[-+*/%^=!<>]=|&&|\|\||[-+*/%^=<>!(){}[\],;])/y;

export class BcProgram {
  private readonly variables = new Map<string, Decimal>();
  private tokens: string[] = [];
  private at = 0;

  constructor(
    private readonly write: (text: string) => void,
    private readonly hasFunctions: boolean,
    private readonly heed: () => Promise<void> | undefined,
  ) {
    if (hasFunctions) this.variables.set("scale", whole(20));
    this.variables.set("ibase", whole(10));
    this.variables.set("obase", whole(10));
  }

  /** @throws BcSyntaxError, BcError, Quit */
  async run(text: string): Promise<void> {
    this.tokens = [];
    this.at = 0;
    TOKEN.lastIndex = 0;
    // trailing spaces are ignored; a newline is a token
    const all = text.replace(/[ \t]+$/gm, "");
    for (let from = 0; from < all.length; from = TOKEN.lastIndex) {
      if (all[from] === "\n") {
        this.tokens.push("\n");
        TOKEN.lastIndex = from + 1;
        continue;
      }
      TOKEN.lastIndex = from;
      const found = TOKEN.exec(all);
      if (found === null) {
        if (/^\s*(?:\/\*[\s\S]*\*\/|#.*)?\s*$/.test(all.slice(from))) break;
        throw new BcSyntaxError(all[from]);
      }
      this.tokens.push(found[1]!);
    }
    while (this.at < this.tokens.length) {
      if (this.taken("\n", ";") !== undefined) continue;
      const step = this.statement();
      if (this.at < this.tokens.length && this.taken("\n", ";") === undefined) throw this.unexpected();
      await step();
    }
  }

  private get scale(): number {
    return toInteger(this.variables.get("scale") ?? ZERO);
  }

  private taken(...texts: readonly string[]): string | undefined {
    const token = this.tokens[this.at];
    if (token === undefined || !texts.includes(token)) return undefined;
    this.at++;
    return token;
  }
  private need(text: string): void {
    if (this.taken(text) === undefined) throw this.unexpected();
  }
  private unexpected(): BcSyntaxError {
    return new BcSyntaxError(this.tokens[this.at]);
  }
  private skipLines(): void {
    while (this.taken("\n") !== undefined);
  }

  private statement(): Step {
    const token = this.tokens[this.at] ?? "";
    if (token.startsWith('"')) {
      this.at++;
      return () => this.write(token.slice(1, -1));
    }
    if (this.taken("{") !== undefined) {
      const steps: Step[] = [];
      while (this.taken("}") === undefined) if (this.taken("\n", ";") === undefined) steps.push(this.statement());
      return async () => {
        for (const step of steps) await step();
      };
    }
    switch (this.taken("quit", "halt", "break", "print", "if", "while", "for")) {
      case "quit":
      case "halt":
        return () => {
          throw new Quit();
        };
      case "break":
        return () => {
          throw new Break();
        };
      case "print":
        return this.printed();
      case "if":
        return this.conditional();
      case "while": {
        this.need("(");
        const condition = this.expression();
        this.need(")");
        this.skipLines();
        return this.loop(condition, this.statement());
      }
      case "for": {
        this.need("(");
        const part = (end: string): Value | undefined => {
          const value = this.tokens[this.at] === end ? undefined : this.expression();
          this.need(end);
          return value;
        };
        const [first, condition, next] = [part(";"), part(";"), part(")")];
        this.skipLines();
        const body = this.statement();
        const loop = this.loop(condition ?? ((): Decimal => ONE), async () => {
          await body();
          next?.();
        });
        return () => {
          first?.();
          return loop();
        };
      }
      default:
        return this.reported();
    }
  }

  /** An expression statement prints its value, unless it is an assignment. */
  private reported(): Step {
    const from = this.at;
    const value = this.expression();
    const isAssignment = this.endsAssigned(from);
    return () => {
      const result = value();
      if (!isAssignment) this.write(`${shown(result, toInteger(this.variables.get("obase")!))}\n`);
    };
  }

  /** `a = 1` and `a[2] += 1` print nothing; `(a = 1)` does. */
  private endsAssigned(from: number): boolean {
    let at = from + 1;
    if (!/^[a-z]/.test(this.tokens[from]!)) return false;
    if (this.tokens[at] === "[") {
      for (let depth = 0; at < this.at; at++) {
        if (this.tokens[at] === "[") depth++;
        else if (this.tokens[at] === "]" && --depth === 0) break;
      }
      at++;
    }
    return /^[-+*/%^]?=$/.test(this.tokens[at] ?? "");
  }

  private printed(): Step {
    const parts: (() => void)[] = [];
    do {
      const token = this.tokens[this.at] ?? "";
      if (token.startsWith('"')) {
        this.at++;
        const text = token
          .slice(1, -1)
          .replace(/\\([ntq\\])/g, (_, letter: string) => ({ n: "\n", t: "\t", q: '"' })[letter] ?? "\\");
        parts.push(() => this.write(text));
      } else {
        const value = this.expression();
        parts.push(() => this.write(shown(value(), toInteger(this.variables.get("obase")!))));
      }
    } while (this.taken(",") !== undefined);
    return () => parts.forEach((part) => part());
  }

  private conditional(): Step {
    this.need("(");
    const condition = this.expression();
    this.need(")");
    this.skipLines();
    const yes = this.statement();
    const no = this.taken("else") === undefined ? undefined : this.statement();
    return () => (condition().digits === 0n ? no?.() : yes());
  }

  private loop(condition: Value, body: Step): Step {
    return async () => {
      try {
        while (condition().digits !== 0n) {
          await body();
          await this.heed();
        }
      } catch (error) {
        if (!(error instanceof Break)) throw error;
      }
    };
  }

  private expression(): Value {
    return this.chain(
      () =>
        this.chain(() => this.negation(), {
          "&&": (a, b) => truth(a.digits !== 0n && b.digits !== 0n),
        }),
      { "||": (a, b) => truth(a.digits !== 0n || b.digits !== 0n) },
    );
  }
  private chain(part: () => Value, operators: Readonly<Record<string, (a: Decimal, b: Decimal) => Decimal>>): Value {
    const first = part();
    const signs = Object.keys(operators);
    // use a list instead of nested calls, because `paste -sd+ | bc` sums whole files
    const rest: [operator: (a: Decimal, b: Decimal) => Decimal, right: Value][] = [];
    for (let token = this.taken(...signs); token !== undefined; token = this.taken(...signs))
      rest.push([operators[token]!, part()]);
    return rest.length === 0 ? first : () => rest.reduce((left, [operator, right]) => operator(left, right()), first());
  }
  private negation(): Value {
    if (this.taken("!") === undefined) return this.relation();
    const value = this.negation();
    return () => truth(value().digits === 0n);
  }
  private relation(): Value {
    const by = (fits: (order: number) => boolean) => (a: Decimal, b: Decimal) => truth(fits(compare(a, b)));
    return this.chain(() => this.sum(), {
      "<": by((order) => order < 0),
      "<=": by((order) => order <= 0),
      ">": by((order) => order > 0),
      ">=": by((order) => order >= 0),
      "==": by((order) => order === 0),
      "!=": by((order) => order !== 0),
    });
  }
  private sum(): Value {
    return this.chain(() => this.product(), { "+": add, "-": (a, b) => add(a, negated(b)) });
  }
  private product(): Value {
    return this.chain(() => this.powers(), {
      "*": (a, b) => multiply(a, b, this.scale),
      "/": (a, b) => divide(a, b, this.scale),
      "%": (a, b) => remainder(a, b, this.scale),
    });
  }
  private powers(): Value {
    const base = this.single();
    if (this.taken("^") === undefined) return base;
    const exponent = this.powers();
    return () => power(base(), exponent(), this.scale);
  }

  private single(): Value {
    if (this.taken("-") !== undefined) {
      const value = this.single();
      return () => negated(value());
    }
    if (this.taken("(") !== undefined) {
      const value = this.expression();
      this.need(")");
      return value;
    }
    const step = this.taken("++", "--");
    const token = this.tokens[this.at++] ?? "";
    if (/^[\dA-F.]/.test(token) && step === undefined)
      return () => parsed(token, toInteger(this.variables.get("ibase")!));
    if (!/^[a-z]/.test(token)) throw new BcSyntaxError(token);
    if (this.tokens[this.at] === "(") return this.call(token);
    return this.variable(token, step);
  }

  private call(name: string): Value {
    this.need("(");
    const value = this.expression();
    this.need(")");
    if (name === "sqrt") return () => squareRoot(value(), this.scale);
    if (name === "scale") return () => whole(value().scale);
    if (name === "length")
      return () => whole(Math.max(value().scale, value().digits.toString().replace("-", "").length));
    return () => callMathFunction(this.hasFunctions ? name : `${name}()`, value(), this.scale);
  }

  private variable(name: string, before: string | undefined): Value {
    let index: Value | undefined;
    if (this.taken("[") !== undefined) {
      index = this.expression();
      this.need("]");
    }
    const place = (): string => (index === undefined ? name : `${name}[${toInteger(index())}]`);
    const get = (): Decimal => this.variables.get(place()) ?? ZERO;
    const set = (value: Decimal): Decimal => {
      this.variables.set(place(), value);
      return value;
    };
    const step = (sign: string): Decimal => set(add(get(), sign === "++" ? ONE : negated(ONE)));
    if (before !== undefined) return () => step(before);
    const behind = this.taken("++", "--");
    if (behind !== undefined)
      return () => {
        const value = get();
        step(behind);
        return value;
      };
    const operator = this.taken("=", "+=", "-=", "*=", "/=", "%=", "^=");
    if (operator === undefined) return get;
    const value = this.expression();
    const combined: Readonly<Record<string, () => Decimal>> = {
      "=": value,
      "+=": () => add(get(), value()),
      "-=": () => add(get(), negated(value())),
      "*=": () => multiply(get(), value(), this.scale),
      "/=": () => divide(get(), value(), this.scale),
      "%=": () => remainder(get(), value(), this.scale),
      "^=": () => power(get(), value(), this.scale),
    };
    return () => set(combined[operator]!());
  }
}
