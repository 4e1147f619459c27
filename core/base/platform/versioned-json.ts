/** Parses the JSON files that Quorum Lab stores. docs/development/formats.md lists their versions. */
import * as v from "valibot";
import { laterFormat } from "../schema/later-format.ts";
import { type Infer, SchemaError, validate } from "../schema/validate.ts";
import { plainLine } from "../text/plain-line.ts";
import { InputError, parseInputJson } from "./input-text.ts";

export interface JsonFormat<S extends v.GenericSchema> {
  /** the version that this release writes, and the newest version that it reads */
  readonly version: number;
  /** accepts the files of all versions up to `version` */
  readonly schema: S;
}

/** A file of a later release. It is never overwritten, because that would lose what this release does not understand. */
export class LaterFormatError extends InputError {}

/** @throws LaterFormatError; otherwise InputError, such as "lab.json cannot be read: name: expected a string" */
export function parseVersionedJson<S extends v.GenericSchema>(
  text: string,
  file: string,
  { version, schema }: JsonFormat<S>,
): Infer<S> {
  try {
    const value = parseInputJson(text, file);
    const later = laterFormat((value as { readonly version?: unknown } | null)?.version, version);
    if (later !== "") throw new LaterFormatError(file, later);
    return validate(schema, value);
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof SchemaError)) throw error;
    // The message of a syntax error quotes the file, which may come from someone else.
    throw new InputError(file, `cannot be read: ${plainLine(error.message)}`);
  }
}

/**
 * The schema of an object that is read and written back, and must not lose its unknown fields. Its type has only the
 * declared fields, so that a misspelled name does not compile.
 */
export function keepingUnknownFields<const E extends v.ObjectEntries>(entries: E): v.ObjectSchema<E, undefined> {
  return v.looseObject(entries) as unknown as v.ObjectSchema<E, undefined>;
}
