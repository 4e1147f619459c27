/** Inspects the running processes of a host: their flags, and whether a file has changed since they started. */
import { posix } from "node:path";
import type { ProcessRow } from "../../userland/world.ts";
import type { ClusterInspector } from "./cluster-inspector.ts";

export { flagValues } from "../../hosts/flag-values.ts";

export function processOf(inspector: ClusterInspector, host: string, program: string): ProcessRow | undefined {
  return inspector.processes(host).find(({ command }) => posix.basename(command.split(" ")[0]!) === program);
}

/** A file's modification time in whole ms, like the times that it is compared with; undefined if it does not exist. */
export function changedAt(inspector: ClusterInspector, host: string, path: string): number | undefined {
  const file = inspector.resolvePath(host, path);
  const entry = inspector.directory(host, posix.dirname(file))?.find(({ name }) => name === posix.basename(file));
  return entry && Math.floor(entry.changedAt);
}

export function changedSince(
  inspector: ClusterInspector,
  host: string,
  path: string,
  { startedAt }: ProcessRow,
): boolean {
  return (changedAt(inspector, host, path) ?? Infinity) > startedAt;
}
