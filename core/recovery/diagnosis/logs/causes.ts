/** Of the problems that last, separates the causes from those that another problem explains. */
import { exitsOf } from "./exits.ts";
import { CERTIFICATES, type History, isBetweenPeers, REJECTIONS } from "./history.ts";
import { type Hit, REPEATS } from "./member-log.ts";
import { isFatal, type Meaning, type ProblemId, problemOf, PROBLEMS } from "./problems.ts";
import { isProgram } from "./programs.ts";
import { emptyRestart, forcedRestart, type Restart, RESTARTS } from "./restarts.ts";
import { message } from "./rules/message.ts";

const EVIDENCE_MAX = 4;
const RANKING = Object.keys(PROBLEMS) as ProblemId[];
/** These occur while etcd runs, and do not keep it from starting. */
const OUTLASTS_EXIT: readonly Meaning[] = ["nospace", "data-inconsistent", "cluster-id-mismatch", ...REJECTIONS];

/** What the members log once one of them has left the cluster's history. Their own fixes would join them to it. */
const AFTER_RESTART: readonly Meaning[] = ["member-data-lost", "member-not-added", "member-removed", "join-failed"];

export const ONE_OF_TWO = message("no-quorum", [], {
  summary: "The member has no quorum: its cluster has two voting members, and the other does not answer.",
});

export interface LogCause {
  readonly id: ProblemId;
  /** those that show it; one if the fix is specific to the member */
  readonly histories: readonly History[];
  readonly evidence: readonly Hit[];
}

/** Most likely first. */
export function findCauses(histories: readonly History[]): LogCause[] {
  const restarts = [
    ...restartCause(
      "member-data-lost",
      histories.map((history) => emptyRestart(history, histories)),
    ),
    ...histories.flatMap((history) => restartCause("cluster-forced", [forcedRestart(history, histories)])),
  ];
  // Advice for a problem of a running cluster assumes that it is one cluster, and has its data.
  const isWrongCluster = restarts.some(({ evidence }) =>
    [RESTARTS.servesEmpty, RESTARTS.split].includes(evidence[0]!.message),
  );
  const counts = ({ means }: Hit): boolean =>
    isFatal(means) ? restarts.length === 0 || !AFTER_RESTART.includes(means) : !isWrongCluster;
  const members = histories.map((history) => ({ history, own: history.lasting.filter(counts) }));
  const all = members.flatMap(({ own }) => own);
  const causes = RANKING.flatMap((id) => {
    const affected = members.filter(({ history, own }) => has(own, id) && !isExplained(id, history, own, all));
    const groups = isFatal(id) || affected.length === 0 ? affected.map((member) => [member]) : [affected];
    return groups.map((group) => ({
      id,
      histories: group.map(({ history }) => history),
      evidence: group.flatMap(({ history, own }) => evidenceOf(id, history, own)).slice(0, EVIDENCE_MAX),
    }));
  });
  return [...restarts, ...causes.sort((a, b) => Number(isMinor(a)) - Number(isMinor(b)))];
}

function restartCause(id: ProblemId, candidates: readonly (Restart | undefined)[]): LogCause[] {
  const found = candidates.filter((restart) => restart !== undefined);
  const evidence = found.flatMap((restart) => restart.evidence).slice(0, EVIDENCE_MAX);
  return found.length === 0 ? [] : [{ id, histories: found.map(({ history }) => history), evidence }];
}

/** The error with which etcd last exited, if no rule knows it. */
export function unknownFailure(history: History): Hit | undefined {
  const last = history.last("fatal-error");
  if (last === undefined || history.isOver(last)) return undefined;
  return history.lasting.some(({ means }) => isFatal(means) || means === "data-inconsistent") ? undefined : last;
}

function has(hits: readonly Hit[], ...ids: Meaning[]): boolean {
  return hits.some(({ means }) => ids.includes(means));
}

/** One client with a wrong certificate or scheme is common, and rarely why a cluster is down. */
function isMinor({ id, evidence }: LogCause): boolean {
  return (id === "certificate-rejected" || id === "tls-mismatch") && !evidence.some(isBetweenPeers);
}

/** @param own the lasting problems of this member @param all those of all members */
function isExplained(id: ProblemId, history: History, own: readonly Hit[], all: readonly Hit[]): boolean {
  const peersReject = has(own, "cluster-id-mismatch") || has(own.filter(isBetweenPeers), ...REJECTIONS);
  if (id === "initial-cluster-mismatch" || id === "member-not-added") return has(own, "join-failed");
  if (isFatal(id)) return id === "join-failed" && peersReject;
  if (unknownFailure(history) !== undefined) return true;
  if (own.some(({ means }) => isFatal(means)) && !OUTLASTS_EXIT.includes(id)) return true;
  if (problemOf(id).isOutside && failsOtherwise(id, history, own)) return true;
  switch (id) {
    case "client-certificate-expired":
      return has(all, "certificate-expired", "api-certificate-expired", "kubelet-certificate-expired");
    case "api-certificate-expired":
      return has(all, "certificate-expired");
    case "no-quorum":
      if (!history.isMember && all.some(({ means }) => isFatal(means))) return true;
      return peersReject || (has(own, "slow-disk") && !has(own, "peer-unreachable"));
    case "peer-unreachable":
      return peersReject || has(own, "no-quorum") || all.some(({ means }) => isFatal(means));
    case "certificate-rejected":
      return has(all, ...CERTIFICATES);
    case "removed-peer":
      return has(all, "member-removed");
    case "leader-overloaded":
      return has(own, "slow-disk");
    case "stopped-by-signal":
      return has(own, "no-quorum", "nospace", "slow-disk");
    default:
      return false;
  }
}

/** Whether a component has since exited with an error that is about something else. */
function failsOtherwise(id: ProblemId, history: History, own: readonly Hit[]): boolean {
  const hits = own.filter(({ means }) => means === id);
  return exitsOf(history).some(
    ({ program, lines: [line], isOver, hasReason }) =>
      hasReason &&
      !isOver &&
      !["kubectl", "kubeadm"].includes(program) &&
      isProgram(program) &&
      hits.every((hit) => hit.line !== line.line && history.isAfter(line, hit)),
  );
}

/** A candidate asks every other voter, in each election. */
function onlyPeerAsked({ tallies }: History): Hit | undefined {
  const [only, ...others] = tallies.filter(({ message }) => message.means === "vote-requested");
  return only !== undefined && others.length === 0 && only.count >= REPEATS ? only.hits.at(-1) : undefined;
}

function evidenceOf(id: ProblemId, history: History, own: readonly Hit[]): Hit[] {
  const hits = own
    .filter(({ means }) => means === id)
    .sort((a, b) => Number(isBetweenPeers(b)) - Number(isBetweenPeers(a)));
  // The errors of the connections say why the peers are absent.
  if (id === "no-quorum") {
    const vote = onlyPeerAsked(history);
    const elections = vote === undefined ? hits.slice(0, 2) : [{ ...vote, means: id, message: ONE_OF_TWO }, hits[0]!];
    return [...elections, ...own.filter(({ means }) => means === "peer-unreachable")];
  }
  const attempt = id === "join-failed" ? history.last("peer-disconnected") : undefined;
  return attempt === undefined ? hits : [...hits, attempt];
}
