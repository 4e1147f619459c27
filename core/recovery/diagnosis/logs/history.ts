/** One member's logs in the order of time, and which of its problems still last when they end. */
import type { Facts } from "./facts.ts";
import { type Hit, type MemberLog, REPEATS, type Tally } from "./member-log.ts";
import { containerAt } from "./pod-logs.ts";
import { type ContextId, isFatal, isProblem, type Meaning, type ProblemId, problemOf } from "./problems.ts";
import type { Program } from "./programs.ts";

/** The prober reports its last result, which can be from before the peer connected. */
const PROBER_DELAY_MS = 6000;
/** Stops within this time are unlikely to be maintenance. */
const SHORT_RUN_MS = 15 * 60_000;
/** Lines within this time are one incident, such as a connection that both of its ends log. */
const INCIDENT_MS = 2000;
/** A running member takes a moment to learn that it was removed. */
const REMOVAL_MS = 10_000;
/** An operator disarms the alarm within this time after a defragmentation. */
const DISARM_MS = 10 * 60_000;
/** Kubernetes writes every few seconds, so this long without a refusal shows that writes succeed. */
const NO_REFUSAL_MS = 60_000;
const DISORDER_MS = { min: 60_000, max: 180 * 86_400_000 } as const;
/** Members start one after the other, so each briefly lacks its peers. */
const STARTUP_NOISE: readonly Meaning[] = ["no-quorum", "peer-unreachable"];
export const CERTIFICATES: readonly Meaning[] = [
  "certificate-expired",
  "certificate-not-yet-valid",
  "certificate-name-mismatch",
];
export const REJECTIONS: readonly Meaning[] = [...CERTIFICATES, "certificate-rejected", "tls-mismatch"];
/** What etcd and the other components log while an API server fails. */
const WITHOUT_API_SERVER: readonly Meaning[] = [...REJECTIONS, "api-server-refused"];
/** An API server starts in spite of these. */
const ALARMS: readonly Meaning[] = ["nospace", "data-inconsistent"];

export function isBetweenPeers({ topic, text, outside }: Hit): boolean {
  return !outside && (topic !== "" || /peer|cluster response|DNSNames/.test(text));
}

function apiServerStarts(logs: readonly MemberLog[]): Hit[] {
  return logs
    .flatMap(({ tallies }) => tallies.flatMap(({ hits }) => hits))
    .filter(({ means, writer }) => means === "component-ready" && writer === "api-server");
}

export class History {
  readonly facts: Facts;
  /** False if only programs that use or watch etcd wrote the logs. */
  readonly isMember: boolean;
  /** the host or pod; "" if the logs do not show it */
  readonly source: string;
  /** whose lines the logs have */
  readonly programs: ReadonlySet<Program>;
  /** the newest line that was recognized */
  readonly end: Hit | undefined;
  /** From 3.6, etcd does not log that an alarm was raised or disarmed. */
  readonly logsAlarms: boolean;
  /** its name, host or ID; "" if the logs show none, or are not a member's */
  readonly member: string;
  readonly tallies: readonly Tally[];
  /** the newest occurrence of each message that shows a problem at the end of the logs */
  readonly lasting: readonly Hit[];
  private readonly shown: ReadonlySet<Meaning>;
  /** oldest first */
  private readonly hits: readonly Hit[];
  /** the position of each file in time */
  private readonly files: ReadonlyMap<string, number>;
  private readonly newest = new Map<string, Hit>();

  /** @param starts of the API servers in the whole input */
  constructor(
    readonly logs: readonly MemberLog[],
    private readonly starts: readonly Hit[] = apiServerStarts(logs),
  ) {
    const ordered = logs.toSorted((a, b) => endOf(a) - endOf(b));
    this.files = new Map(ordered.map(({ file }, position) => [file, position]));
    this.facts = ordered.reduce<Facts>((facts, log) => ({ ...facts, ...log.facts }), {});
    this.tallies = ordered.flatMap(({ tallies }) => tallies);
    this.hits = this.tallies.flatMap(({ hits }) => hits).sort((a, b) => this.compare(a, b));
    this.end = this.hits.at(-1);
    this.source = logs[0]!.source;
    this.programs = new Set(logs.flatMap(({ programs }) => [...programs]));
    this.isMember = this.hits.some(({ outside }) => !outside);
    this.member = this.isMember ? (this.facts.name ?? (this.source || (this.facts.id ?? ""))) : "";
    this.logsAlarms = !/^3\.([6-9]|\d\d)\./.test(this.facts.version ?? "");
    for (const hit of this.hits) {
      this.newest.set(hit.means, hit).set(`${hit.means} ${hit.topic}`, hit);
      if (isFatal(hit.means) || hit.means === "fatal-error" || hit.means === "no-quorum")
        this.newest.set("failure", hit);
    }
    const current = this.tallies.flatMap((tally) => this.lastingHit(tally) ?? []);
    const isolated = new Set<Meaning>(
      [...new Set(current.map(({ means }) => means))].filter(isProblem).filter((id) => this.isIsolated(id)),
    );
    this.lasting = current.filter(({ means }) => !isolated.has(means));
    const unusual = this.tallies
      .map(({ message }) => message)
      .filter(({ means, repeated }) => repeated !== true || !STARTUP_NOISE.includes(means));
    this.shown = new Set([...unusual, ...this.lasting].map(({ means }) => means));
  }

  last(means: Meaning, topic?: string): Hit | undefined {
    return this.newest.get(topic === undefined ? means : `${means} ${topic}`);
  }

  lastBefore(means: Meaning, limit: Hit): Hit | undefined {
    return this.all(means).findLast((hit) => this.isAfter(limit, hit));
  }

  /** The first and the last few occurrences of each of its messages, oldest first. */
  all(means: Meaning): Hit[] {
    return this.hits.filter((hit) => hit.means === means);
  }

  isAfter(hit: Hit | undefined, other: Hit | undefined): boolean {
    if (hit === undefined || other === undefined) return hit !== undefined;
    // `cat etcd.log etcd.log.1` puts older lines last. Syslog's dates also go back, by a year, on January 1.
    const earlier = interval(hit, other);
    return this.compare(hit, other) > 0 && !(earlier > DISORDER_MS.min && earlier < DISORDER_MS.max);
  }

  /** False for what healthy members log too, such as elections that found a leader. */
  shows(means: Meaning): boolean {
    return this.shown.has(means);
  }

  /** Whether the logs go on to show that this problem or exit is in the past. */
  isOver(hit: Hit): boolean {
    const { means } = hit;
    if (hit.message.endedBy?.some((context) => this.isAfter(this.last(context), hit)) === true) return true;
    if ((hit.outside && this.isOverForClient(hit)) || this.isOverForApiServer(hit)) return true;
    if (!isProblem(means) || isFatal(means))
      return (
        this.isAfter(this.last("ready"), hit) ||
        this.isInLaterRun(this.newest.get("failure"), hit) ||
        this.keptRunning(hit)
      );
    const { endedBy = [], persistent, quietMs = Infinity } = problemOf(means);
    if (endedBy.some((context) => this.ends(context, means, hit))) return true;
    // The initial corruption check raises no alarm: it runs again at each start.
    const survivesRestart = persistent === true && !/inconsistency with peers|different hash/.test(hit.text);
    if (!survivesRestart && this.isInLaterRun(this.last("ready"), hit)) return true;
    return interval(hit, this.end) > (hit.message.quietMs ?? quietMs);
  }

  /** Whether a warning that recurs while its problem lasts did not, and the member went on serving. */
  isIsolated(id: ProblemId): boolean {
    if (problemOf(id).quietMs === undefined) return false;
    const recent = this.hits.filter((hit) => hit.means === id && !this.isOver(hit));
    const hasMore = this.tallies.some(({ message, count, hits }) => message.means === id && count > hits.length);
    const isOneIncident = !hasMore && interval(recent[0], recent.at(-1)) < INCIDENT_MS;
    return (recent.length < REPEATS || isOneIncident) && this.servesAfter(recent.at(-1));
  }

  /** A member that refuses connections is not running, so what it answered before is in the past. */
  private isOverForClient(hit: Hit): boolean {
    const isAnswer = hit.message.means === "no-leader";
    return (
      this.isAfter(this.last("client-served"), hit) || (isAnswer && this.isAfter(this.last("connection-refused"), hit))
    );
  }

  /** An API server serves only after it has connected to etcd. Only times can order the lines of different programs. */
  private isOverForApiServer(hit: Hit): boolean {
    const isOwn = hit.writer === "api-server" && !ALARMS.includes(hit.means);
    const isAboutIt = WITHOUT_API_SERVER.includes(hit.means) && !isBetweenPeers(hit) && hit.writer !== "kubectl";
    return this.starts.some((start) =>
      isOwn ? this.files.has(start.file) && this.isAfter(start, hit) : isAboutIt && interval(hit, start) > 0,
    );
  }

  private servesAfter(hit: Hit | undefined): boolean {
    const [ready, elected] = [this.last("ready"), this.last("leader-elected")];
    const isSinceReady = (means: Meaning): boolean => this.isAfter(this.last(means), ready);
    const isUnresolved = (means: Meaning): boolean => isSinceReady(means) && this.isAfter(this.last(means), elected);
    if (isSinceReady("process-started") || isSinceReady("process-exited") || isSinceReady("server-exited"))
      return false;
    if (isUnresolved("no-quorum") || isUnresolved("leader-lost")) return false;
    return ready !== undefined || this.isAfter(this.last("routine"), hit) || this.isAfter(elected, hit);
  }

  private compare(a: Hit, b: Hit): number {
    return this.files.get(a.file)! - this.files.get(b.file)! || a.order - b.order;
  }

  /** The newest occurrence, if it shows a problem at the end of the logs. */
  private lastingHit(tally: Tally): Hit | undefined {
    const [{ becomes }, last] = [tally.message, tally.hits.at(-1)!];
    if (becomes === undefined) return this.lasts(tally) ? last : undefined;
    const recent = tally.hits.filter((hit) => !this.isOver(hit) && interval(hit, last) < SHORT_RUN_MS);
    const problem = { ...last, means: becomes.problem };
    return interval(recent[0], last) >= becomes.afterMs && !this.isOver(problem) ? problem : undefined;
  }

  private lasts({ message: { means, repeated, outside }, hits }: Tally): boolean {
    if (!isProblem(means)) return false;
    if (means === "stopped-by-signal" && outside !== true && !this.isStoppedEarly(hits)) return false;
    const hit = hits.at(repeated === true ? -REPEATS : -1);
    return hit !== undefined && !this.isOver(hit);
  }

  /** Some errors, such as a full disk during defragmentation, do not always stop etcd. */
  private keptRunning(hit: Hit): boolean {
    const routine = this.last("routine");
    return this.isAfter(routine, hit) && interval(hit, routine) > SHORT_RUN_MS;
  }

  private ends(context: ContextId, id: ProblemId, hit: Hit): boolean {
    switch (context) {
      case "peer-connected": {
        // Its replacement has another ID.
        if (id === "removed-peer") return this.isAfter(this.last(context), hit);
        const connected = hit.topic === "" ? undefined : this.last(context, hit.topic);
        if (!this.isAfter(connected, this.last("peer-disconnected", hit.topic))) return false;
        return (
          this.isAfter(connected, hit) || (id === "peer-unreachable" && interval(connected, hit) < PROBER_DELAY_MS)
        );
      }
      case "peer-removed":
        if (id === "removed-peer") return interval(this.last(context, hit.topic), hit) < REMOVAL_MS;
        return this.isAfter(this.last(context, id === "learner-stuck" ? undefined : hit.topic), hit);
      case "alarm-disarmed":
        return this.isAfter(this.last(context, id === "nospace" ? "NOSPACE" : "CORRUPT"), hit);
      case "defragmented":
        // Without a line for the disarmed alarm, this is the last sign of the fix.
        return !this.logsAlarms && (this.isAfter(this.last(context), hit) || this.stoppedAfterDefragmentation(hit));
      default:
        return this.isAfter(this.last(context), hit);
    }
  }

  /** Writes are still refused between the defragmentation and `alarm disarm`. */
  private stoppedAfterDefragmentation(refusal: Hit): boolean {
    return interval(this.last("defragmented"), refusal) < DISARM_MS && interval(refusal, this.end) > NO_REFUSAL_MS;
  }

  private isInLaterRun(later: Hit | undefined, hit: Hit): boolean {
    if (later === undefined || !this.isAfter(later, hit)) return false;
    return later.file === hit.file ? later.run !== hit.run : this.isAfter(this.last("process-started"), hit);
  }

  /** Every orderly shutdown is a signal. A static pod's log has only one run, so there one short run is enough. */
  private isStoppedEarly(signals: readonly Hit[]): boolean {
    const isStaticPod = (this.facts.serverCertificate ?? this.facts.peerCertificate)?.startsWith(
      "/etc/kubernetes/pki/",
    );
    return interval(isStaticPod === true ? this.last("ready") : signals.at(-REPEATS), signals.at(-1)) < SHORT_RUN_MS;
  }
}

/** Rotated files and the logs of earlier containers are joined, if their times show their order. */
export function historiesOf(logs: readonly MemberLog[]): History[] {
  const groups: MemberLog[][] = [];
  for (const log of logs) {
    const group = groups.find((others) => others.some((other) => isSameMember(log, other) && canOrder(log, other)));
    if (group === undefined) groups.push([log]);
    else group.push(log);
  }
  const starts = apiServerStarts(logs);
  return groups.map((group) => new History(group, starts));
}

function isSameMember(a: MemberLog, b: MemberLog): boolean {
  if (a.source !== "" && b.source !== "" && a.source !== b.source) return false;
  const same = (fact: keyof Facts): boolean => a.facts[fact] !== undefined && a.facts[fact] === b.facts[fact];
  if (isContinuation(a, b) || same("id") || same("peerUrls") || (same("name") && a.facts.name !== "default"))
    return true;
  const isUnnamed = a.facts.name === undefined || b.facts.name === undefined;
  return isUnnamed && a.source !== "" && a.source === b.source && !a.source.startsWith("localhost");
}

/** A container's 0.log and 1.log, or a file and its rotated copies. Logs of different members overlap in time. */
function isContinuation(a: MemberLog, b: MemberLog): boolean {
  const seriesOf = ({ file }: MemberLog): string | undefined =>
    containerAt(file) ?? /^(.*?)(?:(?<=^|\/)\d+)?\.log(?:[.-][\d-]+)?(?:\.gz)?$/.exec(file)?.[1];
  if (a.file === b.file || seriesOf(a) === undefined || seriesOf(a) !== seriesOf(b)) return false;
  const names = [a.facts.name, b.facts.name];
  if (!names.includes(undefined)) return names[0] === names[1];
  const startOf = ({ tallies }: MemberLog): number =>
    Math.min(...tallies.map(({ hits }) => hits[0]!.time ?? hits[0]!.clock ?? Infinity));
  return endOf(a) <= startOf(b) || endOf(b) <= startOf(a);
}

function canOrder(a: MemberLog, b: MemberLog): boolean {
  const hasYear = ({ tallies }: MemberLog): boolean => tallies.some(({ hits }) => hits[0]!.time !== undefined);
  return a.file === b.file || (endOf(a) > 0 && endOf(b) > 0 && hasYear(a) === hasYear(b));
}

/** 0 if the log has no times */
function endOf({ tallies }: MemberLog): number {
  return Math.max(0, ...tallies.map(({ hits }) => hits.at(-1)!.time ?? hits.at(-1)!.clock ?? 0));
}

/** In milliseconds. NaN, with which every comparison is false, if the times are unknown or not comparable. */
export function interval(from: Hit | undefined, to: Hit | undefined): number {
  if (from === undefined || to === undefined) return NaN;
  const sameClock = (from.clock === from.time) === (to.clock === to.time);
  return sameClock ? (to.clock ?? NaN) - (from.clock ?? NaN) : (to.time ?? NaN) - (from.time ?? NaN);
}
