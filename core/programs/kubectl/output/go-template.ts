/**
 * `-o go-template`: the subset of Go's text/template commonly used with kubectl: fields, range, if, with, variables,
 * pipelines and functions.
 */
import { KubectlError } from "../failures.ts";
import { isPlainObject, sorted } from "../objects/json.ts";
import { goValue } from "./custom-columns.ts";

type Node =
  | { readonly kind: "text"; readonly text: string }
  | { readonly kind: "action"; readonly words: readonly string[] }
  | {
      readonly kind: "block";
      readonly of: "if" | "range" | "with";
      readonly words: readonly string[];
      readonly body: readonly Node[];
      readonly otherwise: readonly Node[];
    };

function fail(message: string): KubectlError {
  return new KubectlError(`error parsing template: ${message}`);
}

/** The tokens of an action: literals, parentheses, pipes and fields. */
function wordsOf(action: string): string[] {
  const words = action.match(/"(?:\\.|[^"\\])*"|`[^`]*`|'(?:\\.|[^'\\])*'|:=|[()|,=]|[^\s()|,="`]+/g) ?? [];
  return [...words];
}

class Parser {
  private at = 0;
  private readonly tokens: readonly ({ readonly text: string } | { readonly action: string })[];

  constructor(source: string) {
    const tokens: ({ text: string } | { action: string })[] = [];
    let trimNext = false;
    for (let from = 0; from < source.length;) {
      const open = source.indexOf("{{", from);
      const close = open < 0 ? -1 : source.indexOf("}}", open);
      if (open >= 0 && close < 0) throw fail("unclosed action");
      let text = open < 0 ? source.slice(from) : source.slice(from, open);
      if (trimNext) text = text.trimStart();
      let action = open < 0 ? "" : source.slice(open + 2, close);
      if (/^-\s/.test(action)) {
        text = text.trimEnd();
        action = action.slice(1);
      }
      trimNext = /\s-$/.test(action);
      if (trimNext) action = action.slice(0, -1);
      if (text !== "") tokens.push({ text });
      if (open < 0) break;
      if (!action.trim().startsWith("/*")) tokens.push({ action: action.trim() });
      from = close + 2;
    }
    this.tokens = tokens;
  }

  list(top: boolean): { nodes: Node[]; ended: string } {
    const nodes: Node[] = [];
    for (let token = this.tokens[this.at++]; token !== undefined; token = this.tokens[this.at++]) {
      if ("text" in token) {
        nodes.push({ kind: "text", text: token.text });
        continue;
      }
      const [word, ...words] = wordsOf(token.action);
      if (word === "end" || word === "else") {
        if (top) throw fail(`unexpected {{${word}}}`);
        return { nodes, ended: token.action };
      }
      if (word === "if" || word === "range" || word === "with") nodes.push(this.block(word, words));
      else nodes.push({ kind: "action", words: wordsOf(token.action) });
    }
    if (!top) throw fail("unexpected EOF");
    return { nodes, ended: "" };
  }

  private block(of: "if" | "range" | "with", words: readonly string[]): Node {
    const body = this.list(false);
    if (!body.ended.startsWith("else")) return { kind: "block", of, words, body: body.nodes, otherwise: [] };
    const [, next, ...rest] = wordsOf(body.ended);
    const otherwise = next === "if" || next === "with" ? [this.block(next, rest)] : this.list(false).nodes;
    return { kind: "block", of, words, body: body.nodes, otherwise };
  }
}

function truth(value: unknown): boolean {
  if (Array.isArray(value)) return value.length > 0;
  if (isPlainObject(value)) return Object.keys(value).length > 0;
  return value !== undefined && value !== null && value !== false && value !== 0 && value !== "";
}

function size(value: unknown): number {
  return Array.isArray(value)
    ? value.length
    : isPlainObject(value)
      ? Object.keys(value).length
      : typeof value === "string"
        ? Buffer.byteLength(value)
        : 0;
}

const less = (a: unknown, b: unknown): boolean => (a as number) < (b as number);

function printed(values: readonly unknown[]): string {
  return values.map(shown).join(" ");
}

function shown(value: unknown): string {
  return value === undefined ? "<no value>" : goValue(value);
}

function formatted(format: string, values: readonly unknown[]): string {
  let at = 0;
  return format.replace(/%(-?\d*)([vsdq%])/g, (_, width: string, verb: string) => {
    if (verb === "%") return "%";
    const value = values[at++];
    const text = verb === "q" ? JSON.stringify(shown(value)) : shown(value);
    return width.startsWith("-") ? text.padEnd(-Number(width)) : text.padStart(Number(width || 0));
  });
}

const FUNCTIONS: Readonly<Record<string, (...values: readonly unknown[]) => unknown>> = {
  eq: (first, ...others) => others.includes(first),
  ne: (a, b) => a !== b,
  lt: less,
  gt: (a, b) => less(b, a),
  le: (a, b) => !less(b, a),
  ge: (a, b) => !less(a, b),
  not: (value) => !truth(value),
  and: (...values) => values.find((value) => !truth(value)) ?? values.at(-1),
  or: (...values) => values.find(truth) ?? values.at(-1),
  len: size,
  index: (value, ...keys) =>
    keys.reduce(
      (here: unknown, key) =>
        Array.isArray(here) ? (here as unknown[])[Number(key)] : isPlainObject(here) ? here[String(key)] : undefined,
      value,
    ),
  print: (...values) => values.map(shown).join(""),
  println: (...values) => `${printed(values)}\n`,
  printf: (format, ...values) => formatted(String(format), values),
  base64decode: (value) => Buffer.from(String(value), "base64").toString("utf8"),
  exists: (value, ...keys) =>
    keys.reduce((here: unknown, key) => (isPlainObject(here) ? here[String(key)] : undefined), value) !== undefined,
};

class Scope {
  private readonly variables: Map<string, unknown>;
  constructor(
    readonly dot: unknown,
    readonly root: unknown,
    outer?: Scope,
  ) {
    this.variables = new Map(outer?.variables);
  }
  inner(dot: unknown): Scope {
    return new Scope(dot, this.root, this);
  }
  get(name: string): unknown {
    return name === "$" ? this.root : this.variables.get(name);
  }
  set(name: string, value: unknown): void {
    this.variables.set(name, value);
  }
}

function fieldOf(value: unknown, path: string): unknown {
  return path
    .split(".")
    .filter((step) => step !== "")
    .reduce((here, step) => (isPlainObject(here) ? here[step] : undefined), value);
}

function operand(word: string, scope: Scope): unknown {
  if (/^["`]/.test(word)) return word.startsWith("`") ? word.slice(1, -1) : (JSON.parse(word) as string);
  if (/^-?\d+(\.\d+)?$/.test(word)) return Number(word);
  if (word === "true" || word === "false") return word === "true";
  if (word === "nil") return null;
  if (word.startsWith(".")) return fieldOf(scope.dot, word);
  if (word.startsWith("$")) {
    const [name = "$", ...steps] = word.split(".");
    return fieldOf(scope.get(name), steps.join("."));
  }
  throw fail(`function ${JSON.stringify(word)} not defined`);
}

/** A pipeline from `from` to a closing parenthesis or the end. */
function evaluate(words: readonly string[], scope: Scope): unknown {
  let at = 0;
  const pipeline = (): unknown => {
    let value: unknown;
    let piped = false;
    for (;;) {
      const parts: unknown[] = [];
      let call: string | undefined;
      let first = true;
      while (at < words.length && words[at] !== "|" && words[at] !== ")") {
        const word = words[at++]!;
        if (word === "(") {
          parts.push(pipeline());
          at++;
        } else if (first && Object.hasOwn(FUNCTIONS, word)) call = word;
        else parts.push(operand(word, scope));
        first = false;
      }
      if (piped) parts.push(value);
      value = call === undefined ? parts[0] : FUNCTIONS[call]!(...parts);
      if (words[at] !== "|") return value;
      at++;
      piped = true;
    }
  };
  return pipeline();
}

function run(nodes: readonly Node[], scope: Scope): string {
  return nodes
    .map((node) =>
      node.kind === "text" ? node.text : node.kind === "action" ? action(node.words, scope) : block(node, scope),
    )
    .join("");
}

function action(words: readonly string[], scope: Scope): string {
  if (words[0]?.startsWith("$") === true && (words[1] === ":=" || words[1] === "=")) {
    scope.set(words[0], evaluate(words.slice(2), scope));
    return "";
  }
  return shown(evaluate(words, scope));
}

function block(node: Node & { kind: "block" }, scope: Scope): string {
  const declared = node.words.indexOf(":=");
  const names = declared < 0 ? [] : node.words.slice(0, declared).filter((word) => word !== ",");
  const value = evaluate(node.words.slice(declared + 1), scope);
  const bind = (inner: Scope, values: readonly unknown[]): Scope => {
    names.forEach((name, index) => inner.set(name, values[values.length - names.length + index]));
    return inner;
  };
  if (node.of === "range") {
    const pairs: [unknown, unknown][] = Array.isArray(value)
      ? [...(value as unknown[]).entries()]
      : isPlainObject(value)
        ? Object.entries(sorted(value) as object)
        : [];
    if (pairs.length > 0) return pairs.map(([key, one]) => run(node.body, bind(scope.inner(one), [key, one]))).join("");
    return run(node.otherwise, scope);
  }
  if (!truth(value)) return run(node.otherwise, scope.inner(scope.dot));
  return run(node.body, bind(scope.inner(node.of === "with" ? value : scope.dot), [value]));
}

/** A parsed template. */
export class GoTemplate {
  private readonly nodes: readonly Node[];

  /** @throws KubectlError */
  constructor(source: string) {
    this.nodes = new Parser(source).list(true).nodes;
  }

  text(root: unknown): string {
    return run(this.nodes, new Scope(root, root));
  }
}
