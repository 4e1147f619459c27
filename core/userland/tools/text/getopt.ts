/**
 * Parses options as getopt_long(3) does, with the same error messages: grouped short options, attached values and
 * abbreviated long names.
 */
import { addAll } from "../../../base/platform/long-lists.ts";

/** A usage error or a fatal error. */
export class ToolError extends Error {
  /** @param hint whether to suggest --help */
  constructor(
    message: string,
    readonly hint = false,
  ) {
    super(message);
    this.name = "Refusal";
  }
}

interface Known {
  /** the option is looked up by its first name */
  readonly names: readonly string[];
  readonly value: "none" | "needed" | "possible";
}

export interface ParsedOption {
  readonly name: string;
  readonly value: string | undefined;
  readonly wordsBefore?: number;
}

const tables = new Map<string, readonly Known[]>();

function tableOf(spec: string): readonly Known[] {
  const known = (one: string): Known => ({
    names: one.replace(/:+$/, "").split(","),
    value: one.endsWith("::") ? "possible" : one.endsWith(":") ? "needed" : "none",
  });
  if (!tables.has(spec)) tables.set(spec, spec.split(/[ +]/).filter(Boolean).map(known));
  return tables.get(spec)!;
}

export class Arguments {
  readonly words: string[] = [];
  /** in the order in which they were given */
  readonly given: ParsedOption[] = [];
  /** the first error, in the C library's wording */
  problem: string | undefined;
  /** for programs with their own messages: the first unknown option, and an option that lacks its value */
  unknown: string | undefined;
  incomplete: string | undefined;

  /**
   * @param spec option names: `r,reverse` has two names, `k,key:` requires a value, and `backup::` has an optional one
   * @param ownWords arguments after this many operands belong to another program; one if `spec` starts with `+`
   */
  constructor(argv: readonly string[], spec: string, ownWords = spec.startsWith("+") ? 1 : Infinity) {
    const table = tableOf(spec);
    const rest = [...argv];
    while (rest.length > 0 && this.words.length < ownWords) {
      const word = rest.shift()!;
      if (word === "--") break;
      if (word === "-" || !word.startsWith("-")) this.words.push(word);
      else if (word.startsWith("--")) this.long(word, rest, table);
      else this.letters(word, rest, table);
    }
    addAll(this.words, rest);
  }

  /** The usage error as GNU programs print it. */
  misuse(program: string): string | undefined {
    return this.problem && `${program}: ${this.problem}\nTry '${program} --help' for more information.\n`;
  }

  has(name: string): boolean {
    return this.given.some((one) => one.name === name);
  }
  /** the last one that was given */
  value(name: string): string | undefined {
    return this.given.findLast((one) => one.name === name)?.value;
  }
  values(name: string): string[] {
    return this.given.filter((one) => one.name === name).flatMap(({ value }) => value ?? []);
  }
  /** which of these options was given last */
  last(...names: readonly string[]): string | undefined {
    return this.given.findLast((one) => names.includes(one.name))?.name;
  }

  private long(word: string, rest: string[], table: readonly Known[]): void {
    const [, name, value] = /^--([^=]*)(?:=(.*))?$/s.exec(word)!;
    const all = table.flatMap((one) =>
      one.names.filter((each) => each.length > 1 && each.startsWith(name!)).map((each) => ({ one, each })),
    );
    const found = all.find(({ each }) => each === name)?.one ?? all[0]?.one;
    if (found === undefined) return this.wrong("unknown", word, `unrecognized option '${word}'`);
    if (new Set(all.map(({ one }) => one)).size > 1 && !all.some(({ each }) => each === name))
      return this.wrong(
        "unknown",
        word,
        `option '--${name!}' is ambiguous; possibilities:${all.map(({ each }) => ` '--${each}'`).join("")}`,
      );
    const whole = all.find(({ one }) => one === found)!.each;
    if (value !== undefined && found.value === "none") this.problem ??= `option '--${whole}' doesn't allow an argument`;
    const taken = found.value === "needed" ? (value ?? rest.shift()) : value;
    if (taken === undefined && found.value === "needed")
      return this.wrong("incomplete", word, `option '--${whole}' requires an argument`);
    this.given.push({ name: found.names[0]!, value: taken, wordsBefore: this.words.length });
  }

  private wrong(kind: "unknown" | "incomplete", option: string, problem: string): void {
    this[kind] ??= option;
    this.problem ??= problem;
  }

  private letters(word: string, rest: string[], table: readonly Known[]): void {
    for (let at = 1; at < word.length; at++) {
      const found = table.find(({ names }) => names.includes(word[at]!));
      if (found === undefined) return this.wrong("unknown", word, `invalid option -- '${word[at]!}'`);
      const behind = word.slice(at + 1);
      // if an option has a long name, only that form takes an optional value
      const takes = found.value === "needed" || (found.value === "possible" && found.names.length === 1);
      const taken = !takes ? undefined : behind !== "" ? behind : found.value === "needed" ? rest.shift() : undefined;
      if (taken === undefined && found.value === "needed")
        return this.wrong("incomplete", `-${word[at]!}`, `option requires an argument -- '${word[at]!}'`);
      this.given.push({ name: found.names[0]!, value: taken, wordsBefore: this.words.length });
      if (takes) return;
    }
  }
}
