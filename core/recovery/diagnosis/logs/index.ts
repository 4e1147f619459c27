/** Turns the summaries of logs into their part of the report. */
import type {
  Cause,
  DiagnosisReport,
  Evidence,
  FixStep,
  LogEvent,
  LogReport,
  Symptom,
} from "../../../contract/diagnosis/report.ts";
import type { DetectedPlatform, Platform } from "../../../contract/diagnosis/platforms.ts";
import { adviceFor } from "../advice/index.ts";
import { type Given, nextStep } from "../advice/next-step.ts";
import { adviceOnProduct } from "../advice/products.ts";
import { findCauses, type LogCause, unknownFailure } from "./causes.ts";
import { exitsOf } from "./exits.ts";
import type { Facts } from "./facts.ts";
import { historiesOf, type History } from "./history.ts";
import { kindOf } from "./last-errors.ts";
import { type Hit, isRecognized, type MemberLog } from "./member-log.ts";
import { endingOf, isRunning, type Observation, observe } from "./observation.ts";
import { detectPlatform, productOf, UNSUPPORTED } from "./platform.ts";
import {
  isEvent,
  isProblem,
  isSymptom,
  type ProblemId,
  problemOf,
  PROBLEMS,
  type SymptomId,
  SYMPTOMS,
} from "./problems.ts";
import { PROGRAM_NAMES } from "./programs.ts";
import { newClusterOf } from "./restarts.ts";

const SYMPTOM_EVIDENCE_MAX = 3;
/** for each program */
const LAST_ERRORS_MAX = 3;
const EARLIER = "Earlier, but not at the end of the log: ";
const CAN_END: readonly SymptomId[] = [
  "fatal-error",
  "process-exited",
  "server-exited",
  "no-leader",
  "learner-behind",
  "connection-refused",
  "connection-timeout",
  "waiting-to-join",
  "health-check-failed",
  "client-error",
  "api-server-without-etcd",
  "api-server-refused",
];
const IDS = [...Object.keys(PROBLEMS), ...Object.keys(SYMPTOMS)] as (ProblemId | SymptomId)[];

export interface LogDiagnosis extends Pick<DiagnosisReport, "causes" | "symptoms" | "logs" | "notes" | "platform"> {
  /** what the logs show, for the verdict if there is no cause; undefined without logs */
  readonly observation: Observation | undefined;
  readonly next: FixStep;
  readonly members: readonly Facts[];
  /** the members that still ran at the end of their logs */
  readonly running: readonly History[];
}

/**
 * @param chosen by the user; otherwise the logs may show it
 * @param hasDirectory whether the input has a data directory too
 */
export function diagnoseLogs(
  logs: readonly MemberLog[],
  chosen: DetectedPlatform | undefined,
  hasDirectory: boolean,
): LogDiagnosis {
  // A directory of logs also has those of unrelated programs.
  const recognized = logs.filter(isRecognized);
  const platform = chosen ?? detectPlatform(recognized.length > 0 ? recognized : logs);
  const histories = historiesOf(logs);
  const found = findCauses(histories);
  const symptoms = IDS.flatMap((id) =>
    symptomOf(
      id,
      histories.filter((history) => !isCause(id, history, found) && !isEvidence(history.last(id), found)),
    ),
  );
  const product = productOf(logs, platform?.id);
  const programs = new Set(histories.flatMap((history) => [...history.programs]));
  const given = { platform: platform?.id, product, programs, hasDirectory };
  const observation = logs.length === 0 ? undefined : observe(histories);
  const unsupported = product && UNSUPPORTED[product];
  const causes = found.map((cause) => causeOf(cause, given));
  const quoted = [...causes.flatMap(({ evidence }) => evidence), ...symptoms.map(({ evidence }) => evidence[0]!)];
  const known = [...fatalLines(histories, quoted), ...newClusters(histories, found), ...symptoms];
  return {
    causes,
    symptoms: causes.length > 0 ? known : [...known, ...lastErrors(logs, known)],
    logs: histories.flatMap((history) => history.logs.map((log) => logReport(log, history, found))),
    notes: [...new Set(histories.flatMap((history) => notesOf(history, found, platform?.id)))],
    observation:
      observation && unsupported ? { ...observation, text: `${unsupported} ${observation.text}` } : observation,
    members: histories.map(({ facts }) => facts),
    running: histories.filter(isRunning),
    next: nextStep(observation, given),
    ...(platform && { platform }),
  };
}

/** Those that the report does not quote elsewhere. */
function fatalLines(histories: readonly History[], quoted: readonly Evidence[]): Symptom[] {
  const isQuoted = (hit: Hit): boolean => quoted.some(({ file, line }) => file === hit.file && line === hit.line);
  return histories
    .flatMap((history) => exitsOf(history).slice(0, SYMPTOM_EVIDENCE_MAX))
    .sort((a, b) => Number(a.isOver) - Number(b.isOver))
    .flatMap(({ lines: [line, before], isOver }) => {
      const prefix = isOver ? EARLIER : "";
      const summary = line.means === "unit-failed" ? "A unit of systemd failed." : "A program ended with an error.";
      const symptom = (id: string, text: string, hit: Hit | undefined): Symptom[] =>
        hit === undefined || isQuoted(hit)
          ? []
          : [{ id, summary: prefix + text, count: 1, evidence: [evidenceOf(hit)] }];
      return [
        ...symptom("fatal-line", summary, line),
        ...symptom("line-before-exit", "This was the unit's last line.", before),
      ];
    });
}

/** A symptom for each, because the text of a report shows one line of a symptom. */
function lastErrors(logs: readonly MemberLog[], known: readonly Symptom[]): Symptom[] {
  const seen = new Set(known.map(({ evidence }) => kindOf(evidence[0]!.text)));
  const errors = logs
    .flatMap(({ errors = [] }) => errors.toSorted((a, b) => a.line - b.line))
    .reverse()
    .sort((a, b) => (b.time ?? 0) - (a.time ?? 0))
    .filter(({ text }) => !seen.has(kindOf(text)) && seen.add(kindOf(text)));
  return [...Map.groupBy(errors, ({ program }) => program)].flatMap(([program, own]) =>
    own.slice(0, LAST_ERRORS_MAX).map(({ count, file, line, text }) => ({
      id: "last-error",
      summary: `${PROGRAM_NAMES[program]} logged this among its last errors.`,
      count,
      evidence: [{ file, line, text }],
    })),
  );
}

function newClusters(histories: readonly History[], causes: readonly LogCause[]): Symptom[] {
  const starts = histories
    .filter((history) => !isCause("member-data-lost", history, causes))
    .flatMap((history) => newClusterOf(history) ?? []);
  if (starts.length === 0) return [];
  const evidence = starts.slice(0, SYMPTOM_EVIDENCE_MAX).map(evidenceOf);
  const { time } = starts[0]!;
  const when = time === undefined ? "" : ` at ${new Date(time).toISOString().slice(0, 19).replace("T", " ")} UTC`;
  const summary = `etcd began a new cluster${when}, as it does at its first start. If the cluster is older, the member has lost its data.`;
  return [{ id: "new-cluster", summary, count: starts.length, evidence }];
}

function isCause(id: string, history: History, causes: readonly LogCause[]): boolean {
  return causes.some((cause) => cause.id === id && cause.histories.includes(history));
}

function isEvidence(hit: Hit | undefined, causes: readonly LogCause[]): boolean {
  return (
    hit !== undefined &&
    causes.some(({ evidence }) => evidence.some(({ file, order }) => file === hit.file && order === hit.order))
  );
}

function evidenceOf({ file, line, text }: Hit): Evidence {
  return { file, line, text };
}

function causeOf({ id, histories, evidence }: LogCause, given: Given): Cause {
  const members =
    id === "peer-unreachable" || id === "removed-peer" || id === "peer-url-taken"
      ? evidence.map(({ topic }) => topic)
      : histories.map(({ member }) => (problemOf(id).isOutside ? "" : member));
  return {
    id,
    summary: evidence[0]!.message.summary ?? PROBLEMS[id].summary,
    members: [...new Set(members)].filter((member) => member !== ""),
    evidence: evidence.map(evidenceOf),
    ...adviceOnProduct(adviceFor(id, histories[0]!, evidence, given.platform), given.product),
  };
}

function symptomOf(id: ProblemId | SymptomId, histories: readonly History[]): Symptom[] {
  const affected = histories.filter((history) => history.shows(id) && history.last(id) !== undefined);
  if (affected.length === 0) return [];
  const canEnd = isProblem(id) || CAN_END.includes(id);
  const isOver =
    canEnd &&
    affected.every(
      (history) => history.isOver(history.last(id)!) && !history.lasting.some(({ means }) => means === id),
    );
  // Every restart has a signal.
  if (isOver && id === "stopped-by-signal") return [];
  const tallies = affected.flatMap((history) => history.tallies).filter(({ message }) => message.means === id);
  const summary = isProblem(id) ? PROBLEMS[id].summary : SYMPTOMS[id];
  const isIsolated = isProblem(id) && affected.every((history) => history.isIsolated(id));
  const prefix = isOver ? EARLIER : isIsolated ? "Too rare to be a cause: " : "";
  return [
    {
      id,
      summary: prefix + summary,
      count: tallies.reduce((sum, { count }) => sum + count, 0),
      evidence: affected.slice(0, SYMPTOM_EVIDENCE_MAX).map((history) => evidenceOf(history.last(id)!)),
    },
  ];
}

/** Adds the newest occurrence of each message, because evidence is chosen from those. */
function timelineOf({ events, tallies }: MemberLog): MemberLog["events"] {
  const timeline = events.map((event) => ({ ...event }));
  for (const hit of tallies.map(({ hits }) => hits.at(-1)!)) {
    if (!isEvent(hit.means)) continue;
    if (events.some((event) => event.hit.order === hit.order)) continue;
    const run = timeline[events.findLastIndex((event) => event.hit.line <= hit.line)];
    if (run?.hit.means === hit.means && run.count > 1) run.count--;
    timeline.push({ hit, count: 1 });
  }
  return timeline.sort((a, b) => a.hit.line - b.hit.line);
}

function logReport(log: MemberLog, history: History, causes: readonly LogCause[]): LogReport {
  const eventOf = ({ hit, count }: MemberLog["events"][number]): LogEvent => {
    const { means, line, time, text } = hit;
    const id = (isProblem(means) || isSymptom(means)) && history.shows(means) ? means : "";
    const role = id === "" ? "context" : isCause(id, history, causes) && !history.isOver(hit) ? "cause" : "symptom";
    return { line, count, ...(time === undefined ? {} : { time }), role, id, text };
  };
  return {
    file: log.file,
    member: history.member,
    etcdVersion: log.facts.version ?? "",
    lines: log.lines,
    events: timelineOf(log).map(eventOf),
  };
}

function notesOf(history: History, causes: readonly LogCause[], platform: Platform | undefined): string[] {
  const notes: string[] = [];
  const checkAlarms = `Check with \`${platform === "talos" ? "talosctl etcd" : "etcdctl"} alarm list\`.`;
  const failure = unknownFailure(history);
  if (failure !== undefined) notes.push(`The error at ${failure.file}:${failure.line} is not recognized.`);
  if (history.shows("nospace") && !isCause("nospace", history, causes) && history.last("alarm-disarmed") === undefined)
    notes.push(`The log does not show whether the NOSPACE alarm was disarmed. ${checkAlarms}`);
  if (causes.length === 0 && !history.logsAlarms && endingOf(history) === "serving")
    notes.push(`etcd 3.6 and later can refuse writes with a NOSPACE alarm and log nothing. ${checkAlarms}`);
  const unknown = unknownPeers(history);
  if (unknown.length > 1)
    notes.push(
      `${history.member || "The member"} does not recognize ${unknown.length} different peers (${unknown.join(", ")}), so suspect its own member list and data directory first. Diagnose the logs and data directories of all members together.`,
    );
  return notes;
}

/** A member that is catching up learns of the newer members, and then connects to them. */
function unknownPeers(history: History): string[] {
  const topics = history.tallies
    .filter(({ message }) => message.means === "unknown-peer")
    .map(({ hits }) => hits[0]!.topic);
  return [...new Set(topics)].filter(
    (peer) => peer !== "" && history.isAfter(history.last("unknown-peer", peer), history.last("peer-connected", peer)),
  );
}
