/** Validates data with a valibot schema, and words the first problem with the name of its field. */
import * as v from "valibot";

type Immutable<T> = T extends object ? { readonly [K in keyof T]: Immutable<T[K]> } : T;

/** The type of the data that a schema returns, read-only at every depth. */
export type Infer<S extends v.GenericSchema> = Immutable<v.InferOutput<S>>;

/** The message names the field and what was expected. It never quotes the value, which may be a secret. */
export class SchemaError extends Error {
  override readonly name = "SchemaError";
}

const TYPE_NAMES: Readonly<Record<string, string>> = {
  string: "a string",
  number: "a number",
  boolean: "true or false",
  array: "a list",
  object: "an object",
  loose_object: "an object",
  record: "an object",
};

/** Returns what was expected, for a schema that has no message of its own. */
function expectationOf({ type, expected }: v.GenericIssue): string {
  if (type === "picklist" || type === "variant") {
    const options = (expected ?? "").replaceAll(/^\(|\)$|"/g, "").split(" | ");
    return `one of ${options.join(", ")}`;
  }
  return TYPE_NAMES[type] ?? expected ?? "another value";
}

function problemOf({ path, message }: v.GenericIssue, root: string): string {
  const steps = (path ?? []).map(({ key }) => (typeof key === "number" ? `[${key}]` : `.${String(key)}`));
  const field = (root + steps.join("")).replace(/^\./, "");
  const last = path?.at(-1);
  if (last?.type === "object" && last.value === undefined) return `${field}: missing`;
  return field === "" ? `expected ${message}` : `${field}: expected ${message}`;
}

/**
 * Returns a copy of the value that has only the declared fields, with their defaults. A message in the schema must
 * complete the word "expected".
 * @param root the name of the whole value in a message
 * @throws SchemaError, such as "members[0].host: expected a string"
 */
export function validate<S extends v.GenericSchema>(schema: S, value: unknown, root = ""): Infer<S> {
  const result = v.safeParse(schema, value, { abortEarly: true, message: expectationOf });
  if (!result.success) throw new SchemaError(problemOf(result.issues[0], root));
  return result.output as Infer<S>;
}
