/** Options as getopt_long(3) reads them, with its complaints: letters in groups, values that follow at once, long names cut short. */

/** The program was called wrongly, or cannot go on. */
export class Refusal extends Error {
  /** @param hint whether the program points to its --help */
  constructor(
    message: string,
    readonly hint = false,
  ) {
    super(message);
    this.name = "Refusal";
  }
}

interface Known {
  /** by the first of its names it is asked for */
  readonly names: readonly string[];
  readonly value: "none" | "needed" | "possible";
}

export interface Given {
  readonly name: string;
  readonly value: string | undefined;
}

function tableOf(spec: string): readonly Known[] {
  return spec
    .split(" ")
    .filter((one) => one !== "")
    .map((one) => ({ names: one.replace(/:+$/, "").split(","), value: one.endsWith("::") ? "possible" : one.endsWith(":") ? "needed" : "none" }));
}

export class Arguments {
  readonly words: string[] = [];
  /** in the order in which they were given */
  readonly given: Given[] = [];

  /**
   * @param spec names of the options: `r,reverse` has two, `k,key:` takes a value, `backup::` may have one. With `+` in front none
   *   stands behind the first word: what follows is another program's
   */
  constructor(
    argv: readonly string[],
    readonly spec: string,
  ) {
    const inFront = spec.startsWith("+");
    const table = tableOf(`${spec.slice(inFront ? 1 : 0)} help version`);
    const rest = [...argv];
    for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
      if (word === "--") {
        this.words.push(...rest);
        break;
      }
      if (word === "-" || !word.startsWith("-")) this.words.push(word, ...(inFront ? rest.splice(0) : []));
      else if (word.startsWith("--")) this.long(word, rest, table);
      else this.letters(word, rest, table);
    }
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
    const all = table.flatMap((one) => one.names.filter((each) => each.length > 1 && each.startsWith(name!)).map((each) => ({ one, each })));
    const found = all.find(({ each }) => each === name)?.one ?? all[0]?.one;
    if (found === undefined) throw new Refusal(`unrecognized option '--${name!}'`, true);
    if (new Set(all.map(({ one }) => one)).size > 1 && !found.names.includes(name!))
      throw new Refusal(`option '--${name!}' is ambiguous; possibilities:${all.map(({ each }) => ` '--${each}'`).join("")}`, true);
    const whole = found.names.find((each) => each.length > 1)!;
    if (value !== undefined && found.value === "none") throw new Refusal(`option '--${whole}' doesn't allow an argument`, true);
    const taken = found.value === "needed" ? (value ?? rest.shift()) : value;
    if (taken === undefined && found.value === "needed") throw new Refusal(`option '--${whole}' requires an argument`, true);
    this.given.push({ name: found.names[0]!, value: taken });
  }

  private letters(word: string, rest: string[], table: readonly Known[]): void {
    for (let at = 1; at < word.length; at++) {
      const found = table.find(({ names }) => names.includes(word[at]!));
      if (found === undefined) throw new Refusal(`invalid option -- '${word[at]!}'`, true);
      const behind = word.slice(at + 1);
      // of options with a long name, only that one may have a value
      const takes = found.value === "needed" || (found.value === "possible" && found.names.length === 1);
      const taken = !takes ? undefined : behind !== "" ? behind : found.value === "needed" ? rest.shift() : undefined;
      if (taken === undefined && found.value === "needed") throw new Refusal(`option requires an argument -- '${word[at]!}'`, true);
      this.given.push({ name: found.names[0]!, value: taken });
      if (takes) return;
    }
  }
}
