/** Diagnoses data directories: whether etcd starts on each, how they compare, and what to do. */
import { BackupError } from "../../etcd-files/backup-error.ts";
import { type ClusterDirectories, groupByCluster, type LoggedPlace } from "./cluster.ts";
import { joinWalDirectories, type MemberFiles } from "../../etcd-files/member-files.ts";
import { Observer } from "../../data-directory/observe.ts";
import { type Directory, predictStart } from "../../data-directory/startup.ts";
import type { Task } from "../../etcd-files/task.ts";
import type { Cause, DirectoryComparison, DirectoryReport } from "../../contract/diagnosis.ts";
import { type Agreement, comparePairs } from "./agreement.ts";
import { alarmCauses, damageCauses, disagreementCauses, removalCause, splitCauses, strayCause } from "./causes.ts";
import { comparisonOf } from "./comparison.ts";

/** All their databases are open at once, and each pair is compared. */
const DIRECTORIES_MAX = 16;
const NOT_SHOWN =
  "A data directory does not show problems of flags, file owners, certificates or the network. The log does.";

interface DirectoryDiagnosis {
  readonly causes: Cause[];
  readonly directories: DirectoryReport[];
  readonly comparison?: DirectoryComparison;
  readonly notes: string[];
}

/** @throws BackupError if there are too many; the signal's reason */
export async function diagnoseDirectories(
  members: readonly MemberFiles[],
  task: Task = {},
  logged: readonly LoggedPlace[] = [],
): Promise<DirectoryDiagnosis> {
  const joined = joinWalDirectories(members);
  if (joined.length > DIRECTORIES_MAX)
    throw new BackupError("too-large", `there are ${joined.length} data directories. Name at most ${DIRECTORIES_MAX}.`);
  const observer = new Observer(task);
  try {
    const directories: Directory[] = [];
    for (const files of joined) {
      const observed = await observer.observe(files);
      directories.push({ ...observed, ...predictStart(observed) });
    }
    return await diagnosisOf(directories, logged, task);
  } finally {
    observer.close();
  }
}

async function diagnosisOf(
  directories: readonly Directory[],
  logged: readonly LoggedPlace[],
  task: Task,
): Promise<DirectoryDiagnosis> {
  const clusters = groupByCluster(directories, logged);
  const clusterOf = (one: Directory): ClusterDirectories => clusters.find((it) => it.directories.includes(one))!;
  const pairs: Agreement[] = [];
  for (const cluster of clusters) pairs.push(...(await comparePairs(cluster.directories, task)));
  const fixed = new Map<Directory | ClusterDirectories, string>();
  const causesOf = (one: Directory): Cause | Cause[] =>
    removalCause(clusterOf(one), one) ??
    clusters.map((other) => strayCause(clusterOf(one), one, other)).find(Boolean) ??
    damageCauses(clusterOf(one), one, fixed);
  return {
    causes: [
      ...directories.toSorted((a, b) => Number(b.starts === "no") - Number(a.starts === "no")).flatMap(causesOf),
      ...splitCauses(clusters),
      ...clusters.flatMap((cluster) => disagreementCauses(cluster, pairs)),
      ...clusters.flatMap(alarmCauses),
    ],
    directories: directories.map((one) => reportOf(clusterOf(one), one)),
    ...(directories.length > 1 && { comparison: comparisonOf(clusters, pairs) }),
    notes: directories.some(({ starts }) => starts === "yes") ? [NOT_SHOWN] : [],
  };
}

function reportOf(cluster: ClusterDirectories, directory: Directory): DirectoryReport {
  const { files, clusterId, etcdVersion, starts, reason, wal } = directory;
  // The readable pages of a corrupt database do not show how far it had come.
  const database = directory.faults.some(({ id }) => id === "database-corrupt")
    ? undefined
    : directory.database.content;
  const isRemoved = starts === "yes" && removalCause(cluster, directory) !== undefined;
  return {
    path: files.name,
    member: cluster.memberOf(directory)?.name ?? "",
    memberId: cluster.idOf(directory),
    clusterId,
    etcdVersion,
    starts: isRemoved ? "no" : starts,
    reason: isRemoved ? "etcd exits as soon as it learns that the member was removed from the cluster." : reason,
    ...(database !== undefined && { revision: database.revision, appliedIndex: database.metadata.appliedIndex }),
    ...(wal.last.index > 0 && { lastEntry: wal.last }),
  };
}
