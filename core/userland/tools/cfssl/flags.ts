/**
 * Parses flags as Go's flag package does: one or two dashes, a value after a space or an equals sign, and no flags
 * after the first argument.
 */
import { goQuote } from "../../../programs/go/quote.ts";
import { CfsslError } from "./errors.ts";

export type FlagKinds = Readonly<Record<string, "text" | "number" | "switch">>;

export interface Flags {
  has(name: string): boolean;
  /** "" if the flag is not given */
  value(name: string): string;
  readonly args: readonly string[];
}

const YES = ["1", "t", "T", "true", "TRUE", "True"];
const NO = ["0", "f", "F", "false", "FALSE", "False"];

/** @param usage printed after an error and for -h @throws CfsslError with Go's message */
export function readFlags(argv: readonly string[], kinds: FlagKinds, usage: string): Flags {
  const misused = (why: string): CfsslError => new CfsslError(`${why}\n${usage}`, 2);
  const given = new Map<string, string>();
  const args = [...argv];
  while (/^-./s.test(args[0] ?? "")) {
    const word = args.shift()!;
    if (word === "--") break;
    const [, name, inline] = /^--?([^=-][^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) throw misused(`bad flag syntax: ${word}`);
    if (name === "h" || name === "help") throw new CfsslError(usage, 0);
    if (!Object.hasOwn(kinds, name)) throw misused(`flag provided but not defined: -${name}`);
    const value = inline ?? (kinds[name] === "switch" ? "true" : args.shift());
    if (value === undefined) throw misused(`flag needs an argument: -${name}`);
    if (kinds[name] === "switch" && ![...YES, ...NO].includes(value))
      throw misused(`invalid boolean value ${goQuote(value)} for -${name}: parse error`);
    if (kinds[name] === "number" && !/^[+-]?\d+$/.test(value))
      throw misused(`invalid value ${goQuote(value)} for flag -${name}: parse error`);
    given.set(name, value);
  }
  return { has: (name) => YES.includes(given.get(name) ?? ""), value: (name) => given.get(name) ?? "", args };
}
