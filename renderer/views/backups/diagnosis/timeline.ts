/** Merges the events of the members' logs into one timeline. */
import type { Cause, LogEvent, LogReport } from "../../../../core/contract/diagnosis/report.ts";

type Causes = readonly Pick<Cause, "id" | "evidence">[];

export interface TimelineRow {
  readonly event: LogEvent;
  /** the index of its log */
  readonly lane: number;
  /** evidence: of the most likely cause, on any member */
  readonly mark: "evidence" | "other-cause" | "symptom" | "context";
  /** from 0 to 1: in the time that all logs span, or among the lines of a log that has no times */
  readonly position: number;
}

export interface Timeline {
  /** by time; logs without times come last */
  readonly rows: readonly TimelineRow[];
  /** undefined if no log has times */
  readonly span: readonly [from: number, to: number] | undefined;
}

export function timelineOf(logs: readonly LogReport[], causes: Causes): Timeline {
  const all = logs.flatMap((log, lane) => withTimes(log.events).map((timed) => ({ ...timed, log, lane })));
  const sorted = all.toSorted((a, b) => (a.time ?? Number.MAX_VALUE) - (b.time ?? Number.MAX_VALUE));
  const times = sorted.flatMap(({ time }) => time ?? []);
  const span = times.length === 0 ? undefined : ([times[0]!, times.at(-1)!] as const);
  const rows = sorted.map(({ event, time, log, lane }): TimelineRow => {
    const position =
      time === undefined ? share(event.line, log.events[0]!.line, log.events.at(-1)!.line) : share(time, ...span!);
    return { event, lane, mark: markOf(event, log, causes), position };
  });
  return { rows, span };
}

/** Each lane gets the shortest label that no other lane has: its member, or else the end of its file's path. */
export function laneLabels(logs: readonly Pick<LogReport, "member" | "file">[]): string[] {
  const labelAt = ({ member, file }: (typeof logs)[number], depth: number): string => {
    const parts = member === "" ? depth + 1 : depth;
    return [member, parts === 0 ? "" : file.split(/[/\\]/).slice(-parts).join("/")].filter(Boolean).join(", ");
  };
  return logs.map((log, lane) => {
    for (let depth = 0; depth <= log.file.split(/[/\\]/).length; depth++)
      if (logs.every((other) => other === log || labelAt(other, depth) !== labelAt(log, depth)))
        return labelAt(log, depth);
    return `${labelAt(log, 0)} (${lane + 1})`;
  });
}

function markOf({ id, line, role }: LogEvent, { file }: LogReport, causes: Causes): TimelineRow["mark"] {
  const citing = causes.find(({ evidence }) => evidence.some((one) => one.file === file && one.line === line));
  if (citing === undefined && role !== "cause") return role;
  return (citing?.id ?? id) === causes[0]?.id ? "evidence" : "other-cause";
}

/** A line without a time, such as a Go panic, stays after the line before it. */
function withTimes(events: readonly LogEvent[]): { readonly event: LogEvent; readonly time: number | undefined }[] {
  let time = events.find((event) => event.time !== undefined)?.time;
  return events.map((event) => ({ event, time: (time = event.time ?? time) }));
}

function share(value: number, from: number, to: number): number {
  return to > from ? (value - from) / (to - from) : 0.5;
}
