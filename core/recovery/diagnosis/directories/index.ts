/** Diagnoses data directories: whether etcd starts on each, how they compare, and what to do. */
import {
  BackupError,
  joinWalDirectories,
  type InputOptions,
  type MemberFiles,
  type Task,
} from "../../etcd-files/index.ts";
import { type Directory, Observer, predictStart } from "../../data-directory/index.ts";
import type { Cause, DirectoryComparison, DirectoryReport, FixStep } from "../../../contract/diagnosis/report.ts";
import type { DetectedPlatform } from "../../../contract/diagnosis/platforms.ts";
import type { IntactMembers } from "../risk.ts";
import { type Agreement, areOfOneMember, comparePairs, hasConfirmedValues } from "./agreement.ts";
import { alarmCauses, damageCauses, disagreementCauses, removalCause, withLostData } from "./causes.ts";
import { ClusterDirectories, type Hosts, isIntact, revisionOf } from "./cluster.ts";
import { comparisonOf } from "./comparison.ts";
import { withoutFaultsOfCopy } from "./copies.ts";
import { groupByHistory } from "./histories.ts";
import { findSplits, isCompleteRecovery, splitCause } from "./splits.ts";

/** All their databases are open at once, and each pair is compared. */
const DIRECTORIES_MAX = 16;
const NOT_SHOWN =
  "A data directory does not show problems of flags, file owners, certificates or the network. The log does.";

const CHOOSE_FIRST: FixStep = {
  text: "Choose between the two clusters first. Then diagnose the data directories again.",
  command: "",
};

interface DirectoryDiagnosis {
  readonly causes: Cause[];
  readonly directories: DirectoryReport[];
  readonly comparison?: DirectoryComparison;
  readonly notes: string[];
  readonly intact: IntactMembers;
  /** only if the hosts had none, and the data shows one */
  readonly platform?: DetectedPlatform;
}

/** @throws BackupError if there are too many; the signal's reason */
export async function diagnoseDirectories(
  members: readonly MemberFiles[],
  task: InputOptions = {},
  hosts: Hosts = { logged: [], platform: undefined },
): Promise<DirectoryDiagnosis> {
  const joined = joinWalDirectories(members);
  if (joined.length > DIRECTORIES_MAX)
    throw new BackupError("too-large", `there are ${joined.length} data directories. Name at most ${DIRECTORIES_MAX}.`);
  const observer = new Observer(task);
  try {
    const directories: Directory[] = [];
    for (const files of joined) {
      let observed = await observer.observe(files);
      // A member that keeps crashing changes its files only for a moment.
      if (observed.isChanging && hosts.areDown === true) observed = await observer.observe(files);
      const directory = { ...observed, ...predictStart(observed) };
      directories.push(withoutFaultsOfCopy(directory, hosts.copyOf?.(directory)));
    }
    const withObjects = hosts.platform === undefined ? directories.filter(({ kubernetes }) => kubernetes === true) : [];
    // That module loads Kubernetes' types.
    const stored =
      withObjects.length === 0
        ? undefined
        : await (await import("./stored-platform.ts")).storedPlatform(withObjects, task);
    const diagnosis = await diagnosisOf(
      directories.map((one) => withLostData(one, directories)),
      stored === undefined ? hosts : { ...hosts, platform: stored.platform.id, stored: stored.places },
      task,
    );
    return { ...diagnosis, ...(stored && { platform: stored.platform }) };
  } finally {
    observer.close();
  }
}

async function diagnosisOf(directories: readonly Directory[], hosts: Hosts, task: Task): Promise<DirectoryDiagnosis> {
  const [clusters, pairs]: [ClusterDirectories[], Agreement[]] = [[], []];
  for (const group of groupByHistory(directories)) {
    pairs.push(...(await comparePairs(group, task)));
    const unconfirmed: Directory[] = [];
    for (const one of group.length > 1 ? group.filter(isIntact) : [])
      if (!(await hasConfirmedValues(one, pairs, task))) unconfirmed.push(one);
    clusters.push(new ClusterDirectories(group, hosts, unconfirmed));
  }
  const clusterOf = (one: Directory): ClusterDirectories => clusters.find((it) => it.directories.includes(one))!;
  const found = findSplits(clusters);
  const splits = found.filter((split) => !isCompleteRecovery(split));
  const removalOf = (one: Directory): Cause | undefined =>
    removalCause(
      found.find((split) => split.older === clusterOf(one) && !splits.includes(split))?.newer ?? clusterOf(one),
      one,
    );
  const fixed = new Map<Directory | ClusterDirectories, string>();
  const causesOf = (one: Directory): Cause[] => {
    const removal = removalOf(one);
    const causes = removal === undefined ? damageCauses(clusterOf(one), one, fixed) : [removal];
    const isSplit = splits.some(({ newer, older }) => [newer, older].includes(clusterOf(one)));
    return causes.map((cause) => withUnreadCopies(isSplit ? { ...cause, fix: [CHOOSE_FIRST] } : cause, one));
  };
  return {
    causes: [
      ...splits.map(splitCause),
      ...directories.toSorted((a, b) => urgency(b) - urgency(a)).flatMap(causesOf),
      ...clusters.flatMap((cluster) => disagreementCauses(cluster, pairs)),
      ...clusters.flatMap(alarmCauses),
    ],
    directories: directories.map((one) => reportOf(clusterOf(one), one, removalOf(one) !== undefined)),
    ...(directories.length > 1 && { comparison: comparisonOf(clusters, pairs) }),
    notes: [
      ...clusters.flatMap(overwrittenNote),
      ...directories.flatMap(notesOf),
      ...(directories.some(({ starts }) => starts === "yes") ? [NOT_SHOWN] : []),
    ],
    intact: {
      names: clusters.length === 1 ? intactMembers(clusters[0]!, pairs) : [],
      areAllGiven: clusters.length > 0 && clusters.every((one) => one.members.length > 0 && one.notGiven.length === 0),
    },
  };
}

/** What was set aside may be the member's real database, and the comparison has not seen it. */
function withUnreadCopies(cause: Cause, { files: { unused } }: Directory): Cause {
  if (cause.dataAtRisk !== "no" || unused.length === 0) return cause;
  const risk = `Not read, but beside this member's data: ${unused.join(", ")}. That may have data which the other members lack. Keep it, and compare it with another member's data directory with \`quorum-lab backup diff\`.`;
  return { ...cause, dataAtRisk: "unknown", risk };
}

/** One member is given twice, and another not at all. */
function overwrittenNote(cluster: ClusterDirectories): string[] {
  const { directories, notGiven } = cluster;
  const copy = directories.find((one, at) => directories.slice(0, at).some((other) => areOfOneMember(one, other)));
  if (copy === undefined || notGiven.length === 0) return [];
  const lacking = notGiven.map(({ name, id }) => name || id).join(" or ");
  return [
    `Several directories belong to ${cluster.labelOf(copy)}, and none to ${lacking}. If one of them is from the host of ${lacking}, that member's data was overwritten with a copy, and etcd runs there as ${cluster.labelOf(copy)}. Stop it, and replace that member.`,
  ];
}

/** The first cause has the fix that the others share, so this is the order of the report. */
function urgency({ faults, starts }: Directory): number {
  return faults.some(({ id }) => id === "member-data-lost" || id === "foreign-database") ? 2 : Number(starts === "no");
}

/** A cluster without a write may be one that has just lost its data. */
function intactMembers(cluster: ClusterDirectories, pairs: readonly Agreement[]): string[] {
  const { directories, revision = 1 } = cluster;
  const hasData = revision > 1 && directories.every((one) => isIntact(one) && one.files.unused.length === 0);
  const isWhole =
    hasData && pairs.every(({ agree }) => agree === "yes") && cluster.isQuorum(directories.map(({ id }) => id));
  return isWhole ? directories.flatMap((one) => [cluster.labelOf(one), one.id]) : [];
}

/** What one directory cannot show to be a fault. */
function notesOf({ files: { name, unused }, lineage, wal, database, faults }: Directory): string[] {
  const notes: string[] = [];
  if (unused.length > 0)
    notes.push(`Not read, but beside the data of ${name}: ${unused.join(", ")}. If data is missing, it may be there.`);
  if (lineage.origin === "empty" && faults.length === 0 && wal.last.term > 1 && database.content?.revision === 1)
    notes.push(
      `The database of ${name} has never had a key. Unless the cluster is new, etcd has restarted without its data.`,
    );
  if (lineage.forcedOut.size > 0)
    notes.push(
      `The WAL of ${name} shows that --force-new-cluster removed ${[...lineage.forcedOut].join(", ")}. Writes that only the removed members had are not in it.`,
    );
  return notes;
}

function reportOf(cluster: ClusterDirectories, directory: Directory, wasRemoved: boolean): DirectoryReport {
  const { files, clusterId, etcdVersion, starts, reason, wal, database } = directory;
  const revision = revisionOf(directory);
  const isRemoved = starts === "yes" && wasRemoved;
  return {
    path: files.name,
    member: cluster.memberOf(directory)?.name ?? "",
    memberId: cluster.idOf(directory),
    clusterId,
    etcdVersion,
    starts: isRemoved ? "no" : starts,
    reason: isRemoved ? "etcd exits as soon as it learns that the member was removed from the cluster." : reason,
    ...(directory.isChanging && { running: true }),
    ...(revision !== undefined && { revision, appliedIndex: database.content!.metadata.appliedIndex }),
    ...(wal.last.index > 0 && { lastEntry: wal.last }),
  };
}
