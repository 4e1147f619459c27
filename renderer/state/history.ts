/**
 * The history of terms and faults for the time strip. It comes from the timeline until the window connects, and from
 * observed state after that. Pure functions over short lists.
 */
import type { LabState } from "../../core/contract/state.ts";
import type { ActiveFault } from "../../core/contract/faults/state.ts";
import { ends } from "../../core/contract/timeline/causes.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
import { clusterStatusOf, votersOf } from "../derive/cluster-status.ts";
import { faultOnsetsOf } from "../derive/down-members.ts";

/** A term, with or without a leader, starting at `at`. */
export interface TermSpan {
  readonly at: number;
  readonly term: number;
  readonly led: boolean;
}

/** `until` is null while the fault is active. */
export interface FaultSpan {
  readonly id: string;
  readonly since: number;
  readonly until: number | null;
}

/** The time strip's data for a recording. */
export interface RecordedAxis {
  readonly terms: readonly TermSpan[];
  readonly faults: readonly FaultSpan[];
  readonly events: readonly TimelineEvent[];
}

/** A state with its timestamp. */
export interface Moment {
  readonly at: number;
  readonly state: LabState;
}

const SPANS_MAX = 300;

/** Members report in overlapping batches, so a timeline is not in time order. */
const inTimeOrder = (events: readonly TimelineEvent[]): TimelineEvent[] =>
  events.toSorted((a, b) => a.at - b.at || a.id - b.id);

/** The faults that are over. A member that is still down when its lab is reopened begins a new span then. */
export function faultsOfTimeline({ timeline, lab }: LabState): FaultSpan[] {
  if (lab.concealed === true) return [];
  const events = inTimeOrder(timeline);
  return events
    .flatMap((event, index) => {
      const isDown = event.what === "down" || event.what === "part-down";
      if (!isDown && !event.what.endsWith("-fault")) return [];
      const end = events.find((later, at) => at > index && (ends(later, event) || (isDown && "closedAt" in later)));
      return end === undefined ? [] : { id: `event-${event.id}`, since: event.at, until: end.at };
    })
    .slice(-SPANS_MAX);
}

/** A leader counts until it steps down, goes down, or has too few followers. A single follower that loses it changes nothing. */
export function spansOfTimeline(state: LabState): TermSpan[] {
  const spans: TermSpan[] = [];
  const voters = votersOf(state).map(({ host }) => host);
  /** the members that do not follow the leader */
  const away = new Set<string>();
  let leader = "";
  for (const event of inTimeOrder(state.timeline)) {
    const { at, host, kind, what } = event;
    const last = spans.at(-1);
    // The members of a reopened lab have restarted.
    if (event.closedAt !== undefined && last?.led === true) spans.push({ at, term: last.term, led: false });
    const term = what === "down" ? (last?.term ?? 0) : event.term;
    const isAboutLeader = what === "down" || (what !== "hands-over" && (kind === "election" || kind === "leader"));
    // Only a restored cluster elects a leader in a lower term.
    const isStale = term < (last?.term ?? 0) && what !== "leader-elected";
    if (!isAboutLeader || term <= 0 || isStale) continue;
    const led = what === "leader-followed" || (kind === "leader" && event.tone !== "warn" && event.tone !== "bad");
    if (led && what !== "leader-followed") leader = host;
    if (led) away.delete(host);
    else away.add(host);
    const hasMajority = voters.filter((voter) => !away.has(voter)).length > voters.length / 2;
    if (!led && last?.led === true && hasMajority && host !== leader && what !== "stepped-down") continue;
    if (last?.term !== term || last.led !== led) spans.push({ at, term, led });
  }
  return spans.slice(-SPANS_MAX);
}

/** @returns the same list if nothing changed */
export function withObservation(
  spans: readonly TermSpan[],
  at: number,
  term: number,
  led: boolean,
): readonly TermSpan[] {
  const last = spans.at(-1);
  if (term === 0 || (last !== undefined && last.term === term && last.led === led)) return spans;
  return [...spans, { at: Math.max(at, last?.at ?? 0), term, led }].slice(-SPANS_MAX);
}

/** @returns the same list if nothing changed */
export function withFaults(
  spans: readonly FaultSpan[],
  faults: readonly Pick<ActiveFault, "id" | "since">[],
  now: number,
): readonly FaultSpan[] {
  const active = new Set(faults.map((fault) => fault.id));
  const open = new Set(spans.filter((span) => span.until === null).map((span) => span.id));
  if (active.size === open.size && [...active].every((id) => open.has(id))) return spans;
  const closed = spans.map((span) => (span.until === null && !active.has(span.id) ? { ...span, until: now } : span));
  const added = faults
    .filter((fault) => !open.has(fault.id))
    .map((fault) => ({ id: fault.id, since: fault.since, until: null }));
  // A member can be listed as down again without having run in between. Its span then reopens.
  const others = closed.filter((span) => !added.some(({ id, since }) => id === span.id && since === span.since));
  return [...others, ...added].slice(-SPANS_MAX);
}

/**
 * Builds the time strip from some states of a recording, including the last one. Terms come from their overlapping
 * timelines; faults are only as precise as the given states.
 */
export function axisOf(moments: readonly Moment[]): RecordedAxis {
  const last = moments.at(-1);
  const events = new Map<number, TimelineEvent>();
  let terms: readonly TermSpan[] = [];
  let faults: readonly FaultSpan[] = [];
  for (const { at, state } of moments) {
    for (const event of state.timeline) events.set(event.id, event);
    faults = withFaults(faults, faultOnsetsOf(state), at);
  }
  if (last !== undefined) {
    const { term, leader } = clusterStatusOf(last.state);
    terms = withObservation(
      spansOfTimeline({ ...last.state, timeline: [...events.values()] }),
      last.at,
      term,
      leader !== null,
    );
  }
  return { terms, faults, events: inTimeOrder([...events.values()]) };
}
