/**
 * Decodes JSON as Go's `json.Unmarshal` does for a struct: field names are case-insensitive, unknown fields are
 * ignored, null counts as absent, and type errors use Go's messages.
 */
import { JsonSplitter } from "../../base/proto/exact-json.ts";
import { goQuote } from "./quote.ts";

/** JSON that Go rejects, with Go's error message. */
export class UnmarshalError extends Error {
  override readonly name = "UnmarshalError";
}

/** The innermost struct, and the field path to this value. */
interface Place {
  readonly struct: string;
  readonly path: readonly string[];
}

export interface GoType<T> {
  /** as Go prints it: `[]csr.Name` */
  readonly name: string;
  /** the zero value */
  readonly zero: T;
  /** @param value never null */
  read(value: unknown, place: Place): T;
}

export type ValueOf<G> = G extends GoType<infer T> ? T : never;

const kindOf = (value: unknown): string =>
  Array.isArray(value) ? "array" : typeof value === "boolean" ? "bool" : typeof value;

function wrong(kind: string, type: string, { struct, path }: Place): UnmarshalError {
  return new UnmarshalError(
    `json: cannot unmarshal ${kind} into Go ${path.length === 0 ? "value" : `struct field ${struct}.${path.join(".")}`} of type ${type}`,
  );
}

/** A type that accepts one kind of JSON value. */
function taking<From, T>(kind: string, name: string, zero: T, read: (value: From, place: Place) => T): GoType<T> {
  return {
    name,
    zero,
    read(value, place) {
      if (kindOf(value) !== kind) throw wrong(kindOf(value), name, place);
      return read(value as From, place);
    },
  };
}

const valueOf = <T>(type: GoType<T>, value: unknown, place: Place): T =>
  value === null ? type.zero : type.read(value, place);

export const string = taking("string", "string", "", (value: string) => value);
export const bool = taking("bool", "bool", false, (value: boolean) => value);
export const int = taking("number", "int", 0, (value: number, place) => {
  if (!Number.isInteger(value)) throw wrong(`number ${value}`, "int", place);
  return value;
});
export const any: GoType<unknown> = { name: "interface {}", zero: undefined, read: (value) => value };

const RFC_3339 = "2006-01-02T15:04:05Z07:00";

export const time: GoType<Date | undefined> = {
  name: "time.Time",
  zero: undefined,
  read(value) {
    if (typeof value !== "string") throw new UnmarshalError("Time.UnmarshalJSON: input is not a JSON string");
    const at = new Date(value);
    if (/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:\d\d)$/.test(value) && !Number.isNaN(at.getTime()))
      return at;
    // Go names the part that it could not parse; only the common case of a missing time is reproduced
    const part = /^\d{4}-\d\d-\d\d$/.test(value) ? ': cannot parse "" as "T"' : "";
    throw new UnmarshalError(`parsing time ${goQuote(value)} as "${RFC_3339}"${part}`);
  },
};

export const sliceOf = <T>(type: GoType<T>): GoType<readonly T[]> =>
  taking<unknown[], readonly T[]>("array", `[]${type.name}`, [], (values, place) =>
    values.map((value) => valueOf(type, value, place)),
  );

export const mapOf = <T>(type: GoType<T>): GoType<ReadonlyMap<string, T>> =>
  taking<object, ReadonlyMap<string, T>>(
    "object",
    `map[string]${type.name}`,
    new Map(),
    (values, place) => new Map(Object.entries(values).map(([key, value]) => [key, valueOf(type, value, place)])),
  );

export const pointerTo = <T>(type: GoType<T>): GoType<T | undefined> => ({
  ...type,
  name: `*${type.name}`,
  zero: undefined,
});

type Fields<F> = { readonly [Name in keyof F]: ValueOf<F[Name]> };

/** @param name qualified with its package @param fields by JSON name */
export function struct<F extends Record<string, GoType<unknown>>>(name: string, fields: F): GoType<Fields<F>> {
  const zero = Object.fromEntries(Object.entries(fields).map(([field, type]) => [field, type.zero])) as Fields<F>;
  return taking("object", name, zero, (values: object, { path }) => {
    const read: Record<string, unknown> = { ...zero };
    for (const [key, value] of Object.entries(values)) {
      const field = Object.keys(fields).find((one) => one.toLowerCase() === key.toLowerCase());
      if (field !== undefined)
        read[field] = valueOf(fields[field]!, value, { struct: name.split(".").at(-1)!, path: [...path, field] });
    }
    return read as Fields<F>;
  });
}

/** The syntax error of invalid JSON. */
function syntaxProblem(text: string): string {
  try {
    for (const value of new JsonSplitter(text.length).push(text)) {
      const [next] = text.trimStart().slice(value.length).trimStart();
      if (next !== undefined) return `invalid character '${next}' after top-level value`;
    }
  } catch (error) {
    return (error as Error).message;
  }
  return "unexpected end of JSON input";
}

/** @throws UnmarshalError */
export function unmarshal<T>(text: string, type: GoType<T>): T {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch {
    throw new UnmarshalError(syntaxProblem(text));
  }
  return valueOf(type, value, { struct: "", path: [] });
}
