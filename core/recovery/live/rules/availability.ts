/** Rules on whether the cluster serves requests: endpoints, quorum, leader and cluster ID. */
import { plural } from "../../../base/text/numbers.ts";
import { notChecked, type Result } from "../../findings/index.ts";
import { asFix, proceduresFor, step } from "../../procedures/index.ts";
import type { Cluster, VoterState } from "../cluster.ts";
import { failuresTolerated, linkBetween, type LinkState, pairsOf } from "../links.ts";
import type { ListedMember } from "../observation.ts";
import { situationOf } from "./fixes.ts";

export function endpoints({ observation: { answers, failures } }: Cluster): Result {
  const all = plural(answers.length + failures.length, "endpoint");
  if (failures.length === 0) return { status: "passed", message: `${answers.length} of ${all} answered.` };
  return {
    status: "error",
    message: `${failures.length} of ${all} could not be checked.`,
    evidence: failures.map(({ endpoint, cause }) => `${endpoint}: ${cause}`),
    threshold: "every endpoint answers within --dial-timeout and --command-timeout (etcdctl endpoint health)",
    fix: [...new Set(failures.map(({ fix }) => fix))].join(" "),
  };
}

export function clusterId({ clusterIds, observation: { answers } }: Cluster): Result {
  if (clusterIds.length === 1) return { status: "passed", message: `One cluster, ${clusterIds[0]!}.` };
  const endpointsOf = (id: string): string[] =>
    answers.filter(({ status }) => status.clusterId === id).map(({ endpoint }) => endpoint);
  return {
    status: "error",
    message: `The endpoints belong to ${clusterIds.length} different clusters.`,
    evidence: clusterIds.map((id) => `cluster ${id}: ${endpointsOf(id).join(", ")}`),
    threshold: "one cluster ID (etcd rejects messages from peers with another)",
    fix:
      "Correct --endpoints. If the members were meant to be one cluster, clients are writing to separate databases: " +
      "save a snapshot of each, then restore all members from one snapshot with the same --initial-cluster.",
  };
}

export function quorum(cluster: Cluster): Result {
  const { voters } = cluster;
  if (voters.length === 0) return notChecked("Quorum", "the endpoint of a voting member");
  const needed = Math.floor(voters.length / 2) + 1;
  const count = (state: VoterState): number => voters.filter((voter) => cluster.stateOf(voter) === state).length;
  const [working, unknown] = [count("working"), count("unknown")];
  const details = {
    evidence: voters.map((voter) => `${cluster.nameOf(voter.id)}: ${stateText(cluster, voter)}`),
    threshold: `a majority, ${needed} of ${plural(voters.length, "voting member")} (etcd FAQ)`,
  };
  if (!cluster.hasQuorum)
    return {
      ...details,
      status: "error",
      message:
        unknown >= needed
          ? `The checked members have no quorum; the other ${unknown} may still have one.`
          : `No quorum: no member served a linearizable read, which needs ${needed} of ${voters.length}.`,
      ...lostQuorumFix(cluster, needed),
    };
  const message = toleranceText(cluster, needed);
  if (working + unknown < voters.length)
    return {
      ...details,
      status: count("failing") > 0 ? "error" : "warning",
      message,
      fix: "Repair or replace the members that are not working before you restart or upgrade another.",
    };
  if (unknown === 0) return { ...details, status: "passed", message };
  return {
    ...details,
    status: "info",
    message,
    fix: "Check every member: list them in --endpoints, or add --cluster.",
  };
}

/** No change of the membership is possible without a quorum, so `member remove` is no way out. */
function lostQuorumFix(cluster: Cluster, needed: number): Pick<Result, "fix" | "steps"> {
  const having = (state: VoterState): ListedMember[] => cluster.voters.filter((one) => cluster.stateOf(one) === state);
  const [unstarted, unknown] = [having("not started"), having("unknown")];
  const [survivor, ...others] = having("failing")
    .map(({ id }) => cluster.answerOf(id)!)
    .sort((a, b) => b.status.committedIndex - a.status.committedIndex);
  const steps = [
    ...(unknown.length > 0 ? ["Check the other members too, with --cluster."] : []),
    ...(unstarted.length > 0 ? ["Start the member that was added, with --initial-cluster-state=existing."] : []),
  ];
  if (unstarted.length < cluster.voters.length - 1)
    steps.push(
      "Start the stopped members with their data, or repair the network between them.",
      "If one does not start, run `quorum-lab diagnose` on its log and its data directory.",
    );
  // Beside a majority that runs, it would create a second cluster.
  if (survivor === undefined || unknown.length > 0 || others.length + 1 >= needed) return { fix: steps.join(" ") };
  return asFix([
    step(steps.join(" ")),
    step(
      `Go on only if a majority cannot run again. Of the members that answered, ${cluster.label(survivor)} has the longest log.`,
    ),
    ...proceduresFor(cluster).lostQuorum(situationOf(cluster, survivor)),
  ]);
}

/** For a cluster with a quorum: a read proves that a majority works, even if fewer members were checked. */
function toleranceText(cluster: Cluster, needed: number): string {
  const idsOf = (...states: VoterState[]): string[] =>
    cluster.voters.filter((voter) => states.includes(cluster.stateOf(voter))).map(({ id }) => id);
  const [working, possible] = [idsOf("working"), idsOf("working", "unknown")];
  const has = (ids: readonly string[], state: LinkState): boolean =>
    pairsOf(ids).some(([a, b]) => linkBetween(cluster, a, b) === state);
  const least = failuresTolerated(working, needed, (a, b) => linkBetween(cluster, a, b) === "connected");
  const most = failuresTolerated(possible, needed, (a, b) => linkBetween(cluster, a, b) !== "missing");
  const share = `${working.length} of ${plural(cluster.voters.length, "voting member")} ${working.length === 1 ? "is" : "are"}`;
  const state =
    possible.length === working.length && working.length >= needed
      ? `${share} working`
      : `There is a quorum, but only ${share} known to be working`;
  const cut = has(possible, "missing") ? "with the links that are missing, " : "";
  if (most <= 0) return `${state}; ${cut}the cluster tolerates no further failure.`;
  if (least < most && has(working, "unknown"))
    return `${state}; the links between them, which decide whether one can fail, were not checked.`;
  const bounds = least === most ? "" : least > 0 ? `at least ${least} and at most ` : "at most ";
  return `${state}; ${cut}the cluster tolerates ${bounds}${plural(most, "more failure")}.`;
}

function stateText(cluster: Cluster, voter: ListedMember): string {
  const state = cluster.stateOf(voter);
  if (state === "unknown") return `not checked (${voter.clientUrls.join(", ")})`;
  if (state === "unreachable") return "unreachable from this computer";
  if (state !== "failing") return state;
  return `answers, but a linearizable read failed: ${cluster.answerOf(voter.id)!.readError ?? "it is still a learner"}`;
}

export function leader(cluster: Cluster): Result {
  const { answers } = cluster;
  const views = new Set(answers.map(({ status }) => status.leaderId));
  const details = {
    evidence: answers.map((answer) => {
      const { leaderId, term } = answer.status;
      const view = leaderId === "" ? "no leader" : `leader ${cluster.nameOf(leaderId)}`;
      return `${cluster.label(answer)}: ${view} in term ${term}`;
    }),
    threshold: "every member has the same leader (etcd's alert etcdNoLeader)",
  };
  const fix =
    "An election takes seconds. If this lasts, see the logs of these members, and check the network between them.";
  if (views.size > 1) return { ...details, status: "error", message: "The members disagree about the leader.", fix };
  const { leaderId, term } = answers[0]!.status;
  if (leaderId === "") return { ...details, status: "error", message: "No checked member has a leader.", fix };
  const message = `${cluster.nameOf(leaderId)} is the leader in term ${term}`;
  if (answers.every(({ earlier }) => earlier.status.leaderId === leaderId))
    return { ...details, status: "passed", message: `${message}.` };
  return {
    ...details,
    status: "info",
    message: `${message}; the leader changed during the check.`,
    fix: "Run the check again. Frequent elections are usually caused by a slow disk or network.",
  };
}
