/** Rules on the members' databases: alarms, quota and fragmentation. */
import { formatBytes } from "../../../base/text/numbers.ts";
import type { FixStep } from "../../../contract/diagnosis/report.ts";
import {
  DEFAULT_QUOTA,
  FRAGMENTATION_THRESHOLD,
  isFragmented,
  isUnavailable,
  limitText,
  percent,
  QUOTA_ERROR,
  QUOTA_THRESHOLD,
  QUOTA_WARNING,
  type Result,
} from "../../findings/index.ts";
import { asFix, DEFRAGMENT, defragmentOffline, proceduresFor } from "../../procedures/index.ts";
import type { Cluster } from "../cluster.ts";
import type { Answer } from "../observation.ts";
import { etcdctl, onceQuorate, QUORUM_FIRST, situationOf } from "./fixes.ts";

export function alarms(cluster: Cluster): Result {
  const raised = cluster.answers.flatMap(({ status }) => status.alarms);
  if (raised.length === 0) return { status: "passed", message: "No alarm is raised." };
  const nameOf = (id: string): string => (id === "0" ? "a member that etcd could not identify" : cluster.nameOf(id));
  const details = {
    status: "error",
    evidence: [...new Set(raised.map(({ type, memberId }) => `${type} on ${nameOf(memberId)}`))],
    threshold: "no alarm (etcdctl endpoint health)",
  } as const;
  if (raised.some(({ type }) => type === "CORRUPT"))
    return {
      ...details,
      message: "A CORRUPT alarm is raised: the members' data differs, and the cluster refuses requests.",
      fix:
        cluster.members.length === 1
          ? "There is no other member to copy the data from: restore a backup that was saved before the alarm."
          : onceQuorate(
              cluster,
              () =>
                "Run this check with --cluster --hash-kv, and follow its finding on data. " +
                `When the hashes are equal: ${etcdctl(cluster, "alarm disarm")}`,
            ),
    };
  return {
    ...details,
    message: "A NOSPACE alarm is raised: a database has reached its quota, and the cluster refuses writes.",
    ...(cluster.hasQuorum ? asFix(freeSpace(cluster)) : { fix: QUORUM_FIRST }),
  };
}

function freeSpace(cluster: Cluster): FixStep[] {
  const voters = cluster.withQuorum;
  const offline = cluster.members.filter(
    (member) => member.name !== "" && (member.isLearner || cluster.stateOf(member) === "unreachable"),
  );
  return proceduresFor(cluster).freeSpace(situationOf(cluster, voters[0]!), {
    revision: voters[0]!.status.revision,
    endpoints: voters.map(({ endpoint }) => endpoint),
    hasMore: cluster.voters.some((voter) => cluster.stateOf(voter) === "unknown"),
    offline: offline.map(({ name }) => name),
  });
}

/** Before 3.6, only the metrics have it. @returns undefined if it is unknown; negative if it is disabled */
function quotaOf({ status, metrics }: Answer): number | undefined {
  return status.quotaBytes || (isUnavailable(metrics) ? undefined : metrics.quotaBytes || undefined);
}

export function quota(cluster: Cluster): Result {
  const usages = cluster.answers
    .map((answer) => {
      const [bytes, known] = [answer.status.databaseBytes, quotaOf(answer)];
      const limit = known ?? DEFAULT_QUOTA;
      const assumed = known === undefined ? " (etcd's default, assumed)" : "";
      const usage =
        limit < 0
          ? ", and the quota is disabled"
          : `, ${percent(bytes, limit)} of the quota of ${limitText(limit)}${assumed}`;
      const text = `${cluster.label(answer)} has ${formatBytes(bytes)}${usage}`;
      return { share: Math.max(0, bytes / limit), isKnown: known !== undefined, text };
    })
    .sort((a, b) => b.share - a.share);
  const details = {
    message: `The fullest database: ${usages[0]!.text}.`,
    evidence: usages.map(({ text }) => text),
    threshold: QUOTA_THRESHOLD,
  };
  if (usages[0]!.share <= QUOTA_WARNING) return { ...details, status: "passed" };
  return {
    ...details,
    status: usages.some(({ share, isKnown }) => isKnown && share > QUOTA_ERROR) ? "error" : "warning",
    fix:
      `${onceQuorate(cluster, () => "Compact and defragment, or raise --quota-backend-bytes.")} ` +
      "To see what fills it, save a snapshot and run: quorum-lab backup size FILE",
  };
}

export function fragmentation(cluster: Cluster): Result {
  const all = cluster.answers
    .map((answer) => {
      const { databaseBytes: bytes, inUseBytes } = answer.status;
      // etcd 3.3 and earlier do not report the size in use.
      const free = inUseBytes === 0 ? 0 : Math.max(0, bytes - inUseBytes);
      const text = `${formatBytes(free)} of ${formatBytes(bytes)} on ${cluster.label(answer)}`;
      return { answer, bytes, free, text };
    })
    .sort((a, b) => b.free - a.free);
  const fragmented = all.filter(({ bytes, free }) => isFragmented(bytes, free));
  const [worst] = fragmented;
  const threshold = FRAGMENTATION_THRESHOLD;
  if (worst === undefined) return { status: "passed", message: `The most free pages: ${all[0]!.text}.`, threshold };
  return {
    status: "warning",
    message: `Free pages take ${percent(worst.free, worst.bytes)} of a database, and count toward its quota.`,
    evidence: fragmented.map(({ text }) => text),
    threshold,
    fix: worst.answer.status.isLearner
      ? `A learner refuses the call. Stop ${cluster.label(worst.answer)}, and run: ${defragmentOffline(worst.answer.status.version)}`
      : "On one member at a time, because it blocks the member while it runs: " +
        etcdctl(cluster, DEFRAGMENT, [worst.answer]),
  };
}
