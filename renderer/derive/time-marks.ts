/** The commands and faults that are named on the time strip. */
import type { TypedCommand } from "../../core/contract/recording/state.ts";
import type { TimelineEvent } from "../../core/contract/timeline/state.ts";

export interface TimeMark {
  readonly at: number;
  readonly kind: "command" | "fault" | "undo";
  readonly text: string;
}

/** A command is typed before its mark, and a range that starts there should show the state before it. */
export const LEAD_MS = 2000;

/** A command that a user types only to tidy the terminal. */
const TIDYING = /^(?:clear|reset|exit)$/;

const isFault = ({ kind, what }: TimelineEvent): boolean => kind === "fault" || what === "down" || what === "part-down";

/** @returns the marks in the range, in chronological order */
export function timeMarks(
  commands: readonly TypedCommand[],
  events: readonly TimelineEvent[],
  from: number,
  to: number,
): TimeMark[] {
  return [
    ...commands
      .filter(({ text }) => !TIDYING.test(text))
      .map(({ at, text }): TimeMark => ({ at, kind: "command", text })),
    ...events.filter(isFault).map(({ at, host, kind, text, tone }): TimeMark => ({
      at,
      kind: tone === "good" ? "undo" : "fault",
      text: kind === "fault" || host === "" ? text : `${host}: ${text}`,
    })),
  ]
    .filter(({ at }) => at >= from && at <= to)
    .sort((a, b) => a.at - b.at);
}
