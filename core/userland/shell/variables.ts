/** Shell variables: strings, indexed arrays and associative arrays, with their attributes and function scopes. */
import { ShellError } from "./control-flow.ts";
import { declaredValue, traceQuoted } from "./quote.ts";

export interface Attributes {
  exported?: boolean;
  readonly?: boolean;
  integer?: boolean;
  lower?: boolean;
  upper?: boolean;
  /** capitalize the first letter and lowercase the rest */
  capital?: boolean;
  /** the value names another variable */
  reference?: boolean;
}

export interface Variable extends Attributes {
  /** undefined if declared but not set */
  text?: string | undefined;
  list?: string[];
  /** the array may be sparse */
  gaps?: boolean;
  map?: Map<string, string>;
  /** number of subshells that share it; it is copied before a write */
  lent?: number;
}

export type Scope = Map<string, Variable>;

/** Evaluates `1+x` for variables with -i. */
export type Calculate = (expression: string) => string;

/** An expanded `name=value` argument of `declare` or a similar builtin. */
export interface ExpandedAssignment {
  readonly name: string;
  readonly index: string | undefined;
  readonly append: boolean;
  /** for an array: an element without a key takes the next index */
  readonly value: string | readonly (readonly [key: string | undefined, text: string])[];
}

const FLAGS: readonly (readonly [keyof Attributes, string])[] = [
  ["capital", "c"],
  ["integer", "i"],
  ["lower", "l"],
  ["reference", "n"],
  ["readonly", "r"],
  ["upper", "u"],
  ["exported", "x"],
];

const REFERENCES_MAX = 10;

export class Variables {
  calculate: Calculate = (expression) => expression;
  /** the last scope belongs to the running function */
  private scopes: Scope[] = [new Map()];
  /** dynamic variables, computed on each read */
  private readonly computed = new Map<
    string,
    { readonly value: () => Variable; readonly set: ((text: string) => void) | undefined }
  >();
  /** the variables shared with the parent shell */
  private borrowed: Variable[] = [];

  /** Creates an independent copy. */
  fork(): Variables {
    const copy = new Variables();
    copy.borrowed = this.scopes.flatMap((scope) => [...scope.values()]);
    for (const variable of copy.borrowed) variable.lent = (variable.lent ?? 0) + 1;
    copy.scopes = this.scopes.map((scope) => new Map(scope));
    return copy;
  }

  /**
   * Releases the shared variables when this copy exits. Otherwise each `map[$key]=$(...)` in a loop would copy the
   * whole map.
   */
  giveBack(): void {
    for (const variable of this.borrowed.splice(0)) variable.lent!--;
    this.scopes = this.scopes.map(() => new Map());
  }

  /** @param set handles an assignment; if absent, an assignment makes it an ordinary variable */
  compute(name: string, value: () => Variable, set?: (text: string) => void): void {
    this.computed.set(name, { value, set });
  }

  get(name: string): Variable | undefined {
    const variable = this.find(name);
    if (variable?.reference !== true || variable.text === undefined)
      return variable ?? this.computed.get(name)?.value();
    const target = this.resolved(name);
    return target === undefined ? undefined : this.get(target);
  }

  /** Looks up a variable without following a nameref. */
  itself(name: string): Variable | undefined {
    return this.find(name) ?? this.get(name);
  }

  /** Points a nameref at another variable. */
  refer(name: string, target: string): void {
    this.own(name, true).text = target;
  }

  /** The name that a `declare -n` reference points to. */
  target(name: string): string | undefined {
    const variable = this.find(name);
    return variable?.reference === true ? variable.text : undefined;
  }

  /** The scalar value, or an array's first element. */
  text(name: string): string | undefined {
    const variable = this.get(name);
    if (variable === undefined) return undefined;
    return variable.list?.[0] ?? variable.map?.get("0") ?? variable.text;
  }

  set(name: string, text: string, append = false): void {
    const set = this.find(name) === undefined ? this.computed.get(name)?.set : undefined;
    if (set !== undefined) return set(text);
    const variable = this.own(name);
    if (variable.list !== undefined)
      variable.list[0] = this.made(variable, text, append ? variable.list[0] : undefined);
    else if (variable.map !== undefined)
      variable.map.set("0", this.made(variable, text, append ? variable.map.get("0") : undefined));
    else variable.text = this.made(variable, text, append ? variable.text : undefined);
  }

  /** @param key an associative key or an array index; a negative index counts from the end */
  setElement(name: string, key: string | number, text: string, append = false): void {
    const variable = this.own(name);
    if (variable.map !== undefined) {
      variable.map.set(String(key), this.made(variable, text, append ? variable.map.get(String(key)) : undefined));
      return;
    }
    const list = listOf(variable);
    const at = Number(key) < 0 ? list.length + Number(key) : Number(key);
    if (at < 0) throw new ShellError(`${name}[${key}]: bad array subscript`);
    if (at > list.length) variable.gaps = true;
    list[at] = this.made(variable, text, append ? list[at] : undefined);
  }

  /** Assigns a whole array or, with `append`, adds elements to it. */
  setElements(
    name: string,
    elements: readonly (readonly [key: string | number | undefined, text: string])[],
    append: boolean,
  ): void {
    const variable = this.own(name);
    if (variable.map !== undefined) {
      if (!append) variable.map.clear();
      for (const [key, text] of elements) variable.map.set(String(key ?? text), this.made(variable, text, undefined));
      return;
    }
    const list = listOf(variable);
    if (!append) [list.length, variable.gaps] = [0, false];
    let next = list.length;
    for (const [key, text] of elements) {
      if (key !== undefined) next = Number(key) < 0 ? list.length + Number(key) : Number(key);
      if (next > list.length || next < 0) variable.gaps = true;
      list[next++] = this.made(variable, text, undefined);
    }
  }

  /** Adds attributes, creating the variable if necessary. With `local`, it is created in the function's scope. */
  declare(
    name: string,
    attributes: Attributes,
    options: { readonly local?: boolean; readonly kind?: "list" | "map" } = {},
  ): Variable {
    const scope = this.scopes.at(-1)!;
    if (options.local === true && this.find(name)?.readonly === true)
      throw new ShellError(`${name}: readonly variable`);
    if (options.local === true && this.scopes.length > 1 && !scope.has(name))
      scope.set(name, this.find(name)?.exported === true ? { exported: true } : {});
    // a read-only variable can still be exported, or declared read-only again
    const keepsValue = Object.entries(attributes).every(
      ([attribute, on]) => attribute === "exported" || (attribute === "readonly" && on),
    );
    const variable = this.own(name, attributes.reference !== undefined, keepsValue);
    if (options.kind === "list" && variable.map === undefined) listOf(variable);
    if (options.kind === "map" && variable.map === undefined) {
      if (variable.list !== undefined) throw new ShellError(`${name}: cannot convert indexed to associative array`);
      variable.map = new Map();
      delete variable.text;
    }
    Object.assign(variable, attributes);
    return variable;
  }

  /** @param asIs unset a nameref itself, not its target */
  unset(name: string, asIs = false): void {
    const target = asIs ? undefined : this.resolved(name);
    if (target !== undefined && target !== name) return this.unset(target, true);
    for (const scope of this.scopes.toReversed()) {
      const variable = scope.get(name);
      if (variable === undefined) continue;
      if (variable.readonly === true) throw new ShellError(`unset: ${name}: cannot unset: readonly variable`);
      // an unset local of the running function still shadows outer variables
      if (scope === this.scopes.at(-1) && scope !== this.scopes[0]) scope.set(name, {});
      else scope.delete(name);
      return;
    }
    this.computed.delete(name);
  }

  unsetElement(name: string, key: string | number): void {
    const variable = this.own(name);
    if (variable.map !== undefined) variable.map.delete(String(key));
    else if (variable.list !== undefined) {
      delete variable.list[Number(key) < 0 ? variable.list.length + Number(key) : Number(key)];
      variable.gaps = true;
      // the length is determined by the last remaining element
      while (variable.list.length > 0 && !(variable.list.length - 1 in variable.list)) variable.list.length--;
    } else if (Number(key) === 0) this.unset(name);
  }

  /** Opens a scope for a function, or for the assignments before a command. */
  push(scope: Scope = new Map()): void {
    this.scopes.push(scope);
  }
  pop(): void {
    this.scopes.pop();
  }
  get inFunction(): boolean {
    return this.scopes.length > 1;
  }

  names(): string[] {
    return [...new Set([...this.scopes.flatMap((scope) => [...scope.keys()]), ...this.computed.keys()])].sort();
  }

  /** The environment that programs inherit. */
  exported(): Record<string, string> {
    const env: Record<string, string> = {};
    for (const scope of this.scopes) {
      for (const [name, variable] of scope) {
        if (variable.text === undefined) continue;
        if (variable.exported === true) env[name] = variable.text;
        else delete env[name];
      }
    }
    return env;
  }

  /** Follows a chain of namerefs. @returns undefined if it is circular */
  private resolved(name: string): string | undefined {
    for (let depth = 0; depth < REFERENCES_MAX; depth++) {
      const target = this.target(name);
      if (target === undefined) return name;
      name = target;
    }
    return undefined;
  }

  private find(name: string): Variable | undefined {
    for (let at = this.scopes.length - 1; at >= 0; at--) {
      const variable = this.scopes[at]!.get(name);
      if (variable !== undefined) return variable;
    }
    return undefined;
  }

  /** Returns the variable, ready for modification. @param asIs use a nameref itself, not its target */
  private own(name: string, asIs = false, keepsValue = false): Variable {
    for (let at = this.scopes.length - 1; at >= 0; at--) {
      const scope = this.scopes[at]!;
      const variable = scope.get(name);
      if (variable === undefined) continue;
      if (!asIs && variable.reference === true && variable.text !== undefined) {
        const target = this.resolved(name);
        if (target === undefined) throw new ShellError(`warning: ${name}: circular name reference`, 1, "line");
        return this.own(target, false, keepsValue);
      }
      if (variable.readonly === true && !keepsValue) throw new ShellError(`${name}: readonly variable`, 1, "line");
      if ((variable.lent ?? 0) === 0) return variable;
      const copy: Variable = { ...variable, lent: 0 };
      if (variable.list !== undefined) copy.list = variable.list.slice();
      if (variable.map !== undefined) copy.map = new Map(variable.map);
      scope.set(name, copy);
      return copy;
    }
    const variable: Variable = {};
    this.scopes[0]!.set(name, variable);
    return variable;
  }

  private made(variable: Variable, text: string, before: string | undefined): string {
    if (variable.integer === true)
      return this.calculate(before === undefined ? text : `(${before || 0})+(${text || 0})`);
    const whole = (before ?? "") + text;
    if (variable.capital === true) return whole.slice(0, 1).toUpperCase() + whole.slice(1).toLowerCase();
    return variable.lower === true ? whole.toLowerCase() : variable.upper === true ? whole.toUpperCase() : whole;
  }
}

function listOf(variable: Variable): string[] {
  if (variable.list === undefined) {
    variable.list = variable.text === undefined ? [] : [variable.text];
    delete variable.text;
  }
  return variable.list;
}

/** The values of `${x[@]}`. */
export function elementsOf(variable: Variable | undefined): string[] {
  if (variable === undefined) return [];
  if (variable.map !== undefined) return [...variable.map.values()];
  // skip the holes of a sparse array
  if (variable.list !== undefined) return variable.list.filter(() => true);
  return variable.text === undefined ? [] : [variable.text];
}

/** The value of `${#x[@]}`, which loops read on every iteration. */
export function countOf(variable: Variable | undefined): number {
  return (
    variable?.map?.size ?? (variable?.gaps === true ? undefined : variable?.list?.length) ?? elementsOf(variable).length
  );
}

/** The values of `${!x[@]}`. */
export function keysOf(variable: Variable | undefined): string[] {
  if (variable === undefined) return [];
  if (variable.map !== undefined) return [...variable.map.keys()];
  if (variable.list !== undefined) return Object.keys(variable.list);
  return variable.text === undefined ? [] : ["0"];
}

function flagsOf(variable: Variable): string {
  const kind = variable.list !== undefined ? "a" : variable.map !== undefined ? "A" : "";
  return (
    kind +
    FLAGS.filter(([name]) => variable[name] === true)
      .map(([, flag]) => flag)
      .join("")
  );
}

/** A line of `declare -p`. */
export function declaration(name: string, variable: Variable): string {
  return withValue(`declare -${flagsOf(variable) || "-"} ${name}`, variable, declaredValue);
}

/** The output of `set` and `declare` without arguments. */
export function listing(variables: Variables): string {
  const lines = variables.names().map((name) => withValue(name, variables.itself(name) ?? {}, traceQuoted));
  return lines.flatMap((line) => (line.includes("=") ? [`${line}\n`] : [])).join("");
}

function withValue(start: string, variable: Variable, quoted: (text: string) => string): string {
  if (variable.list !== undefined) {
    const elements = Object.entries(variable.list).map(([at, text]) => `[${at}]=${declaredValue(text)}`);
    return `${start}=(${elements.join(" ")})`;
  }
  if (variable.map !== undefined) {
    const elements = [...variable.map].map(
      ([key, text]) => `[${/^\w+$/.test(key) ? key : declaredValue(key)}]=${declaredValue(text)} `,
    );
    return `${start}=(${elements.join("")})`;
  }
  return variable.text === undefined ? start : `${start}=${quoted(variable.text)}`;
}
