/** Validates and reads the arguments of a check in checks.yaml: strings, sizes, durations and other types. */
import type { ArgType, CheckKind } from "./kind.ts";

/** The arguments of one check, after validation by `problemsOfArgs`. */
export class Args {
  constructor(private readonly values: Readonly<Record<string, unknown>>) {}

  has(name: string): boolean {
    return this.values[name] !== undefined;
  }
  text(name: string): string {
    return String(this.values[name]);
  }
  number(name: string): number {
    return Number(this.values[name]);
  }
  flag(name: string): boolean {
    return this.values[name] === true;
  }
  /** The value `all` expands to the list passed as `all`. */
  words(name: string, all: readonly string[] = []): readonly string[] {
    const value = this.values[name];
    return value === "all" ? all : Array.isArray(value) ? value.map(String) : [String(value)];
  }
  pattern(name: string): RegExp {
    return new RegExp(this.text(name), "m");
  }
  bytes(name: string): number {
    return readBytes(this.text(name))!;
  }
  ms(name: string): number {
    return readDuration(this.text(name))!;
  }
}

/** Parses a size such as "20MB" or "4096" into bytes; undefined if it is invalid. */
export function readBytes(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)\s*(B|kB|KB|MB|GB|KiB|MiB|GiB)?$/.exec(text);
  if (match === null) return undefined;
  const scale = { B: 1, kB: 1e3, KB: 1e3, MB: 1e6, GB: 1e9, KiB: 1024, MiB: 1024 ** 2, GiB: 1024 ** 3 }[
    match[2] ?? "B"
  ]!;
  return Number(match[1]) * scale;
}

/** Parses a duration such as "500ms", "5s", "2m", "12h" or "30d" into ms; undefined if it is invalid. */
export function readDuration(text: string): number | undefined {
  const match = /^(\d+(?:\.\d+)?)(ms|s|m|h|d)$/.exec(text);
  if (match === null) return undefined;
  return Number(match[1]) * { ms: 1, s: 1000, m: 60_000, h: 3_600_000, d: 86_400_000 }[match[2]!]!;
}

/** Renames each argument that is given under a synonym, unless it is also given under its own name. */
export function resolveSynonyms({ synonyms = {} }: Pick<CheckKind, "synonyms">, value: unknown): unknown {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return value;
  return Object.fromEntries(
    Object.entries(value).map(([name, one]) => [
      Object.hasOwn(synonyms, name) && !(synonyms[name]! in value) ? synonyms[name]! : name,
      one,
    ]),
  );
}

/** Validates the arguments of a check, and returns one message per problem. @param hosts m1, m2, ... */
export function problemsOfArgs(
  { name: kind, takes: fields, synonyms = {} }: Pick<CheckKind, "name" | "takes" | "synonyms">,
  value: unknown,
  hosts: readonly string[],
): string[] {
  if (typeof value !== "object" || value === null || Array.isArray(value))
    return [`${kind} takes a map of ${Object.keys(fields).join(", ")}`];
  const problems: string[] = [];
  const given = value as Record<string, unknown>;
  for (const name of Object.keys(given))
    if (Object.hasOwn(synonyms, name))
      problems.push(`${kind}: ${name} and ${synonyms[name]!} are synonyms; use only one`);
    else if (!(name in fields))
      problems.push(`${kind} has no argument ${name}; it takes ${Object.keys(fields).join(", ")}`);
  for (const [name, field] of Object.entries(fields)) {
    const one = given[name];
    if (one === undefined) {
      if (field.endsWith("!")) problems.push(`${kind} requires the argument ${name}`);
    } else {
      const wrong = wrongValue(field.replace("!", "") as ArgType, one, hosts);
      if (wrong !== undefined) problems.push(`${kind}: ${name} ${wrong}`);
    }
  }
  return problems;
}

function wrongValue(type: ArgType, value: unknown, hosts: readonly string[]): string | undefined {
  const text = typeof value === "string" || typeof value === "number" ? String(value) : undefined;
  switch (type) {
    case "text":
      return text === undefined ? "must be a string" : undefined;
    case "number":
      return typeof value === "number" ? undefined : "must be a number";
    case "boolean":
      return typeof value === "boolean" ? undefined : "must be true or false";
    case "host":
      return text !== undefined && hosts.includes(text) ? undefined : `must be one of ${hosts.join(", ")}`;
    case "hosts":
      return value === "all" ||
        (Array.isArray(value) && value.length > 0 && value.every((one) => hosts.includes(String(one))))
        ? undefined
        : `must be all or a list of ${hosts.join(", ")}`;
    case "host-or-hosts":
      return wrongValue(Array.isArray(value) || value === "all" ? "hosts" : "host", value, hosts);
    case "words":
      return Array.isArray(value) && value.length > 0 ? undefined : "must be a list";
    case "pattern":
      return text === undefined ? "must be a regular expression" : wrongPattern(text);
    case "bytes":
      return text !== undefined && readBytes(text) !== undefined ? undefined : "must be a size such as 20MB";
    case "duration":
      return text !== undefined && readDuration(text) !== undefined
        ? undefined
        : "must be a duration such as 500ms, 5s, 2m or 30d";
    case "revision":
      return typeof value === "number" || (text !== undefined && /^(@[a-z][a-z0-9-]*|\d+)$/.test(text))
        ? undefined
        : "must be a revision or @MARK";
  }
}

function wrongPattern(text: string): string | undefined {
  try {
    new RegExp(text, "m");
    return undefined;
  } catch (error) {
    return `is not a valid regular expression: ${error instanceof Error ? error.message : String(error)}`;
  }
}
