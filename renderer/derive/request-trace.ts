/** Prepares a request trace for display: the time of each step, and the longest wait. */
import type { RecordedReplies } from "../../core/contract/recording/state.ts";
import type { RaftRequestTrace, TraceStep } from "../../core/contract/raft/state.ts";
import { text } from "../text/index.ts";

export interface TraceRow {
  readonly step: TraceStep;
  /** Milliseconds since the first step (`after`) and since the previous one (`gap`). */
  readonly after: number;
  readonly gap: number;
  readonly words: string;
}

export interface TraceSummary {
  readonly rows: readonly TraceRow[];
  /** ms from the first step to the last */
  readonly whole: number;
  /** Milliseconds from receiving the request to responding; null without a response. */
  readonly answered: number | null;
  /** Why the request was rejected; "" if it was not. */
  readonly refused: string;
  /** The step with the longest wait before the response; null if there was no wait. */
  readonly longest: TraceRow | null;
}

/** An entry's trace up to a point in a recording; null if none was recorded. */
export function recordedTrace(
  { at, answers }: { readonly at: number; readonly answers: RecordedReplies | undefined },
  index: number,
  term: number,
): RaftRequestTrace | null {
  const way = answers?.ways.findLast((one) => one.index === index && one.term === term);
  const steps = way?.steps.filter((step) => step.at <= at) ?? [];
  return way === undefined || steps.length === 0 ? null : { ...way, steps };
}

/** @param hostOf returns the host for a hexadecimal member ID, or "" if it is unknown */
export function summarizeTrace(way: RaftRequestTrace, hostOf: (id: string) => string): TraceSummary {
  const first = way.steps[0]?.at ?? 0;
  const rows = way.steps.map((step, at): TraceRow => {
    const peer = step.peer === "" ? "" : hostOf(step.peer) || step.peer;
    return {
      step,
      after: step.at - first,
      gap: step.at - (way.steps[at - 1]?.at ?? first),
      words: text.log.way.steps[step.step](step.host, peer),
    };
  });
  const taken = rows.find((row) => row.step.step === "received");
  const end = rows.find((row) => row.step.step === "answered" || row.step.step === "failed");
  const until = end === undefined ? rows.length : rows.indexOf(end) + 1;
  const longest = rows
    .slice(1, until)
    .reduce<TraceRow | null>((most, row) => (row.gap > (most?.gap ?? 0) ? row : most), null);
  return {
    rows,
    whole: rows.at(-1)?.after ?? 0,
    answered: end?.step.step === "answered" && taken !== undefined ? end.after - taken.after : null,
    refused: end?.step.step === "failed" ? end.step.detail : "",
    longest,
  };
}
