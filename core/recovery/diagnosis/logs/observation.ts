/** What the logs show if they show no cause: the most telling symptom. */
import { unknownFailure } from "./causes.ts";
import { exitText } from "./exit-verdict.ts";
import { type Exit, exitsOf } from "./exits.ts";
import { type History, interval } from "./history.ts";
import { type Hit, isRecognized, REPEATS } from "./member-log.ts";
import { isFatal, type Meaning, PROBLEMS, type SymptomId, SYMPTOM_GROUPS, SYMPTOMS } from "./problems.ts";
import { isProgram, PROGRAM_NAMES } from "./programs.ts";

/** A symptom that lasts recurs sooner. The kubelet's longest back-off is five minutes. */
const QUIET_MS = 10 * 60_000;
const LISTED_MAX = 5;
const PEER_IS_FINE: readonly Meaning[] = ["peer-connected", "peer-removed"];

export interface Observation {
  /** one or two sentences */
  readonly text: string;
  /** Otherwise the logs show nothing wrong. */
  readonly isSymptom: boolean;
  /** what the text is about, which decides the next step */
  readonly about?: Meaning;
  readonly exit?: Exit;
  /** where to look next */
  readonly host?: string | undefined;
}

type Finder = (history: History) => Observation | undefined;

const symptom = (text: string, about: Meaning, host?: string): Observation => ({ text, isSymptom: true, about, host });

export function endingOf(history: History): "signal" | "exited" | "starting" | "unknown" | "serving" {
  const [started, ready, signal] = [
    history.last("process-started"),
    history.last("ready"),
    history.last("stopped-by-signal"),
  ];
  if (history.isAfter(signal, started) && history.isAfter(signal, ready)) return "signal";
  if (history.isAfter(history.last("process-exited"), ready)) return "exited";
  if (history.isAfter(started, ready)) return "starting";
  return ready === undefined || history.isAfter(history.last("leader-lost"), history.last("leader-elected"))
    ? "unknown"
    : "serving";
}

/** Whether the member's process still ran when its log ended. A rotated log may no longer have its start. */
export function isRunning(history: History): boolean {
  const hasFailed = history.lasting.some(({ means }) => isFatal(means)) || unknownFailure(history) !== undefined;
  return history.isMember && !hasFailed && ["serving", "unknown"].includes(endingOf(history));
}

/** The newest occurrence about each topic, if the symptom lasts to the end of the log. */
function lastingHits(history: History, id: SymptomId): Hit[] {
  const hits = history.tallies
    .filter(({ message }) => message.means === id)
    .map((tally) => tally.hits.at(-1)!)
    .filter((hit) => !history.isOver(hit) && !(interval(hit, history.end) > QUIET_MS))
    .filter(
      (hit) => hit.topic === "" || !PEER_IS_FINE.some((means) => history.isAfter(history.last(means, hit.topic), hit)),
    );
  const count = history.all(id).filter((hit) => !(interval(hit, history.end) > QUIET_MS)).length;
  return endingOf(history) === "serving" && count < REPEATS ? [] : hits;
}

function topicsOf(hits: readonly Hit[]): string[] {
  return [...new Set(hits.map(({ topic }) => topic))].filter((topic) => topic !== "");
}

function listed(topics: readonly string[]): string {
  const more = topics.length > LISTED_MAX ? [`${topics.length - LISTED_MAX} more`] : [];
  return new Intl.ListFormat("en").format([...topics.slice(0, LISTED_MAX), ...more]);
}

function addressOf(hits: readonly Hit[]): string | undefined {
  return topicsOf(hits)
    .map((topic) => /^(.+):\d+$/.exec(topic)?.[1])
    .find((name) => name !== undefined && !/^(?:127\.|localhost$|\[::1\]|0\.0\.0\.0)/.test(name));
}

/** A client that uses a loopback address runs on the member's host. */
function hostOf(history: History, hits: readonly Hit[] = []): string | undefined {
  return addressOf(hits) ?? (/^(?:localhost|$)/.test(history.source) ? undefined : history.source);
}

function crashLoop(pods: readonly string[]): string {
  const [, name, namespace, uid] = pods.map((pod) => /^(.+)_(.+)\((.+)\)$/.exec(pod)).find(Boolean) ?? [];
  if (name !== undefined) return ` Its log is in /var/log/pods/${namespace}_${name}_${uid}/etcd.`;
  return pods.length === 0 ? "" : ` That affects ${listed(pods)}.`;
}

const at = (topics: readonly string[]): string => (topics.length === 0 ? "" : ` at ${listed(topics)}`);

/** For the symptoms whose verdict says more than their summary. */
const WORDINGS: Readonly<Partial<Record<SymptomId, (topics: readonly string[]) => string>>> = {
  "etcdctl-conflict": (topics) =>
    `etcdctl did not run, because a flag conflicts with the variable ${listed(topics)}. Unset the variable, or leave the flag out.`,
  "crash-loop": (topics) => SYMPTOMS["crash-loop"] + crashLoop(topics),
  "api-server-refused": () => `${SYMPTOMS["api-server-refused"]} No cause was recognized.`,
  "connection-refused": (topics) => `etcd does not listen${at(topics)}: connections are refused.`,
  "connection-timeout": (topics) =>
    `etcd cannot be reached${at(topics)}. Its host is down, or a firewall blocks the connections.`,
};

const ofEtcd = (group: object): Finder[] =>
  (Object.keys(group) as SymptomId[]).map((id) => (history) => {
    const hits = lastingHits(history, id);
    if (hits.length === 0) return undefined;
    return symptom(WORDINGS[id]?.(topicsOf(hits)) ?? SYMPTOMS[id], id, hostOf(history, hits));
  });

/** The log's host can be a worker, so only a rule's own topic names a host. */
const ofControlPlane = (group: object): Finder[] =>
  (Object.keys(group) as SymptomId[]).map((id) => (history) => {
    const last = history.last(id);
    const isFatalLine = lastingExits(history).some(({ lines }) => lines[0].line === last?.line);
    const lasts = isFatalLine || lastingHits(history, id).length > 0;
    return lasts ? symptom(WORDINGS[id]?.([]) ?? SYMPTOMS[id], id, addressOf([last!])) : undefined;
  });

function ending(name: ReturnType<typeof endingOf>, about: Meaning, text: string): Finder {
  return (history) => (endingOf(history) === name ? symptom(text, about, hostOf(history)) : undefined);
}

const unknownError: Finder = (history) => {
  const failure = unknownFailure(history);
  return failure && symptom(`The log has a fatal error that is not recognized: ${failure.text}`, "fatal-error");
};

/** Too few elections for the cause `no-quorum`, as in a short excerpt. */
const openElection: Finder = (history) => {
  const election = history.all("no-quorum").findLast(({ text }) => text.includes("is starting a new election"));
  if (election === undefined || history.isOver(election)) return undefined;
  const term = /at term \d+/.exec(election.text)?.[0];
  const text = `A member began an election${term === undefined ? "" : ` ${term}`}, and the log shows no leader after it. If that lasts, the member has no quorum: too few of the other members answer.`;
  return symptom(text, "no-quorum");
};

const lastingExits = (history: History): Exit[] => exitsOf(history).filter(({ isOver }) => !isOver);

function exit(leads: (exit: Exit) => boolean): Finder {
  return (history) => {
    const found = lastingExits(history).find(leads);
    if (found === undefined) return undefined;
    const host = found.program === "kubectl" ? undefined : hostOf(history);
    return { ...symptom(exitText(found), "fatal-line", host), exit: found };
  };
}

/** A tool reports what it saw of a component, so a symptom of that component says more. */
const isComponent = (program: string): boolean =>
  isProgram(program) && !["etcd", "kubectl", "kubeadm"].includes(program);

/** The endpoints with one of these results, unless a later check has one of the others. */
function endpoints(history: History, results: readonly Meaning[], others: readonly Meaning[]): string[] {
  const hits = results.flatMap((means) => history.all(means));
  return topicsOf(hits.filter((hit) => others.every((other) => history.isAfter(hit, history.last(other, hit.topic)))));
}

const ANSWERS: readonly Meaning[] = ["endpoint-healthy", "endpoint-answered", "endpoint-leads"];
const hasHealthyEndpoint = (history: History): boolean =>
  endpoints(history, ["endpoint-healthy"], ["endpoint-unhealthy"]).length > 0;

const endpointCheck: Finder = (history) => {
  const failed = endpoints(history, ["endpoint-unhealthy"], ANSWERS);
  if (failed.length === 0) return undefined;
  const total = failed.length + endpoints(history, ANSWERS, ["endpoint-unhealthy"]).length;
  const subject = total === 1 ? "The endpoint" : `${failed.length} of ${total} endpoints`;
  // A health check needs a quorum, but a status does not.
  const quorum = hasHealthyEndpoint(history)
    ? "The cluster has a quorum, because another endpoint is healthy."
    : failed.length === total
      ? "etcd is down or has no quorum, or etcdctl has a wrong URL or certificate."
      : "The output does not show whether the others have a quorum.";
  const host = hostOf(history, [history.last("endpoint-unhealthy", failed[0])!]);
  return symptom(`${subject} failed etcdctl's check: ${listed(failed)}. ${quorum}`, "endpoint-unhealthy", host);
};

const severalLeaders: Finder = (history) => {
  const leaders = endpoints(history, ["endpoint-leads"], ["endpoint-answered", "endpoint-unhealthy"]);
  const text = `Several endpoints report that they are the leader: ${listed(leaders)}. Unless they are addresses of one member, they belong to separate clusters.`;
  return leaders.length > 1 ? symptom(text, "endpoint-leads") : undefined;
};

/** The first that applies to any log is reported. */
const FINDERS: readonly Finder[] = [
  exit(({ program, failedStep }) => isProgram(program) && failedStep !== undefined),
  unknownError,
  ...ofControlPlane(SYMPTOM_GROUPS.reasons),
  exit(({ program, hasReason }) => isComponent(program) && hasReason),
  ending("signal", "stopped-by-signal", PROBLEMS["stopped-by-signal"].summary),
  severalLeaders,
  endpointCheck,
  ...ofEtcd(SYMPTOM_GROUPS.etcdFails),
  ending("exited", "process-exited", "etcd exited or is unhealthy. No cause was recognized."),
  ending("starting", "process-started", "The log ends before etcd served clients."),
  openElection,
  ...ofEtcd(SYMPTOM_GROUPS.etcdIsUnavailable),
  exit(({ program, lines }) => isComponent(program) && lines[0].means === "unit-failed"),
  ...ofControlPlane(SYMPTOM_GROUPS.componentFails),
  ...ofEtcd(SYMPTOM_GROUPS.etcdIsDegraded),
  ...ofControlPlane(SYMPTOM_GROUPS.componentWaits),
  exit(() => true),
];

export function observe(histories: readonly History[]): Observation {
  const withHits = histories.filter(({ tallies }) => tallies.length > 0);
  for (const find of FINDERS)
    for (const history of withHits) {
      const found = find(history);
      if (found !== undefined) return withFatalLine(found, [history, ...withHits]);
    }
  const nothing = (text: string): Observation => ({ text, isSymptom: false });
  const recognized = histories.filter(({ logs }) => logs.some(isRecognized));
  const members = recognized.filter(({ isMember }) => isMember);
  if (members.length > 0 && members.every((history) => endingOf(history) === "serving"))
    return nothing("etcd started and served clients, and no known failure lasts to the end of the log.");
  if (members.length === 0 && recognized.some(hasHealthyEndpoint))
    return nothing("Every endpoint that etcdctl checked is healthy.");
  const component = histories
    .flatMap(({ programs }) => [...programs])
    .find((one) => one !== "etcd" && one !== "kubernetes");
  const text =
    component !== undefined && members.length === 0
      ? `${PROGRAM_NAMES[component]} wrote this text. It has no known failure that lasts, and does not show whether etcd is healthy.`
      : recognized.length === 0
        ? "No line of the text is a known message of etcd or of a control plane."
        : "The log has no known failure that lasts, but does not show that etcd is healthy either.";
  return nothing(text);
}

function withFatalLine(observation: Observation, histories: readonly History[]): Observation {
  const lines = histories.flatMap(lastingExits).map(({ lines: [line] }) => line);
  const line = lines.find(({ means }) => means === "fatal-line") ?? lines[0];
  if (line === undefined || lines.some(({ text }) => observation.text.includes(text))) return observation;
  return { ...observation, text: `${observation.text} The last fatal line is: ${line.text}` };
}
