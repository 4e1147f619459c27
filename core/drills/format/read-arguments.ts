/** Validates the arguments of a check with the schema of its kind, and words the problems for an author. */
import * as v from "valibot";
import { referencesTo, type Scope } from "../checks/fields.ts";
import type { KindEntry } from "../checks/kind.ts";

/**
 * @param report gets every problem, with the name of its argument if it has one
 * @returns undefined if there is a problem
 */
export function readArguments<Args>(
  { name: kind, args }: KindEntry<Args>,
  given: unknown,
  scope: Scope,
  report: (message: string, argument?: string) => void,
): Args | undefined {
  const schema = args(referencesTo(scope));
  const declared = Object.keys(schema.entries);
  if (typeof given !== "object" || given === null || Array.isArray(given))
    return void report(`${kind} takes a map of ${declared.join(", ")}`);
  const unknown = Object.keys(given).filter((name) => !declared.includes(name));
  for (const name of unknown) report(`${kind} has no argument ${name}; it takes ${declared.join(", ")}`, name);
  const result = v.safeParse(schema, given, { abortPipeEarly: true, message: ({ expected }) => `must be ${expected}` });
  for (const { path, message } of result.issues ?? []) {
    const name = String(path?.[0].key);
    report(name in given ? `${kind}: ${name} ${message}` : `${kind} requires the argument ${name}`, name);
  }
  return result.success && unknown.length === 0 ? result.output : undefined;
}
