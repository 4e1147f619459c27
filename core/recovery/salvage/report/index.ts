/** Says what a salvage has. The numbers come from reading the new database as `backup check` does. */
import { plural } from "../../../base/text/numbers.ts";
import type { DoubtfulKey, FixStep, SalvageReport } from "../../../contract/diagnosis/report.ts";
import { keyBytes } from "../../../etcd/mvcc/key-range.ts";
import { BUMP_FLAGS } from "../../findings/index.ts";
import { BackupError, ClusterKeys, keyText, openDatabase, type Task } from "../../etcd-files/index.ts";
import { historySources, type Inputs } from "../inputs.ts";
import { markOf, uncertainRevisions } from "../partial.ts";
import type { Recovery } from "../recover.ts";
import { argument } from "./lists.ts";
import { missingAfter } from "./missing.ts";
import { leftOutText, restoreStep, saferStep } from "./rollback.ts";
import { sourcesOf } from "./sources.ts";
import { unusedFiles, unusedSteps } from "./unused.ts";
import { isVerified } from "./verification.ts";
import { warningsOf } from "./warnings.ts";

const BUMP_ADVICE = ` Kubernetes may have seen later revisions, so restore with ${BUMP_FLAGS}.`;
const RESTORE_STEP: FixStep = {
  text: "Restore it on every member: follow the fix that quorum-lab diagnose prints for the data directories, or the restore command that the check prints.",
  command: "",
};

/** @throws BackupError if the database is not valid */
export async function reportOf(recovery: Recovery, file: string, inputs: Inputs, task: Task): Promise<SalvageReport> {
  const database = await openDatabase(recovery.path, { ...task, verifyDigest: false });
  database.close();
  const { damage, liveKeys: keys, revision, metadata, records } = database;
  if (damage[0] !== undefined)
    throw new BackupError("damaged", `the salvaged database is not valid: ${damage[0].text}`);
  const layout = new ClusterKeys(records);
  const describe = (latin1: string): Omit<DoubtfulKey, "doubt"> => {
    const { key, resource, namespace, name } = layout.locate(keyText(keyBytes(latin1)));
    return { key, object: resource && `${resource} ${namespace && `${namespace}/`}${name}` };
  };
  const { rollback } = recovery;
  const nameOf = (key: string): string => describe(key).object || describe(key).key;
  const missing = rollback === undefined ? await missingAfter(recovery, nameOf, task) : [];
  const etcdVersion = /^\d+\.\d+/.exec(metadata.clusterVersion)?.[0] ?? "";
  const isKubernetes = layout.prefixes.length > 0;
  const steps =
    rollback === undefined
      ? [...checkSteps(file, isKubernetes ? BUMP_ADVICE : ""), RESTORE_STEP]
      : [
          saferStep(rollback, historySources(inputs), isKubernetes),
          ...checkSteps(file, ""),
          restoreStep(rollback, etcdVersion, isKubernetes),
        ];
  const unused = unusedFiles(inputs.members, recovery.members);
  // An input that was merged has been used, although it is outside the plan's history.
  const members = recovery.members.filter(
    (member) =>
      recovery.plan.history.members.includes(member) ||
      !recovery.contributions.some(({ name }) => name === member.name),
  );
  return {
    verdict: verdictOf(recovery, keys, missing.length > 0, unused),
    complete: recovery.complete,
    exact: recovery.complete && isVerified(recovery),
    revision,
    keys,
    etcdVersion,
    file,
    sources: [...sourcesOf(recovery), ...inputs.brokenSegments.map((path) => `Read ${path} as a part of the WAL.`)],
    missing,
    doubtfulKeys: [...recovery.keys.keys()].sort().map((key) => ({ ...describe(key), doubt: recovery.keys.get(key)! })),
    lostRevisions: uncertainRevisions(recovery).map(({ from, to }) => (to === Infinity ? { from } : { from, to })),
    warnings: [...new Set([...earlierWarnings(recovery), ...warningsOf({ ...recovery, members }), ...inputs.problems])],
    unusedFiles: unused,
    next: [...unusedSteps(unused, inputs.members, file), ...steps],
    ...(rollback && { rollback: { laterRevisions: rollback.lastRevision - revision } }),
  };
}

function earlierWarnings({ plan: { base } }: Recovery): string[] {
  const mark = markOf(base?.member);
  if (mark === undefined) return [];
  return [
    `${base!.member.name} is the partial result of an earlier salvage, and its doubts still apply.`,
    ...mark.warnings,
  ];
}

function verdictOf(recovery: Recovery, keys: number, lacksLater: boolean, unused: readonly string[]): string {
  const { complete, revision, keys: doubtful, lost, plan, concerns, rollback } = recovery;
  const unread = unused.length > 0 ? ["Files beside the data were not read, and may have other writes."] : [];
  const leftOut = rollback === undefined ? [] : [leftOutText(rollback)];
  if (complete) {
    const later =
      [...leftOut, ...(lacksLater ? ["Later writes may be missing."] : []), ...unread].join(" ") ||
      "The files show no later write.";
    if (isVerified(recovery)) return `Exact up to revision ${revision}: ${plural(keys, "key")}. ${later}`;
    return `Complete up to revision ${revision}, but not verified: ${plural(keys, "key")}. ${later}`;
  }
  const doubts = [
    ...(concerns.includes("restore-lost")
      ? ["The database has no key of the snapshot from which the cluster was restored."]
      : []),
    ...(concerns.includes("wrong-digest")
      ? [`The SHA-256 of ${plan.base!.member.name} does not match, so any value may be altered.`]
      : []),
    ...(plan.replay === "restore"
      ? [`This assumes that the cluster was restored from ${plan.base!.member.name}.`]
      : []),
    ...(doubtful.size > 0 ? [`${plural(doubtful.size, "key")} may differ from the cluster's.`] : []),
    ...(lost.length > 0 ? ["Some records are lost, and their keys are not known."] : []),
  ];
  return [
    `Partial: ${plural(keys, "key")} at revision ${revision}.`,
    doubts.join(" ") || "See the warnings.",
    ...leftOut,
    ...unread,
  ].join(" ");
}

function checkSteps(file: string, advice: string): FixStep[] {
  return [
    {
      text: "Check the snapshot. Keep the old data directories until the cluster works again.",
      command: `quorum-lab backup check ${argument(file)}`,
    },
    {
      text: `Rehearse the restore in a lab.${advice}`,
      command: `quorum-lab backup rehearse ${argument(file)} --scenario total-loss`,
    },
  ];
}
