/** Reads the fields of a YAML map in a lesson, and reports each invalid one with its line. */
import { isMap, isNode, isScalar, LineCounter, parseDocument } from "yaml";
import { yamlLimitProblem } from "../../base/platform/yaml-limits.ts";
import { valueOf } from "../../drills/format/read-checks.ts";
import type { Report } from "./lesson.ts";
import { mapStrings, replaceVariables } from "./variables.ts";

/** Private-use characters replace a variable's braces while YAML is parsed, so that {{leader}} needs no quotes. */
const [OPEN, CLOSE] = ["\uE000", "\uE001"];

type Path = readonly string[];

export function isRecord(value: unknown): value is Readonly<Record<string, unknown>> {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

export function isText(value: unknown): value is string | number {
  return typeof value === "string" || typeof value === "number";
}

function hideVariables(text: string): string {
  // The second pattern is the outer variable of {{{{name}}.peer}}.
  return replaceVariables(text, (name) => OPEN + name + CLOSE).replace(
    /\{\{(\uE000[\w.\-\uE001]+)\}\}/g,
    `${OPEN}$1${CLOSE}`,
  );
}

export class Fields {
  private constructor(
    private readonly values: Readonly<Record<string, unknown>>,
    private readonly lineOf: (path: Path) => number,
    private readonly report: Report,
  ) {}

  /** @param line the line before the YAML text @returns undefined after reporting that it is not a valid map */
  static parse(text: string, line: number, report: Report): Fields | undefined {
    const yaml = hideVariables(text);
    const excess = yamlLimitProblem(yaml);
    if (excess !== "") return void report(line, `this block ${excess}`);
    const counter = new LineCounter();
    const document = parseDocument(yaml, { lineCounter: counter });
    const lineAt = (offset: number): number => line + counter.linePos(offset).line;
    const [error] = document.errors;
    if (error !== undefined) {
      const cause = error.message.split("\n")[0]!.replace(/ at line \d+, column \d+:$/, "");
      const advice = error.code === "BLOCK_AS_IMPLICIT_KEY" ? "; put a text that contains a colon in quotes" : "";
      return void report(lineAt(error.pos[0]), cause + advice);
    }
    const value = document.contents === null ? {} : valueOf(document, (_, message) => report(line, message));
    if (value === undefined) return undefined;
    if (!isRecord(value)) return void report(line, "expected lines of the form name: value");
    const lineOf = (path: Path): number => {
      if (path.length === 0) return line;
      const parent = document.getIn(path.slice(0, -1), true);
      const node = isMap(parent)
        ? parent.items.find(({ key }) => isScalar(key) && key.value === path.at(-1))?.key
        : document.getIn(path, true);
      return isNode(node) && node.range ? lineAt(node.range[0]) : lineOf(path.slice(0, -1));
    };
    const restored = mapStrings(value, (one) => one.replaceAll(OPEN, "{{").replaceAll(CLOSE, "}}"));
    return new Fields(restored, lineOf, report);
  }

  get names(): string[] {
    return Object.keys(this.values);
  }

  has(name: string): boolean {
    return this.values[name] !== undefined;
  }

  value(name: string): unknown {
    return this.values[name];
  }

  fail(name: string, message: string): void {
    this.report(this.lineOf([name]), message);
  }

  only(allowed: readonly string[]): void {
    for (const name of this.names)
      if (!allowed.includes(name)) this.fail(name, `unknown field ${name}; the fields are ${allowed.join(", ")}`);
  }

  /** "" if it is absent */
  text(name: string): string {
    const value = this.values[name] ?? "";
    if (isText(value)) return String(value).trim();
    this.fail(name, `${name} must be a text`);
    return "";
  }

  /** One text, or a list of them. */
  texts(name: string): string[] {
    const values: unknown[] = [this.values[name] ?? []].flat();
    if (values.every(isText)) return values.map(String);
    this.fail(name, `${name} must be a text or a list of texts`);
    return [];
  }

  integer(name: string, initial: number, from: number, to: number): number {
    const value = this.values[name] ?? initial;
    if (typeof value === "number" && Number.isInteger(value) && value >= from && value <= to) return value;
    this.fail(name, `${name} must be an integer from ${from} to ${to}`);
    return initial;
  }

  flag(name: string): boolean {
    if (this.has(name) && typeof this.values[name] !== "boolean") this.fail(name, `${name} must be true or false`);
    return this.values[name] === true;
  }

  oneOf<T extends string>(name: string, allowed: readonly T[]): T | undefined {
    // Without quotes, YAML reads a version as a number.
    const found = allowed.find((one) => one === this.values[name] || Number(one) === this.values[name]);
    if (found === undefined && this.has(name)) this.fail(name, `${name} must be one of ${allowed.join(", ")}`);
    return found;
  }

  /** A nested map, which is empty if it is absent. */
  map(name: string): Fields {
    return this.nested(this.values[name] ?? {}, [name]);
  }

  /** One nested map, or a list of them. */
  maps(name: string): Fields[] {
    const value = this.values[name];
    return Array.isArray(value) ? value.map((one, at) => this.nested(one, [name, String(at)])) : [this.map(name)];
  }

  private nested(value: unknown, path: Path): Fields {
    if (!isRecord(value)) this.report(this.lineOf(path), `${path[0]!} must be a map, such as {name: value}`);
    return new Fields(isRecord(value) ? value : {}, (rest) => this.lineOf([...path, ...rest]), this.report);
  }
}
