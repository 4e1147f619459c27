/** Rules on whether the members agree: their position in the Raft log, and their member lists. */
import { formatCount, plural } from "../../../base/text/numbers.ts";
import { MEMBERS_MAX, MEMBERS_THRESHOLD, notChecked, type Result } from "../../findings/index.ts";
import type { Cluster } from "../cluster.ts";
import { linkBetween } from "../links.ts";
import type { ListedMember, Sample } from "../observation.ts";
import { etcdctl, onceQuorate } from "./fixes.ts";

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
      onceQuorate(cluster, () => "If its list still differs, remove it and add it again with an empty data directory."),
  };
}

export function members(cluster: Cluster): Result {
  const { members: all, voters } = cluster;
  if (all.length === 0) return notChecked("Members", "the endpoint of a voting member");
  const details = {
    evidence: all.map((one) => `${one.id} ${one.name || "(not started)"} ${one.peerUrls.join(",")}${roleOf(one)}`),
    threshold: MEMBERS_THRESHOLD,
  };
  const warning = (message: string, fix: () => string): Result => ({
    ...details,
    status: "warning",
    message,
    fix: onceQuorate(cluster, fix),
  });
  const remove = ({ id }: ListedMember): string => etcdctl(cluster, `member remove ${id}`);
  const unstarted = all.filter(({ name }) => name === "");
  if (unstarted.length > 0)
    return warning(
      `${plural(unstarted.length, "member was added but has", "members were added but have")} not started` +
        (unstarted.every(({ isLearner }) => isLearner) ? "." : ", which raises the quorum."),
      () => `Start it with --initial-cluster-state=existing, or: ${remove(unstarted[0]!)}`,
    );
  const learners = all.filter(({ isLearner }) => isLearner);
  const count =
    plural(voters.length, "voting member") + (learners.length > 0 ? ` and ${plural(learners.length, "learner")}` : "");
  const absent = learners.find((learner) => isDown(cluster, learner));
  if (absent !== undefined)
    return warning(
      `${count}; the learner ${absent.name} is down or cut off.`,
      () => `Start or reconnect it, or: ${remove(absent)}`,
    );
  // While a voter is down, etcd refuses to add another, or to remove one that the quorum needs.
  const down = voters.find((voter) => isDown(cluster, voter));
  const repair = down && (() => `Repair ${down.name} first, or remove it: ${remove(down)}`);
  const promote = learners[0] && (() => promotion(cluster, learners[0]!));
  if (voters.length > MEMBERS_MAX)
    return warning(`${count}, which slows every write.`, repair ?? (() => "Remove members."));
  if (voters.length % 2 === 0)
    return warning(
      `${count}: an even number tolerates no more failures than one member fewer.`,
      repair ?? promote ?? (() => (voters.length === 2 ? "Add a third member." : "Add or remove one member.")),
    );
  if (promote === undefined) return { ...details, status: "passed", message: `${count}.` };
  const message = `${count}; a learner does not count toward the quorum.`;
  return { ...details, status: "info", message, fix: onceQuorate(cluster, promote) };
}

/** A member that only this computer cannot reach is not down. */
function isDown(cluster: Cluster, member: ListedMember): boolean {
  const links = cluster.withQuorum
    .filter(({ status }) => status.memberId !== member.id)
    .map(({ status }) => linkBetween(cluster, status.memberId, member.id));
  if (links.includes("connected") || cluster.stateOf(member) === "working") return false;
  return links.includes("missing") || cluster.stateOf(member) === "unreachable";
}

/** etcd promotes a learner that has 90% of the leader's log. */
function promotion(cluster: Cluster, { id, name }: ListedMember): string {
  const own = cluster.answerOf(id)?.status.committedIndex;
  if (own === undefined) return `The learner ${name} was not checked: list it in --endpoints, or add --cluster.`;
  const committed = Math.max(...cluster.answers.map(({ earlier }) => earlier.status.committedIndex));
  if (own < 0.9 * committed) return `Wait until ${name} has caught up, and run the check again.`;
  return `${name} has caught up: ${etcdctl(cluster, `member promote ${id}`)}`;
}
