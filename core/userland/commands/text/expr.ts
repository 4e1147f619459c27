/** expr: evaluates arithmetic, comparison and string expressions. */
import type { Commands, ShellCommand } from "../command.ts";
import { expressionOf } from "../shared/regex-argument.ts";
import { ToolError } from "../../tools/text/getopt.ts";

const INTEGER = /^-?\d+$/;
const isTrue = (value: string): boolean => value !== "" && !/^-?0+$/.test(value);

function matched(text: string, pattern: string): string {
  const found = expressionOf(pattern, { extended: false, at: "start" }).find(text, 0);
  const grouped = found === null ? /\\\(/.test(pattern) : found.length > 1;
  return grouped ? (found?.[1] ?? "") : String(found === null ? 0 : [...found[0]].length);
}

const COMPARED: Readonly<Record<string, (order: number) => boolean>> = {
  "<": (order) => order < 0,
  "<=": (order) => order <= 0,
  "=": (order) => order === 0,
  "==": (order) => order === 0,
  "!=": (order) => order !== 0,
  ">=": (order) => order >= 0,
  ">": (order) => order > 0,
};

class Expression {
  private at = 0;

  constructor(private readonly words: readonly string[]) {}

  all(): string {
    const value = this.either();
    if (this.at < this.words.length) throw new ToolError(`syntax error: unexpected argument ‘${this.words[this.at]!}’`);
    return value;
  }

  private taken(operators: readonly string[]): string | undefined {
    const word = this.words[this.at];
    if (word === undefined || !operators.includes(word)) return undefined;
    this.at++;
    return word;
  }
  private next(): string {
    const word = this.words[this.at++];
    if (word === undefined) throw new ToolError(`syntax error: missing argument after ‘${this.words.at(-1)!}’`);
    return word;
  }

  private either(): string {
    let value = this.both();
    while (this.taken(["|"]) !== undefined) {
      const other = this.both();
      value = isTrue(value) ? value : isTrue(other) ? other : "0";
    }
    return value;
  }
  private both(): string {
    let value = this.compared();
    while (this.taken(["&"]) !== undefined) {
      const other = this.compared();
      value = isTrue(value) && isTrue(other) ? value : "0";
    }
    return value;
  }
  private compared(): string {
    let value = this.sum();
    for (
      let operator = this.taken(Object.keys(COMPARED));
      operator !== undefined;
      operator = this.taken(Object.keys(COMPARED))
    ) {
      const other = this.sum();
      const [a, b] = INTEGER.test(value) && INTEGER.test(other) ? [BigInt(value), BigInt(other)] : [value, other];
      value = COMPARED[operator]!(a < b ? -1 : a > b ? 1 : 0) ? "1" : "0";
    }
    return value;
  }
  private sum(): string {
    let value = this.product();
    for (let operator = this.taken(["+", "-"]); operator !== undefined; operator = this.taken(["+", "-"])) {
      const [a, b] = this.numbers(value, this.product());
      value = String(operator === "+" ? a + b : a - b);
    }
    return value;
  }
  private product(): string {
    let value = this.match();
    for (let operator = this.taken(["*", "/", "%"]); operator !== undefined; operator = this.taken(["*", "/", "%"])) {
      const [a, b] = this.numbers(value, this.match());
      if (operator !== "*" && b === 0n) throw new ToolError("division by zero");
      value = String(operator === "*" ? a * b : operator === "/" ? a / b : a % b);
    }
    return value;
  }
  private match(): string {
    let value = this.word();
    while (this.taken([":"]) !== undefined) value = matched(value, this.word());
    return value;
  }
  private numbers(a: string, b: string): [bigint, bigint] {
    if (!INTEGER.test(a) || !INTEGER.test(b)) throw new ToolError("non-integer argument");
    return [BigInt(a), BigInt(b)];
  }

  private word(): string {
    const word = this.next();
    switch (word) {
      case "(": {
        const value = this.either();
        if (this.words[this.at] === undefined)
          throw new ToolError(`syntax error: expecting ')' after ‘${this.words.at(-1)!}’`);
        if (this.words[this.at] !== ")")
          throw new ToolError(`syntax error: expecting ')' instead of ‘${this.words[this.at]!}’`);
        this.at++;
        return value;
      }
      case ")":
        throw new ToolError("syntax error: unexpected ')'");
      case "+":
        return this.next();
      case "length":
        return String([...this.word()].length);
      case "match":
        return matched(this.word(), this.word());
      case "index": {
        const [text, chars] = [[...this.word()], this.word()];
        return String(text.findIndex((char) => chars.includes(char)) + 1);
      }
      case "substr": {
        const [text, from, count] = [[...this.word()], Number(this.word()), Number(this.word())];
        return from > 0 && count > 0 ? text.slice(from - 1, from - 1 + count).join("") : "";
      }
      default:
        return word;
    }
  }
}

const expr: ShellCommand = (io) => {
  const words = io.argv[0] === "--" ? io.argv.slice(1) : io.argv;
  try {
    if (words.length === 0) throw new ToolError("missing operand", true);
    const value = new Expression(words).all();
    io.stdout.write(`${value}\n`);
    return Promise.resolve(isTrue(value) ? 0 : 1);
  } catch (error) {
    if (!(error instanceof ToolError)) throw error;
    io.stderr.write(`expr: ${error.message}\n${error.hint ? "Try 'expr --help' for more information.\n" : ""}`);
    return Promise.resolve(2);
  }
};

export const commands: Commands = { expr };
