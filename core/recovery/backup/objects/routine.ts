/** The keys that change all the time, so that comparisons and histories only count them. */
import type { BackupObjectName, BackupSummary } from "../../../contract/backups/report.ts";

const RESOURCES = new Set(["events", "leases.coordination.k8s.io"]);
/** The API server's own keys below its prefix: its leases, and its bitmaps of allocated addresses and ports. */
const KEYS = ["masterleases", "peerserverleases", "ranges"];

/** @returns the name under which it is counted; undefined for any other key */
export function routineGroup({ prefixes }: BackupSummary, { key, resource }: BackupObjectName): string | undefined {
  if (resource !== "") return RESOURCES.has(resource) ? resource : undefined;
  if (key === "compact_rev_key") return key;
  return KEYS.find((group) => prefixes.some((prefix) => key.startsWith(`${prefix}/${group}/`)));
}
