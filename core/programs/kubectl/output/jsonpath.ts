/** JSONPath templates of kubectl (client-go util/jsonpath): `{range .items[*]}{.metadata.name}{"\n"}{end}`. */
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { KubectlError } from "../failures.ts";
import { isPlainObject, sorted } from "../objects/json.ts";
import { isNumeric } from "../../../kubernetes/schema/json-text.ts";

type Step =
  | { readonly kind: "field"; readonly name: string }
  | { readonly kind: "recursive" }
  | { readonly kind: "wildcard" }
  | {
      readonly kind: "slice";
      readonly from: number | undefined;
      readonly to: number | undefined;
      readonly step: number;
    }
  | { readonly kind: "index"; readonly at: number }
  | { readonly kind: "union"; readonly paths: readonly Path[] }
  | { readonly kind: "filter"; readonly left: Operand; readonly operator: string; readonly right: Operand | undefined };
type Path = readonly Step[];
type Operand = { readonly path: Path; readonly root: boolean } | { readonly value: unknown };
type Piece = { readonly text: string } | { readonly path: Path } | { readonly range: Path } | { readonly end: true };

function fail(message: string): KubectlError {
  return new KubectlError(message);
}

/** "x", ".x" and "{.x}" are the same (get.RelaxedJSONPathExpression). */
export function relaxed(expression: string): string {
  if (expression === "") return "";
  const match = /^(?:\{\.?([^{}]+)\}|\.?([^{}]+))$/.exec(expression);
  if (match === null)
    throw fail(
      `unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'`,
    );
  return `{.${match[1] ?? match[2]!}}`;
}

function unquoted(text: string): string {
  return text
    .slice(1, -1)
    .replace(/\\(["'\\nrt])/g, (_, char: string) => ({ n: "\n", r: "\r", t: "\t" })[char] ?? char);
}

/** The end of the quoted string that starts at `at`. */
function quoteEnd(text: string, at: number): number {
  for (let index = at + 1; index < text.length; index++) {
    if (text[index] === "\\") index++;
    else if (text[index] === text[at]) return index;
  }
  throw fail("error parsing jsonpath, unterminated quoted string");
}

function closing(text: string, at: number, open: string, close: string): number {
  let depth = 0;
  for (let index = at; index < text.length; index++) {
    const char = text[index]!;
    if (char === '"' || char === "'") index = quoteEnd(text, index);
    else if (char === open) depth++;
    else if (char === close && --depth === 0) return index;
  }
  throw fail(
    `error parsing jsonpath ${text}, ${open === "[" ? "unterminated array" : open === "(" ? "unterminated filter" : "unclosed action"}`,
  );
}

function operand(text: string): Operand {
  const plain = text.trim();
  if (/^(["']).*\1$/s.test(plain)) return { value: unquoted(plain) };
  if (plain.startsWith("@") || plain.startsWith("$"))
    return { path: readPath(plain.slice(1)), root: plain.startsWith("$") };
  if (/^[-+]?\d+(\.\d+)?$/.test(plain)) return { value: Number(plain) };
  if (plain === "true" || plain === "false") return { value: plain === "true" };
  return { path: readPath(plain), root: false };
}

function filterStep(text: string): Step {
  const outside = [...text.matchAll(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|(==|!=|<=|>=|<|>)/g)].find(
    (match) => match[1] !== undefined,
  );
  if (outside === undefined) return { kind: "filter", left: operand(text), operator: "exists", right: undefined };
  return {
    kind: "filter",
    left: operand(text.slice(0, outside.index)),
    operator: outside[1]!,
    right: operand(text.slice(outside.index + outside[1]!.length)),
  };
}

function bracketStep(inner: string): Step {
  const text = inner.trim();
  if (text === "*") return { kind: "wildcard" };
  if (text.startsWith("?(")) return filterStep(text.slice(2, closing(text, 1, "(", ")")));
  if (/^-?\d+$/.test(text)) return { kind: "index", at: Number(text) };
  const slice = /^(-?\d*):(-?\d*)(?::(-?\d*))?$/.exec(text);
  if (slice !== null) {
    const number = (part: string | undefined): number | undefined =>
      part === undefined || part === "" ? undefined : Number(part);
    return { kind: "slice", from: number(slice[1]), to: number(slice[2]), step: number(slice[3]) ?? 1 };
  }
  const parts = [...text.matchAll(/"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^,]+/g)]
    .map(([part]) => part.trim())
    .filter((part) => part !== "");
  const paths = parts.map((part): Path => {
    if (/^["']/.test(part)) return [{ kind: "field", name: unquoted(part) }];
    return /^-?\d+$/.test(part) ? [{ kind: "index", at: Number(part) }] : readPath(part);
  });
  if (paths.length === 0) throw fail("error parsing jsonpath, invalid array index");
  return paths.length === 1 && paths[0]!.length === 1 ? paths[0]![0]! : { kind: "union", paths };
}

function readPath(text: string): Path {
  const steps: Step[] = [];
  let at = text.startsWith("$") || text.startsWith("@") ? 1 : 0;
  while (at < text.length) {
    const char = text[at]!;
    if (char === "[") {
      const end = closing(text, at, "[", "]");
      steps.push(bracketStep(text.slice(at + 1, end)));
      at = end + 1;
    } else if (text.startsWith("..", at)) {
      steps.push({ kind: "recursive" });
      at += 1;
    } else if (char === "." || at === 0 || text[at - 1] === ".") {
      if (char === ".") at++;
      const match = /^(?:\\.|[^.[\]\s])+/.exec(text.slice(at));
      if (match === null) continue;
      const name = match[0].replace(/\\(.)/g, "$1");
      steps.push(name === "*" ? { kind: "wildcard" } : { kind: "field", name });
      at += match[0].length;
    } else if (/\s/.test(char)) at++;
    else throw fail(`error parsing jsonpath ${text}, unrecognized character in action: ${char}`);
  }
  return steps;
}

function readTemplate(template: string): Piece[] {
  const pieces: Piece[] = [];
  let at = 0;
  while (at < template.length) {
    const open = template.indexOf("{", at);
    if (open < 0) {
      pieces.push({ text: template.slice(at) });
      break;
    }
    if (open > at) pieces.push({ text: template.slice(at, open) });
    const end = closing(template, open, "{", "}");
    const inner = template.slice(open + 1, end).trim();
    at = end + 1;
    if (inner === "end") pieces.push({ end: true });
    else if (/^range\s/.test(inner)) pieces.push({ range: readPath(inner.slice(5).trim()) });
    else if (/^["']/.test(inner)) pieces.push({ text: unquoted(inner) });
    else pieces.push({ path: readPath(inner) });
  }
  return pieces;
}

function children(value: unknown): unknown[] {
  if (Array.isArray(value)) return value as unknown[];
  return isPlainObject(value) ? Object.values(sorted(value) as object) : [];
}

function descendants(value: unknown): unknown[] {
  return [value, ...children(value).flatMap(descendants)];
}

function compare(left: unknown, operator: string, right: unknown): boolean {
  switch (operator) {
    case "==":
      return left === right;
    case "!=":
      return left !== right;
    default: {
      if (isNumeric(left) ? !isNumeric(right) : typeof left !== "string" || typeof right !== "string") return false;
      const [a, b] = [left, right] as [number | string, number | string];
      return operator === "<" ? a < b : operator === ">" ? a > b : operator === "<=" ? a <= b : a >= b;
    }
  }
}

function sliced(list: readonly unknown[], step: Step & { kind: "slice" }): unknown[] {
  const place = (index: number): number => Math.min(Math.max(index < 0 ? list.length + index : index, 0), list.length);
  const part = list.slice(place(step.from ?? 0), place(step.to ?? list.length));
  return step.step === 1 ? part : part.filter((_, index) => index % step.step === 0);
}

function apply(values: readonly unknown[], step: Step, root: unknown): unknown[] {
  switch (step.kind) {
    case "field":
      return values.flatMap((value) =>
        isPlainObject(value) && Object.hasOwn(value, step.name) ? [value[step.name]] : [],
      );
    case "wildcard":
      return values.flatMap(children);
    case "recursive":
      return values.flatMap(descendants);
    case "index":
      return values.flatMap((value) => {
        if (!Array.isArray(value)) {
          if (value === undefined || value === null) return [];
          throw fail("is not array or slice");
        }
        const at = step.at < 0 ? value.length + step.at : step.at;
        if (at < 0 || at >= value.length)
          throw fail(`array index out of bounds: index ${step.at}, length ${value.length}`);
        return [value[at] as unknown];
      });
    case "slice":
      return values.flatMap((value) => (Array.isArray(value) ? sliced(value as unknown[], step) : []));
    case "union":
      return values.flatMap((value) => step.paths.flatMap((path) => walk([value], path, root)));
    case "filter": {
      const of = (one: Operand, value: unknown): unknown[] =>
        "value" in one ? [one.value] : walk([one.root ? root : value], one.path, root);
      return values.flatMap(children).filter((value) => {
        const left = of(step.left, value);
        if (step.right === undefined) return left.length > 0;
        const right = of(step.right, value);
        return left.length > 0 && right.length > 0 && compare(left[0], step.operator, right[0]);
      });
    }
  }
}

/** @param missing called for a field that no value has */
function walk(values: readonly unknown[], path: Path, root: unknown, missing?: (name: string) => void): unknown[] {
  let found = [...values];
  for (const step of path) {
    const before = found.length;
    found = apply(found, step, root);
    if (step.kind === "field" && before > 0 && found.length === 0) missing?.(step.name);
  }
  return found;
}

/** As text/template prints a value. */
function shown(value: unknown): string {
  if (value === null || value === undefined) return "<nil>";
  if (typeof value === "object") return goJson(sorted(value));
  return String(value as string | number | boolean);
}

/** A parsed template. */
export class JsonPath {
  private readonly pieces: readonly Piece[];

  /** @throws KubectlError */
  constructor(
    readonly template: string,
    private readonly allowsMissing = true,
  ) {
    this.pieces = readTemplate(template);
  }

  text(root: unknown): string {
    return this.run(root, root, 0, this.pieces.length).text;
  }

  /** The results of the template's only path. */
  find(root: unknown): unknown[] {
    const piece = this.pieces.find((one) => "path" in one);
    return piece === undefined || !("path" in piece) ? [] : walk([root], piece.path, root);
  }

  /** One list with a result for each piece, as `-o jsonpath-as-json` prints. */
  results(root: unknown): unknown[] {
    return this.pieces.flatMap((piece) => ("path" in piece ? walk([root], piece.path, root) : []));
  }

  private run(current: unknown, root: unknown, from: number, to: number): { text: string } {
    let text = "";
    for (let index = from; index < to; index++) {
      const piece = this.pieces[index]!;
      if ("text" in piece) text += piece.text;
      else if ("path" in piece) text += walk([current], piece.path, root, this.missing).map(shown).join(" ");
      else if ("range" in piece) {
        const end = this.endOf(index);
        for (const value of walk([current], piece.range, root, this.missing))
          text += this.run(value, root, index + 1, end).text;
        index = end;
      } else throw fail("not in range, nothing to end");
    }
    return { text };
  }

  private readonly missing = (name: string): void => {
    if (!this.allowsMissing)
      throw new KubectlError(
        `error executing jsonpath ${JSON.stringify(this.template)}: Error executing template: ${name} is not found.`,
      );
  };

  private endOf(range: number): number {
    let depth = 0;
    for (let index = range; index < this.pieces.length; index++) {
      const piece = this.pieces[index]!;
      if ("range" in piece) depth++;
      if ("end" in piece && --depth === 0) return index;
    }
    return this.pieces.length;
  }
}
