/** Rules on whether the members agree: their position in the Raft log, and their member lists. */
import { notChecked, type Result } from "../../backup/check/result.ts";
import { MEMBERS_MAX, MEMBERS_THRESHOLD } from "../../backup/check/thresholds.ts";
import { formatCount, plural } from "../../backup/format.ts";
import type { Cluster } from "../cluster.ts";
import type { ListedMember, Sample } from "../observation.ts";

const LAG_MAX = 5000;
const entries = (count: number): string => plural(count, "entry", "entries");

/**
 * Members never answer at the same instant, so under load their indexes differ even without any lag. A member is
 * therefore behind only by the entries that it still lacks at the end, and that were committed at the start.
 */
export function lag(cluster: Cluster): Result {
  const committed = Math.max(...cluster.answers.map(({ earlier }) => earlier.status.committedIndex));
  const backlog = ({ status }: Sample): number => status.committedIndex - status.appliedIndex;
  const lags = cluster.answers.map((answer) => ({
    answer,
    behind: Math.max(0, committed - answer.status.committedIndex),
    unapplied: Math.max(0, Math.min(backlog(answer), backlog(answer.earlier))),
  }));
  const details = {
    evidence: lags.map(
      ({ answer, behind, unapplied }) =>
        `${cluster.label(answer)}: Raft index ${answer.status.committedIndex}, ` +
        `${formatCount(behind)} behind, ${formatCount(unapplied)} not applied`,
    ),
    threshold:
      "5,000 entries: beyond that a follower may need a snapshot, and a member with unapplied entries refuses writes " +
      "(etcd's limits)",
  };
  const behind = Math.max(...lags.map((one) => one.behind));
  const unapplied = Math.max(...lags.map((one) => one.unapplied));
  if (unapplied > LAG_MAX)
    return {
      ...details,
      status: "error",
      message: `A member has not applied ${entries(unapplied)}, and refuses writes with "too many requests".`,
      fix: 'Look for "apply request took too long" in its log; reduce the load, or give it a faster disk and more CPU.',
    };
  if (behind > LAG_MAX)
    return {
      ...details,
      status: "warning",
      message: `A member is ${entries(behind)} behind.`,
      fix: "A new or restarted member catches up by itself. If the lag grows, check its disk and its network.",
    };
  if (lags.length === 1) return notChecked("Lag between members", "two members, and one answered");
  return { ...details, status: "passed", message: `The largest lag is ${entries(Math.max(behind, unapplied))}.` };
}

const roleOf = ({ isLearner }: ListedMember): string => (isLearner ? " (learner)" : "");

/** Without names and client URLs, which a member publishes later. */
function configurationOf({ members = [] }: Sample): string {
  const one = (member: ListedMember): string => `${member.id}=${member.peerUrls.toSorted().join(",")}${roleOf(member)}`;
  return members.map(one).sort().join(" ");
}

export function memberLists(cluster: Cluster): Result {
  const answers = cluster.answers.filter(({ members }) => members !== undefined);
  if (answers.length < 2) return notChecked("Agreement on the member list", "two voting members");
  const differ = (samples: readonly Sample[]): boolean => new Set(samples.map(configurationOf)).size > 1;
  const threshold = "the same IDs, peer URLs and learners on every member (Raft)";
  if (!differ(answers))
    return { status: "passed", message: `${answers.length} members have the same list.`, threshold };
  const evidence = answers.map((answer) => `${cluster.label(answer)}: ${configurationOf(answer)}`);
  if (answers.some((answer) => configurationOf(answer) !== configurationOf(answer.earlier)))
    return { status: "info", message: "The member list changed during the check.", evidence, fix: "Run it again." };
  return {
    status: "error",
    message: "The members have different member lists.",
    evidence,
    threshold,
    fix:
      "Reconnect a member that is cut off. " +
      "If its list still differs, remove it and add it again with an empty data directory.",
  };
}

export function members(cluster: Cluster): Result {
  const { members: all, voters } = cluster;
  if (all.length === 0) return notChecked("Members", "the endpoint of a voting member");
  const details = {
    evidence: all.map((one) => `${one.id} ${one.name || "(not started)"} ${one.peerUrls.join(",")}${roleOf(one)}`),
    threshold: MEMBERS_THRESHOLD,
  };
  const unstarted = all.filter(({ name }) => name === "");
  if (unstarted.length > 0)
    return {
      ...details,
      status: "warning",
      message:
        `${plural(unstarted.length, "member was added but has", "members were added but have")} not started` +
        (unstarted.every(({ isLearner }) => isLearner) ? "." : ", which raises the quorum."),
      fix: `Start it with --initial-cluster-state=existing, or: etcdctl member remove ${unstarted[0]!.id}`,
    };
  const learners = all.filter(({ isLearner }) => isLearner);
  const count =
    plural(voters.length, "voting member") + (learners.length > 0 ? ` and ${plural(learners.length, "learner")}` : "");
  const promote = learners[0] && `When the learner has caught up: etcdctl member promote ${learners[0].id}`;
  if (voters.length > MEMBERS_MAX)
    return { ...details, status: "warning", message: `${count}, which slows every write.`, fix: "Remove members." };
  if (voters.length % 2 === 0)
    return {
      ...details,
      status: "warning",
      message: `${count}: an even number tolerates no more failures than one member fewer.`,
      fix: promote ?? "Add or remove one member.",
    };
  if (promote === undefined) return { ...details, status: "passed", message: `${count}.` };
  return { ...details, status: "info", message: `${count}; a learner does not count toward the quorum.`, fix: promote };
}
