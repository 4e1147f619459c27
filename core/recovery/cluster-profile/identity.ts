/** What tells this cluster's database from another's. */
import type { ClusterIdentity } from "../../contract/rehearsal/state.ts";
import type { Backup } from "../backup/index.ts";

const UUID = /^[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}$/;

export function identityOf(backup: Backup): ClusterIdentity {
  return { uid: plainUid(backup), memberIds: backup.database.metadata.members.map(({ id }) => id) };
}

/** The runbook searches a database file for it, so it must be stored unencrypted, and too long to match by chance. */
function plainUid({ database, objects }: Backup): string {
  const [entry] = objects.list("namespaces", { name: "kube-system" });
  const uid = entry && objects.readStored(entry.record).object?.metadata.uid;
  return typeof uid === "string" && UUID.test(uid) && database.value(entry!.record).includes(uid) ? uid : "";
}
