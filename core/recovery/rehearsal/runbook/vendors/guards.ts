/** Commands that stop a block, and say why, before it changes anything. */
import { chain, quote } from "../../procedure/shell.ts";
import type { RunbookInput } from "../input.ts";

/** @param found a shell word to print after the problem */
export function refuseUnless(test: string, problem: string, found = ""): string {
  return `{ ${test} ||\n  ! echo ${quote(`STOP: ${problem}`)}${found && ` ${found}`}; }`;
}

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

/**
 * On the workstation: a database restores, and is this cluster's. Leaves the check's report in `report`.
 * @param database a shell word
 */
export function isUsable(database: string, { profile }: RunbookInput): string {
  const { uid } = profile.identity;
  return chain(
    // The check also exits with 1 for errors that do not prevent a restore, such as an alarm.
    `report=$(quorum-lab backup check --json ${database} || true)`,
    refuseUnless(
      `grep -q '"restores": true' <<< "$report"`,
      "It will not restore. Run quorum-lab backup check on",
      database,
    ),
    uid &&
      refuseUnless(
        `quorum-lab backup get ${database} namespace kube-system -o yaml | grep -F ${quote(`uid: ${uid}`)}`,
        "It is empty, or from another cluster.",
      ),
  );
}

/** On the workstation. @param database a shell word for a copy of the survivor's database */
export function isSurvivor(database: string, input: RunbookInput): string {
  return chain(
    isUsable(database, input),
    `revision=$(awk -F '[ ,]+' '/"revision":/ { print $3; exit }' <<< "$report")`,
    isNotOlder('"$revision"', input),
  );
}
