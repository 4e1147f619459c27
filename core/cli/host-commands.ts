/** Limits `quorum-lab` on a lab's host to the commands that only use files. The others start programs or open ports. */
import { rootIn } from "../base/platform/confinement/server-process.ts";
import { UsageError } from "./syntax/usage-error.ts";
import type { Arguments } from "./arguments.ts";

const ON_HOSTS: ReadonlySet<string> = new Set([
  "help",
  "version",
  "diagnose",
  "salvage",
  "backup check",
  "backup get",
  "backup extract",
  "backup diff",
  "backup history",
  "backup undo",
]);

/** @throws UsageError */
export function requireAvailableHere(args: Arguments): void {
  const name = "input" in args ? args.input.command.name : args.command;
  if (rootIn(process.env) !== undefined && !ON_HOSTS.has(name))
    throw new UsageError(
      "a lab's host has only diagnose, salvage, and backup check, get, extract, diff, history and undo; run other commands outside the lab",
    );
}
