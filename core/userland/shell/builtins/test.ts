/** test and [, which parse a condition from their arguments. */
import { isBinary, isNumeric, isUnary } from "../conditions.ts";
import { ShellError } from "../control-flow.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";

const NUMBER = /^\s*[-+]?\d+\s*$/;

class Reading {
  private at = 0;

  constructor(
    private readonly words: readonly string[],
    private readonly call: BuiltinCall,
  ) {}

  async whole(): Promise<boolean> {
    if (this.words.length === 0) return false;
    const result = await this.or();
    if (this.at < this.words.length)
      throw new ShellError(
        this.words.length === 3 ? `${this.words[1]}: binary operator expected` : "too many arguments",
        2,
      );
    return result;
  }

  private async or(): Promise<boolean> {
    let result = await this.and();
    while (this.words[this.at] === "-o") {
      this.at++;
      result = (await this.and()) || result;
    }
    return result;
  }

  private async and(): Promise<boolean> {
    let result = await this.not();
    while (this.words[this.at] === "-a") {
      this.at++;
      result = (await this.not()) && result;
    }
    return result;
  }

  private async not(): Promise<boolean> {
    const left = this.words.length - this.at;
    if (this.words[this.at] === "!" && left > 1 && !(left === 3 && isBinary(this.words[this.at + 1]!))) {
      this.at++;
      return !(await this.not());
    }
    return this.one();
  }

  private async one(): Promise<boolean> {
    const { conditions } = this.call.run;
    const [first = "", second, third] = this.words.slice(this.at, this.at + 3);
    if (second !== undefined && third !== undefined && isBinary(second) && second !== "=~") {
      this.at += 3;
      if (second === "=" || second === "==") return first === third;
      if (second === "!=") return first !== third;
      const wrong = isNumeric(second)
        ? [first, third].find(
            (word) => !NUMBER.test(word) || BigInt.asIntN(64, BigInt(word.trim())) !== BigInt(word.trim()),
          )
        : undefined;
      if (wrong !== undefined) throw new ShellError(`${wrong}: integer expression expected`, 2);
      return conditions.binary(
        isNumeric(second) ? String(BigInt(first.trim())) : first,
        second,
        isNumeric(second) ? String(BigInt(third.trim())) : third,
      );
    }
    if (first === "(" && second !== undefined) {
      this.at++;
      const result = await this.or();
      if (this.words[this.at++] !== ")") throw new ShellError("`)' expected", 2);
      return result;
    }
    if (isUnary(first) && second !== undefined) {
      this.at += 2;
      return conditions.unary(first, second);
    }
    if (first.startsWith("-") && second !== undefined && this.words.length === 2)
      throw new ShellError(`${first}: unary operator expected`, 2);
    if (this.words.length === 2) throw new ShellError(`${first}: unary operator expected`, 2);
    this.at++;
    return first !== "";
  }
}

async function test(call: BuiltinCall): Promise<number> {
  const words = call.argv.slice(1);
  if (call.argv[0] === "[" && words.pop() !== "]") return call.fail("missing `]'", 2);
  try {
    return (await new Reading(words, call).whole()) ? 0 : 1;
  } catch (error) {
    if (!(error instanceof ShellError)) throw error;
    return call.fail(error.message, 2);
  }
}

export const tests: Builtins = { test, "[": test };
