/** Splits the arguments of a kubectl command into flags and positional arguments, as pflag does. */
import { BARE } from "../command.ts";
import { CannotDelegateError } from "./files.ts";
import type { KnownFlag } from "./known-commands.ts";

export type Flag = readonly [name: string, value: string];

export interface Arguments {
  /** None of them begins with a dash, except for "-". */
  readonly positional: readonly string[];
  /** by long name; a boolean flag has a value too */
  readonly flags: readonly Flag[];
  /** `--` and what follows it */
  readonly rest: readonly string[];
}

/** @throws CannotDelegateError for a flag that is not known, or lacks its value */
export function parseArguments(argv: readonly string[], known: readonly KnownFlag[]): Arguments {
  const words = [...argv];
  const positional: string[] = [];
  const flags: Flag[] = [];
  const add = (typed: string, flag: KnownFlag | undefined, inline: string | undefined): void => {
    if (flag === undefined) throw new CannotDelegateError(`the flag ${typed} is not known to stay within this host`);
    const value = inline ?? (flag.takesValue ? words.shift() : (BARE[flag.name] ?? "true"));
    if (value === undefined) throw new CannotDelegateError(`the flag ${typed} needs an argument`);
    flags.push([flag.name, value]);
  };
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (word === "--") return { positional, flags, rest: [word, ...words] };
    const [, long, inline] = /^--([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (long !== undefined) {
      const flag = known.find(({ name }) => name === long.replaceAll("_", "-"));
      add(`--${long}`, flag, inline);
    } else if (!word.startsWith("-") || word === "-") positional.push(word);
    else {
      // As in -Rf FILE, -ojson and -n=NAME.
      for (let at = 1; at < word.length; at++) {
        const flag = known.find(({ letter }) => letter === word[at]);
        const behind = word.slice(at + 1);
        const isValue = behind.startsWith("=") || (behind !== "" && flag?.takesValue === true);
        add(`-${word[at]}`, flag, isValue ? behind.replace(/^=/, "") : undefined);
        if (isValue) break;
      }
    }
  }
  return { positional, flags, rest: [] };
}
