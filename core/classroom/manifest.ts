/** class.json, which describes a class. It is the first entry of a class file, and is kept with the unpacked class. */
import { plainLine } from "../base/text/plain-line.ts";
import { MATERIAL_NAME } from "../contract/classroom/state.ts";
import { laterFormat } from "../base/schema/later-format.ts";

export const MANIFEST = "class.json";
/** The file that makes a directory the source of a class. */
export const SETTINGS = "class.yaml";
export const FORMAT = "quorum-lab-class";
export const VERSION = 1;
export const TITLE_CHARS_MAX = 100;
export const DESCRIPTION_CHARS_MAX = 2000;
/** The latest time that a Date can hold. */
const TIME_MAX = 8.64e15;

export interface Manifest {
  readonly format: typeof FORMAT;
  readonly version: typeof VERSION;
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** an exam code, or "" */
  readonly exam: string;
  /** wall ms; decides which of two files of a class is newer */
  readonly packedAt: number;
  /** version of the program that packed it */
  readonly program: string;
}

/** A problem that the user can solve. */
export class ClassError extends Error {
  override readonly name = "ClassError";
}

/** @throws ClassError */
export function parseManifest(text: string): Manifest {
  let value: Partial<Record<keyof Manifest, unknown>> | null;
  try {
    value = JSON.parse(text) as typeof value;
  } catch (error) {
    throw new ClassError(`${MANIFEST} is not valid JSON`, { cause: error });
  }
  if (value?.format !== FORMAT) throw new ClassError("not a class file");
  const later = laterFormat(value.version, VERSION);
  if (later !== "") throw new ClassError(`this class ${later}`);
  const invalid = (field: keyof Manifest): never => {
    throw new ClassError(`${MANIFEST} has an invalid ${field}`);
  };
  const textOf = (field: keyof Manifest, charsMax: number): string => {
    const given = value[field];
    return typeof given === "string" && given.length <= charsMax ? given : invalid(field);
  };
  const { version, name, packedAt } = value;
  return {
    format: FORMAT,
    version: version === VERSION ? version : invalid("version"),
    name: typeof name === "string" && MATERIAL_NAME.test(name) ? name : invalid("name"),
    title: plainLine(textOf("title", TITLE_CHARS_MAX)).trim() || invalid("title"),
    description: textOf("description", DESCRIPTION_CHARS_MAX).split("\n").map(plainLine).join("\n"),
    exam: plainLine(textOf("exam", 100)),
    packedAt: typeof packedAt === "number" && packedAt >= 0 && packedAt <= TIME_MAX ? packedAt : invalid("packedAt"),
    program: plainLine(textOf("program", 100)),
  };
}
