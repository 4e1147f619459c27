/** Names, limits and shares, as findings and reports print them. */
import { quote } from "../../base/text/shell-quote.ts";
import type { BackupObjectName } from "../../contract/backups/report.ts";
import { GIB, MIB } from "./thresholds.ts";

/** As kubectl takes it: "deployments.apps/web". */
export function nameOf({ resource, name }: Pick<BackupObjectName, "resource" | "name">): string {
  return resource === "" ? name : `${resource}/${name}`;
}

/** "secrets shop/db-password" */
export function objectText({ resource, namespace, name }: BackupObjectName): string {
  return [resource, namespace === "" ? name : `${namespace}/${name}`].join(" ").trimStart();
}

/** One argument of a command in a fix. Names come from the backup, and must not run as code when they are pasted. */
export function argument(text: string): string {
  // A backup on standard input has no path to name.
  if (text === "-") return "FILE";
  return quote(text.startsWith("-") ? `./${text}` : text);
}

/** In the binary units in which etcd's limits are published: "1.5 MiB", "2 GiB". */
export function limitText(bytes: number): string {
  const [unit, name] = bytes >= GIB ? [GIB, "GiB"] : [MIB, "MiB"];
  return `${Number((bytes / unit).toFixed(2))} ${name}`;
}

export function percent(part: number, whole: number): string {
  const share = (100 * part) / whole;
  return share > 0 && share < 1 ? "less than 1%" : `${Math.floor(share)}%`;
}
