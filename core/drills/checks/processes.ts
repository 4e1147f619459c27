/** The running programs of a host, their flags, and whether they have read the current version of a file. */
import { posix } from "node:path";
import type { ProcessRow } from "../../userland/world.ts";
import type { Eyes } from "./eyes.ts";

export function processOf(eyes: Eyes, host: string, program: string): ProcessRow | undefined {
  return eyes.processes(host).find(({ command }) => posix.basename(command.split(" ")[0]!) === program);
}

/** The values of `--name=value` and `--name value`, in their order; "" where the flag has none. */
export function flagValues(command: string, name: string): string[] {
  return [...command.matchAll(new RegExp(` --${name}(?:=| (?!--)|(?= |$))(\\S*)`, "g"))].map(([, value]) => value!);
}

export function changedSince(eyes: Eyes, host: string, path: string, { startedAt }: ProcessRow): boolean {
  const file = eyes.resolvePath(host, path);
  const entry = eyes.folder(host, posix.dirname(file))?.find(({ name }) => name === posix.basename(file));
  // a file's time has fractions of a millisecond, and a process's has none
  return entry === undefined || Math.floor(entry.changedAt) > startedAt;
}
