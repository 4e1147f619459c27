/** Resolves a parameter name to a variable, an array element, a whole array or a special parameter. */
import { calculate } from "./arithmetic.ts";
import { ShellError } from "./control-flow.ts";
import type { Shell } from "./shell.ts";
import { elementsOf, type ExpandedAssignment, type Variable } from "./variables.ts";

/** The letters of `$-` for enabled options. */
const LETTERS: readonly (readonly [string, string])[] = [
  ["allexport", "a"],
  ["errexit", "e"],
  ["noglob", "f"],
  ["hashall", "h"],
  ["monitor", "m"],
  ["nounset", "u"],
  ["verbose", "v"],
  ["xtrace", "x"],
  ["braceexpand", "B"],
  ["noclobber", "C"],
  ["errtrace", "E"],
  ["functrace", "T"],
];

/** A single string, or the several values of `$@` and `${x[*]}`. */
export interface Value {
  /** undefined if the parameter is unset */
  readonly text: string | undefined;
  readonly many?: readonly string[];
  /** inside quotes, the values are joined into one string */
  readonly star?: boolean;
}

export function isMany(index: string | undefined): boolean {
  return index === "@" || index === "*";
}

/** @param index the expanded subscript */
export function valueOf(shell: Shell, name: string, index: string | undefined): Value {
  if (name === "@" || name === "*")
    return {
      text: shell.positional.length === 0 ? undefined : shell.positional.join(" "),
      many: shell.positional,
      star: name === "*",
    };
  if (!/^[A-Za-z_]/.test(name) || name === "_") return { text: special(shell, name) };
  const item = index === undefined ? itemOf(shell, name) : undefined;
  if (item !== undefined) return valueOf(shell, ...item);
  const variable = shell.variables.get(name);
  if (isMany(index)) {
    const many = elementsOf(variable);
    return { text: many.length === 0 ? undefined : many.join(" "), many, star: index === "*" };
  }
  return { text: index === undefined ? shell.variables.text(name) : elementOf(shell, name, variable, index) };
}

/** Removes the quotes from a subscript, as in `map['key']`, that was not parsed as a word. */
const bare = (index: string): string => index.replace(/^(['"])(.*)\1$/s, "$2");

/** `declare -n x='list[1]'` */
function itemOf(shell: Shell, name: string): [string, string] | undefined {
  const [, list, index] = /^(\w+)\[(.*)\]$/s.exec(shell.variables.target(name) ?? "") ?? [];
  return list === undefined || index === undefined ? undefined : [list, bare(index)];
}

function special(shell: Shell, name: string): string | undefined {
  switch (name) {
    case "?":
      return String(shell.status);
    case "#":
      return String(shell.positional.length);
    case "$":
      return String(shell.pid);
    case "!":
      return shell.lastPid === undefined ? undefined : String(shell.lastPid);
    case "-":
      return LETTERS.filter(([option]) => shell.options.has(option))
        .map(([, letter]) => letter)
        .join("");
    case "0":
      return shell.name;
    case "_":
      return shell.variables.text("_") ?? shell.name;
    default:
      return shell.positional[Number(name) - 1];
  }
}

function elementOf(shell: Shell, name: string, variable: Variable | undefined, index: string): string | undefined {
  if (variable?.map !== undefined) return variable.map.get(index);
  const at = Number(evaluateArithmetic(shell, index));
  if (variable?.list === undefined) return at === 0 ? variable?.text : undefined;
  if (at < 0 && variable.list.length + at < 0) {
    shell.complain(`${name}: bad array subscript`);
    return undefined;
  }
  return variable.list[at < 0 ? variable.list.length + at : at];
}

/** Evaluates an arithmetic expression whose `$` expansions are already applied. */
export function evaluateArithmetic(shell: Shell, expression: string): bigint {
  const place = (name: string, index: string): string | number =>
    shell.variables.get(name)?.map === undefined ? Number(evaluateArithmetic(shell, index)) : bare(index);
  return calculate(expression, {
    read: (name, index) => {
      const { text } = valueOf(shell, name, index && bare(index));
      if (text === undefined && shell.options.has("nounset"))
        throw new ShellError(`${name}: unbound variable`, 1, "shell");
      return text;
    },
    write: (name, index, value) =>
      index === undefined
        ? shell.variables.set(name, value)
        : shell.variables.setElement(name, place(name, index), value),
  });
}

/** Sets a variable or an element. @param index the expanded subscript */
export function assign(shell: Shell, name: string, index: string | undefined, text: string, append = false): void {
  const item = index === undefined ? itemOf(shell, name) : undefined;
  if (item !== undefined) return assign(shell, ...item, text, append);
  if (index === undefined) shell.variables.set(name, text, append);
  else
    shell.variables.setElement(
      name,
      shell.variables.get(name)?.map === undefined ? Number(evaluateArithmetic(shell, index)) : index,
      text,
      append,
    );
  if (shell.options.has("allexport")) shell.variables.declare(name, { exported: true });
}

/** Performs an expanded assignment. */
export function store(shell: Shell, { name, index, append, value }: ExpandedAssignment): void {
  if (typeof value === "string") return assign(shell, name, index, value, append);
  const isMap = shell.variables.get(name)?.map !== undefined;
  const key = (text: string | undefined): string | number | undefined =>
    text === undefined || isMap ? text : Number(evaluateArithmetic(shell, text));
  shell.variables.declare(name, {}, { kind: isMap ? "map" : "list" });
  const elements = isMap ? paired(value) : value;
  shell.variables.setElements(
    name,
    elements.map(([at, text]) => [key(at), text]),
    append,
  );
}

/** `declare -A m=(a 1 b 2)` */
function paired(
  elements: readonly (readonly [string | undefined, string])[],
): (readonly [string | undefined, string])[] {
  if (elements.some(([key]) => key !== undefined)) return [...elements];
  return elements.flatMap(([, key], at) => (at % 2 === 0 ? [[key, elements[at + 1]?.[1] ?? ""] as const] : []));
}
