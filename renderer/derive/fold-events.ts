/** Folds the repeats of an event into its first occurrence, so that a recurring event does not hide all others. */
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";

export interface FoldedEvent {
  /** The first occurrence. It identifies the line, so a line stays in place and selected while it repeats. */
  readonly event: TimelineEvent;
  readonly times: number;
  /** wall ms of the last occurrence */
  readonly lastAt: number;
}

/** With "service", a component's recovery cannot be folded into a line from before its failure. */
const CHANGING_KINDS: ReadonlySet<string> = new Set<TimelineEvent["kind"]>([
  "command",
  "fault",
  "membership",
  "service",
]);
const CHANGING_EVENTS: ReadonlySet<string> = new Set<TimelineEvent["what"]>([
  "leader-elected",
  "leader-lost",
  "stepped-down",
  "alarm-disarmed",
  "up",
]);
/** Measured durations differ between repeats. */
const DURATION = /\b\d[\d.,]* m?s\b/g;

/**
 * An event that follows a change, such as a command, a fault or an election, may be its effect. It gets a new line.
 * @param events sorted by time, newest last; the result is too
 */
export function foldEvents(events: readonly TimelineEvent[]): FoldedEvent[] {
  const lines: { event: TimelineEvent; times: number; lastAt: number }[] = [];
  const sinceChange = new Map<string, (typeof lines)[number]>();
  for (const event of events) {
    const changes = CHANGING_KINDS.has(event.kind) || CHANGING_EVENTS.has(event.what);
    const key = `${event.host} ${event.term} ${changes ? event.text : event.text.replace(DURATION, "")}`;
    const same = sinceChange.get(key);
    if (same !== undefined && (!changes || sinceChange.size === 1)) {
      same.times += 1;
      same.lastAt = event.at;
      continue;
    }
    if (changes) sinceChange.clear();
    const line = { event, times: 1, lastAt: event.at };
    lines.push(line);
    sinceChange.set(key, line);
  }
  return lines;
}
