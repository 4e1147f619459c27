/**
 * JSON as Go's encoding/json writes it, with exact integers: member IDs are full uint64 values, which `JSON.parse`
 * would round. Integers are parsed as bigint and other numbers as number. Objects keep their property order; Go sorts
 * map keys, so the caller must sort a map before encoding it.
 */
import { JsonError, type JsonValue, parseJson } from "../../base/proto/exact-json.ts";

export type GoJson = null | boolean | string | number | bigint | readonly GoJson[] | GoJsonObject;
export interface GoJsonObject {
  readonly [key: string]: GoJson | undefined;
}

export class GoJsonError extends Error {
  override readonly name = "GoJsonError";
  readonly code = "go_json.syntax";
  constructor(
    reason: string,
    readonly offset: number,
  ) {
    super(`json: ${reason} at character ${offset}`);
  }
}

/** Undefined properties are left out; integers must be bigint or safe numbers. */
export function stringifyGoJson(value: GoJson): string {
  if (value === null) return "null";
  if (typeof value === "string") return quote(value);
  if (typeof value !== "object") return String(value);
  if (isArray(value)) return `[${value.map(stringifyGoJson).join(",")}]`;
  const parts: string[] = [];
  for (const [key, member] of Object.entries(value))
    if (member !== undefined) parts.push(`${quote(key)}:${stringifyGoJson(member)}`);
  return `{${parts.join(",")}}`;
}

/** @throws GoJsonError */
export function parseGoJson(text: string): GoJson {
  try {
    return goJsonOf(parseJson(text, DEPTH_MAX));
  } catch (error) {
    if (error instanceof JsonError) throw new GoJsonError(error.reason, error.at);
    throw error;
  }
}

/** Narrows to an object. */
export function isGoJsonObject(value: GoJson | undefined): value is GoJsonObject {
  return typeof value === "object" && value !== null && !isArray(value);
}

/** Looks up a property as Go does: by exact name, then case-insensitively. */
export function goJsonProperty(object: GoJsonObject, name: string): GoJson | undefined {
  if (Object.hasOwn(object, name)) return object[name];
  const folded = name.toLowerCase();
  const key = Object.keys(object).find((candidate) => candidate.toLowerCase() === folded);
  return key === undefined ? undefined : object[key];
}

function isArray(value: GoJson | undefined): value is readonly GoJson[] {
  return Array.isArray(value);
}

const escaped: Readonly<Record<string, string>> = {
  '"': '\\"',
  "\\": "\\\\",
  "\n": "\\n",
  "\r": "\\r",
  "\t": "\\t",
  "\b": "\\b",
  "\f": "\\f",
};

function quote(text: string): string {
  // Besides what JSON requires, Go escapes <, > and &, and the line separators U+2028 and U+2029.
  const body = wellFormed(text).replace(/["\\\u0000-\u001f<>&\u2028\u2029]/g, (char) => escaped[char] ?? unicode(char));
  return `"${body}"`;
}

/** Replaces lone surrogates with U+FFFD, as Go does with invalid UTF-8. */
function wellFormed(text: string): string {
  return text.replace(/\p{Surrogate}/gu, "\ufffd");
}

function unicode(char: string): string {
  return `\\u${char.charCodeAt(0).toString(16).padStart(4, "0")}`;
}

/** Go allows 10,000, which could overflow the stack here. etcd never writes more than ten levels. */
const DEPTH_MAX = 500;

function goJsonOf(json: JsonValue): GoJson {
  switch (json.type) {
    case "null":
      return null;
    case "boolean":
      return json.value;
    case "string":
      return wellFormed(json.value);
    case "number":
      return /[.eE]/.test(json.text) ? Number(json.text) : BigInt(json.text);
    case "array":
      return json.items.map(goJsonOf);
    case "object":
      // Avoid assignment: a property may be named __proto__.
      return Object.fromEntries(json.fields.map(({ name, value }) => [wellFormed(name), goJsonOf(value)]));
  }
}
