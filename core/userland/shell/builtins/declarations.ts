/** Builtins for variables and their attributes: declare, local, export, readonly, unset, shift, let and getopts. */
import { expandAssignment } from "../assignments.ts";
import { ShellError } from "../control-flow.ts";
import { store, evaluateArithmetic } from "../parameters.ts";
import { listIn } from "../syntax.ts";
import { type Attributes, declaration, type ExpandedAssignment, listing } from "../variables.ts";
import type { BuiltinCall, Builtins } from "./builtin.ts";

const ATTRIBUTES: Readonly<Record<string, keyof Attributes>> = {
  c: "capital",
  i: "integer",
  l: "lower",
  u: "upper",
  r: "readonly",
  x: "exported",
  n: "reference",
};
const NAME = /^[A-Za-z_]\w*$/;

interface Flags {
  /** the option letters after - and + */
  readonly on: string;
  readonly off: string;
  readonly rest: readonly (string | ExpandedAssignment)[];
}

function flagsOf(given: readonly (string | ExpandedAssignment)[]): Flags {
  let [on, off] = ["", ""];
  let at = 0;
  for (; at < given.length; at++) {
    const word = given[at]!;
    if (typeof word !== "string" || !/^[-+][a-zA-Z]+$/.test(word)) break;
    if (word.startsWith("-")) on += word.slice(1);
    else off += word.slice(1);
  }
  return { on, off, rest: given[at] === "--" ? given.slice(at + 1) : given.slice(at) };
}

/** Parses a `name=value` that was not an assignment at parse time, such as `"$1=$2"`. */
function givenOf(word: string | ExpandedAssignment): ExpandedAssignment | string {
  if (typeof word !== "string") return word;
  const [, name, index, append, value] = /^([A-Za-z_]\w*)(?:\[([^\]]*)\])?(\+?)=([\s\S]*)$/.exec(word) ?? [];
  return name === undefined ? word : { name, index, append: append === "+", value: value! };
}

function functionText(text: string): string {
  return `${text.replace(/^function\s+([^\s(]+)\s*(\(\s*\))?\s*/, "$1 () ").replace(/^([^\s(]+)\s*\(\s*\)\s*/, "$1 () ")}\n`;
}

function listed(call: BuiltinCall, on: string, rest: readonly (string | ExpandedAssignment)[]): number {
  const { shell, out, fail } = call;
  if (/[fF]/.test(on)) {
    const names = rest.length > 0 ? rest.map(String) : [...shell.functions.keys()].sort();
    let status = 0;
    for (const name of names) {
      const found = shell.functions.get(name);
      if (found === undefined) status = 1;
      else out(on.includes("F") ? (rest.length > 0 ? `${name}\n` : `declare -f ${name}\n`) : functionText(found.text));
    }
    return status;
  }
  const wanted = [...on].flatMap((letter) => ATTRIBUTES[letter] ?? []);
  if (rest.length === 0) {
    for (const name of shell.variables.names()) {
      const variable = shell.variables.itself(name);
      if (variable === undefined || wanted.some((attribute) => variable[attribute] !== true)) continue;
      if (on.includes("a") && variable.list === undefined) continue;
      if (on.includes("A") && variable.map === undefined) continue;
      out(`${declaration(name, variable)}\n`);
    }
    return 0;
  }
  let status = 0;
  for (const name of rest.map(String)) {
    const variable = shell.variables.itself(name);
    if (variable === undefined) status = fail(`${name}: not found`);
    else out(`${declaration(name, variable)}\n`);
  }
  return status;
}

function declared(
  call: BuiltinCall,
  given: readonly (string | ExpandedAssignment)[],
  more: string,
  local: boolean,
): number {
  const { shell, fail } = call;
  const { on: typed, off, rest } = flagsOf(given);
  const on = typed + more;
  if (typed.includes("p") || /[fF]/.test(typed) || rest.length === 0) {
    if (typed.includes("f") && more === "x") {
      for (const name of rest.map(String)) {
        const found = shell.functions.get(name);
        if (found === undefined) return fail(`${name}: not a function`);
        found.exported = true;
      }
      return 0;
    }
    return listed(call, on.replace("p", ""), rest);
  }
  let status = 0;
  for (const word of rest.map(givenOf)) {
    const name = typeof word === "string" ? word : word.name;
    if (!NAME.test(name)) {
      status = fail(`\`${typeof word === "string" ? word : name}': not a valid identifier`);
      continue;
    }
    // `local -n list=$1`, called with `list`: bash warns, and uses the caller's variable
    if (on.includes("n") && typeof word !== "string" && word.value === name && shell.calls.length > 0) {
      fail(`warning: ${name}: circular name reference`);
      continue;
    }
    const attributes: Attributes = {};
    for (const letter of on) if (ATTRIBUTES[letter] !== undefined) attributes[ATTRIBUTES[letter]] = true;
    for (const letter of off) if (ATTRIBUTES[letter] !== undefined) attributes[ATTRIBUTES[letter]] = false;
    const kind = on.includes("A") ? { kind: "map" as const } : on.includes("a") ? { kind: "list" as const } : {};
    const { readonly: closes, ...before } = attributes;
    shell.variables.declare(name, before, { local: local && !on.includes("g"), ...kind });
    const refers = attributes.reference === true;
    if (typeof word !== "string" && refers && typeof word.value === "string") shell.variables.refer(name, word.value);
    else if (typeof word !== "string") store(shell, word);
    if (closes !== undefined)
      shell.variables.declare(name, { readonly: closes, ...(refers ? { reference: true } : {}) });
  }
  return status;
}

/** `declare -a list="(a 'b c')"`: a string in parentheses is parsed as an array. */
async function withLists({ given, run }: BuiltinCall): Promise<readonly (string | ExpandedAssignment)[]> {
  if (!/[aA]/.test(flagsOf(given).on)) return given;
  const read: (string | ExpandedAssignment)[] = [];
  for (const word of given.map(givenOf)) {
    const list = typeof word !== "string" && typeof word.value === "string" ? listIn(word.value) : undefined;
    read.push(
      typeof word === "string" || list === undefined
        ? word
        : { ...word, value: (await expandAssignment(list, run.words)).value },
    );
  }
  return read;
}

async function declare(call: BuiltinCall): Promise<number> {
  if (call.argv.length > 1 || call.argv[0] === "local") return declared(call, await withLists(call), "", true);
  call.out(listing(call.shell.variables));
  return 0;
}

function local(call: BuiltinCall): number | Promise<number> {
  const { shell, given, fail } = call;
  if (shell.calls.length === 0) return fail("can only be used in a function");
  if (given[0] === "-") {
    shell.kept ??= new Set(shell.options);
    return 0;
  }
  const fixed = given
    .map(givenOf)
    .find((one) => shell.variables.get(typeof one === "string" ? one : one.name)?.readonly === true);
  if (fixed !== undefined) return fail(`${typeof fixed === "string" ? fixed : fixed.name}: readonly variable`);
  return declare(call);
}

function exports(call: BuiltinCall): number {
  const { on, rest } = flagsOf(call.given);
  if (!on.includes("n")) return declared(call, call.given, "x", false);
  for (const word of rest.map(givenOf)) {
    if (typeof word !== "string") store(call.shell, word);
    call.shell.variables.declare(typeof word === "string" ? word : word.name, { exported: false });
  }
  return 0;
}

async function unset({ argv, shell, run }: BuiltinCall): Promise<number> {
  const flags = argv
    .slice(1)
    .filter((word) => /^-[fvn]+$/.test(word))
    .join("");
  let status = 0;
  for (const word of argv.slice(1).filter((one) => !/^-[fvn]+$/.test(one))) {
    const [name, index] = await run.words.element(word);
    if (flags.includes("f") || !NAME.test(name)) shell.functions.delete(word);
    else if (index !== undefined) {
      const isMap = shell.variables.get(name)?.map !== undefined;
      if (/^[@*]$/.test(index) && !isMap) shell.variables.unset(name);
      else shell.variables.unsetElement(name, isMap ? index : Number(evaluateArithmetic(shell, index)));
    } else if (shell.variables.itself(name) === undefined && !flags.includes("v")) shell.functions.delete(name);
    else {
      try {
        shell.variables.unset(name, flags.includes("n"));
      } catch (error) {
        if (!(error instanceof ShellError)) throw error;
        shell.complain(error.message);
        status = 1;
      }
    }
  }
  return status;
}

function shift({ argv, shell, fail }: BuiltinCall): number {
  const count = Number(argv[1] ?? 1);
  if (!Number.isInteger(count)) return fail(`${argv[1]}: numeric argument required`);
  if (count < 0) return fail(`${argv[1]}: shift count out of range`);
  if (count > shell.positional.length) return 1;
  shell.positional = shell.positional.slice(count);
  return 0;
}

function sums({ argv, shell, fail }: BuiltinCall): number {
  if (argv.length === 1) return fail("expression expected");
  let last = 0n;
  for (const expression of argv.slice(1)) last = evaluateArithmetic(shell, expression);
  return last === 0n ? 1 : 0;
}

/** The position of the next option within a word like -abc. OPTIND only counts words. */
const places = new WeakMap<object, { word: number; text: string; letter: number }>();

function getopts({ argv, shell }: BuiltinCall): number {
  const [, options, name, ...given] = argv;
  if (options === undefined || name === undefined) {
    shell.complain("getopts: usage: getopts optstring name [arg ...]");
    return 2;
  }
  const words = given.length > 0 ? given : shell.positional;
  const at = Math.min(Number(shell.variables.text("OPTIND") ?? 1), words.length + 1);
  const before = places.get(shell);
  // a function can return in the middle of a word, and be called again with other arguments
  let letter = before?.word === at && before.text === words[at - 1] ? before.letter : 1;
  const set = (found: string, value: string | undefined, next: number): void => {
    shell.variables.set(name, found);
    if (value === undefined) shell.variables.unset("OPTARG");
    else shell.variables.set("OPTARG", value);
    shell.variables.set("OPTIND", String(next));
  };
  const word = words[at - 1];
  if (word === undefined || !/^-./.test(word) || word === "--") {
    set("?", undefined, word === "--" ? at + 1 : at);
    places.delete(shell);
    return 1;
  }
  const option = word[letter]!;
  letter++;
  const rest = word.slice(letter);
  const known = option === ":" ? -1 : options.indexOf(option, options.startsWith(":") ? 1 : 0);
  const quiet = options.startsWith(":");
  const stay = (): number => {
    places.set(shell, { word: rest === "" ? at + 1 : at, text: word, letter: rest === "" ? 1 : letter });
    return rest === "" ? at + 1 : at;
  };
  if (known < 0) {
    set("?", quiet ? option : undefined, stay());
    if (!quiet && shell.variables.text("OPTERR") !== "0") shell.say(2, `${shell.name}: illegal option -- ${option}\n`);
    return 0;
  }
  if (options[known + 1] !== ":") {
    set(option, undefined, stay());
    return 0;
  }
  places.delete(shell);
  const value = rest === "" ? words[at] : rest;
  if (value !== undefined) {
    set(option, value, rest === "" ? at + 2 : at + 1);
    return 0;
  }
  set(quiet ? ":" : "?", quiet ? option : undefined, at + 1);
  if (!quiet) shell.say(2, `${shell.name}: option requires an argument -- ${option}\n`);
  return 0;
}

export const declarations: Builtins = {
  declare,
  typeset: declare,
  local,
  export: exports,
  readonly: (call) => declared(call, call.given, "r", false),
  unset,
  shift,
  let: sums,
  getopts,
};
