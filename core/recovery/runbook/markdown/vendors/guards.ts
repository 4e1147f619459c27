/** Commands that stop a block, and say why, before it changes anything. */
import { refuseUnless } from "../../../procedures/index.ts";
import { chain, quote } from "../../procedure/shell.ts";
import type { RunbookInput } from "../input.ts";

export const isSet = (variable: string): string => refuseUnless(`[ -n "$${variable}" ]`, `Set ${variable} first.`);

/**
 * etcd locks its database, and the lock is visible from outside its container. flock would create a missing file.
 * @param database a path
 */
export function isClosed(database: string): string {
  const path = quote(database);
  return refuseUnless(`[ ! -e ${path} ] || flock -n ${path} true`, "etcd still has its database open on this host.");
}

/** @param revision a shell word */
export function isNotOlder(revision: string, { backup }: RunbookInput): string {
  return refuseUnless(
    `[ ${revision} -ge ${backup.revision} ]`,
    `It is empty or older than the backup, which has revision ${backup.revision}. Its revision:`,
    revision,
  );
}

/** On the workstation: a database is this cluster's. @param database a shell word */
export function isThisCluster(database: string, { profile }: RunbookInput): string {
  const { uid } = profile.identity;
  return (
    uid &&
    refuseUnless(
      `quorum-lab backup get ${database} namespace kube-system -o yaml | grep -F ${quote(`uid: ${uid}`)}`,
      "It is empty, or from another cluster.",
    )
  );
}

/** On the workstation. @param database a shell word for a copy of the survivor's data */
export function isSurvivor(database: string, input: RunbookInput): string {
  return chain(
    isThisCluster(database, input),
    `revision=$(quorum-lab backup check --json ${database} | awk -F '[ ,]+' '/"revision":/ && !seen++ { print $3 }')`,
    isNotOlder('"$revision"', input),
  );
}
