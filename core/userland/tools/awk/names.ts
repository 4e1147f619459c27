/** Analyzes a program's names: which are arrays, and which functions are synchronous. */
import type { Expression, Statement, Syntax, UserFunction } from "./syntax.ts";

type Node = Expression | Statement;

/** Calls `see` for every expression and statement in `node`, including `node` itself. */
function walk(node: unknown, see: (node: Node) => void): void {
  if (Array.isArray(node)) for (const part of node) walk(part, see);
  else if (typeof node === "object" && node !== null) {
    if ("kind" in node) see(node as Node);
    for (const part of Object.values(node)) if (typeof part === "object") walk(part, see);
  }
}

export interface Names {
  /** @param place the enclosing function, in case the name is one of its parameters */
  isTable(name: string, place: UserFunction | undefined): boolean;
  /** Whether a call may block or run for long. All other calls run synchronously. */
  mayWait(functionName: string): boolean;
}

/** Which arguments of a call are arrays. */
const TABLES: Readonly<Record<string, readonly number[]>> = { split: [1], match: [2], asort: [0, 1], asorti: [0, 1] };
const WAITS = new Set(["system", "close"]);

export function namesOf(syntax: Syntax): Names {
  const tables = new Set(["ARGV", "ENVIRON"]);
  const same: [string, string][] = [];
  const idOf = (name: string, place: UserFunction | undefined): string =>
    place?.parameters.includes(name) === true ? `${place.name}(${name}` : name;
  const calls = new Map<string, Set<string>>();
  const waiting = new Set<string>();

  const look = (part: unknown, place: UserFunction | undefined): void => {
    const table = (name: string): void => void tables.add(idOf(name, place));
    const called = new Set<string>();
    if (place !== undefined) calls.set(place.name, called);
    const wait = (): void => void (place !== undefined && waiting.add(place.name));
    walk(part, (node) => {
      if (node.kind === "element" || node.kind === "in" || node.kind === "delete" || node.kind === "each")
        table(node.table);
      if (node.kind === "while" || node.kind === "do" || node.kind === "for" || node.kind === "getline") wait();
      if (node.kind === "builtin") {
        for (const at of TABLES[node.name] ?? []) {
          const value = node.values[at];
          if (value?.kind === "name") table(value.name);
        }
        if (WAITS.has(node.name)) wait();
      }
      if (node.kind !== "call") return;
      called.add(node.name);
      const target = syntax.functions.get(node.name);
      for (const [at, value] of node.values.entries())
        if (value.kind === "name" && target?.parameters[at] !== undefined)
          same.push([idOf(value.name, place), idOf(target.parameters[at], target)]);
    });
  };
  look([syntax.begin, syntax.rules, syntax.end], undefined);
  for (const one of syntax.functions.values()) look(one.body, one);

  // array types propagate through calls in both directions
  for (let before = -1; before !== tables.size;) {
    before = tables.size;
    for (const [one, other] of same) {
      if (tables.has(one)) tables.add(other);
      else if (tables.has(other)) tables.add(one);
    }
  }
  // recursive functions are never added to this set
  const swift = new Set<string>();
  for (let before = -1; before !== swift.size;) {
    before = swift.size;
    for (const [name, called] of calls)
      if (!waiting.has(name) && [...called].every((other) => swift.has(other))) swift.add(name);
  }
  return { isTable: (name, place) => tables.has(idOf(name, place)), mayWait: (name) => !swift.has(name) };
}
