/** Strings of the History tab of the Your cluster view. */
import { plural } from "../../core/base/text/numbers.ts";
import type { HistoryChange, HistoryPoint, HistoryReach } from "../../core/contract/backups/history.ts";
import type { TimelineBar, TimelineOverview, TimelineSpan } from "../../core/contract/backups/timeline.ts";
import { STEP_PRECONDITION, type UndoChoice } from "../../core/contract/backups/undo.ts";
import { timeText } from "../../core/contract/backups/inferred-time.ts";
import { count, dateTime, zone } from "../derive/format.ts";
import { list } from "./wording.ts";

type Axis = TimelineOverview["axis"];

const UNITS_MS = [
  ["day", 86_400_000],
  ["hour", 3_600_000],
  ["minute", 60_000],
  ["second", 1000],
] as const;
const VERBS = {
  created: "Created",
  changed: "Changed",
  deleting: "Its deletion began",
  deleted: "Deleted",
  written: "Created or changed",
} satisfies Record<HistoryChange["change"], string>;

function pointText({ revision, time }: HistoryPoint): string {
  return `revision ${count(revision)}${time === null ? "" : ` (${timeText(time, dateTime)})`}`;
}

function spanText({ start, end }: TimelineSpan, axis: Axis): string {
  if (axis === "time")
    return `${dateTime(start, zone(end))} to ${dateTime(end).replace(dateTime(start).slice(0, 11), "")}`;
  return end - start === 1 ? `Revision ${count(start)}` : `Revisions ${count(start)} to ${count(end - 1)}`;
}

function widthText({ start, end }: TimelineSpan, axis: Axis): string {
  const [unit, size] = axis === "time" ? UNITS_MS.find(([, ms]) => (end - start) % ms === 0)! : ["revision", 1];
  return plural((end - start) / size, unit);
}

export const historyText = {
  open: "See what changed",
  running: "Listing the changes",
  reach: {
    title: ({ from, to }: HistoryReach) =>
      from.revision >= to.revision
        ? `No history: this input has only ${pointText(to)}`
        : `The history reaches from ${pointText(from)} to ${pointText(to)}`,
  },
  older: {
    hint: "To fill in the unknown values, open an older snapshot too, and then choose it here.",
    label: "Take unknown values from",
    none: "No older snapshot",
    reading: "Reading the history again...",
    cancel: "Cancel",
  },
  histogram: {
    label: (axis: Axis) =>
      `Changes by ${axis}. Left and Right select a bar, Shift selects several, Enter zooms in, and Escape goes back.`,
    hint: (bar: TimelineSpan, axis: Axis) =>
      `A bar is ${widthText(bar, axis)}. Click, drag or use the arrow keys to narrow the list.`,
    /** @param bars adjacent */
    bars(bars: readonly TimelineBar[], axis: Axis): string {
      const [changes, deletions] = (["changes", "deletions"] as const).map((part) =>
        bars.reduce((sum, bar) => sum + bar[part], 0),
      ) as [number, number];
      const span = spanText({ start: bars[0]!.start, end: bars.at(-1)!.end }, axis);
      return `${span}: ${plural(changes, "change")}${deletions > 0 ? `, including ${plural(deletions, "deletion")}` : ""}`;
    },
    tick: (position: number, axis: Axis) => (axis === "time" ? dateTime(position) : `revision ${count(position)}`),
    zoomIn: "Zoom in",
    whole: "Show the whole history",
    writes: "writes",
    deletions: "deletions",
  },
  search: (kubernetes: boolean) => (kubernetes ? "Search by name, namespace, kind or field manager" : "Search by key"),
  routine: "Include leases, events and status updates",
  withoutRoutine: "Leave out routine writes",
  list: "Changes, newest first. Right expands a cascade, and Left collapses it. Space selects a change for an undo.",
  columns: { time: (named: string) => `inferred time (${named})`, revision: "revision", change: "change" },
  /** Without the year, which the reach has. */
  point: ({ revision, time }: HistoryPoint, named: string) =>
    time === null ? count(revision) : timeText(time, (at) => dateTime(at, named)).slice(5),
  more: (n: number) => `+${count(n)}`,
  cascade: (n: number, expanded: boolean) =>
    `${plural(n, "change")} followed from it, ${expanded ? "expanded" : "collapsed"}`,
  count: (n: number) => plural(n, "row"),
  counted({ leases, events, statusUpdates }: TimelineOverview["counted"]): string {
    const parts = [
      [leases, "lease write"],
      [events, "event write"],
      [statusUpdates, "status update"],
    ] as const;
    const counts = parts.filter(([n]) => n > 0).map(([n, noun]) => plural(n, noun));
    return counts.length === 0 ? "" : `Not listed: ${list(counts)}`;
  },
  isChecked: "Selected for the undo:",
  undoChecked: (n: number) => `Undo ${plural(n, "change")}...`,
  none: "No changes to list",
  noMatches: "No changes match",
  showAll: "Show all changes",
  select: "Select a change",
  selectHint:
    "Its diff appears here, with the values of Secrets masked. You can then undo it. To undo several changes together, check their boxes.",
  detail: {
    label: "Change",
    what: (change: HistoryChange) => `${VERBS[change.change]} at ${pointText(change)}.`,
    manager: (name: string) => `Field manager: ${name} (a program, not a person).`,
    undo: "Undo this change...",
    export: "Export as before this...",
    noVisibleChange: "No visible changes from the previous value.",
  },
  undo: {
    title: (revisions: readonly number[]) =>
      revisions.length === 1
        ? `Undo the change at revision ${count(revisions[0]!)}`
        : revisions.length > 4
          ? `Undo ${count(revisions.length)} changes`
          : `Undo the changes at revisions ${list(revisions.map((revision) => count(revision)))}`,
    add: (revisions: readonly number[]) =>
      `Add ${revisions.length === 1 ? "revision" : "revisions"} ${list(revisions.map(String))} to this undo`,
    running: "Planning the undo",
    plan: "Plan",
    choices: "Your decision is needed",
    choose: ({ kind }: UndoChoice) =>
      ({
        conflict: "Undo this too",
        destructive: "Undo this too",
        creation: "Delete it",
        immutable: "Delete it, and create it again",
        breaking: "Undo this anyway",
      })[kind],
    values: { before: "Before the change", after: "After the change", now: "Now" },
    absent: "(absent)",
    nothing: (isDecided: boolean) =>
      isDecided ? "In this copy, nothing is left to undo." : "Unless you choose something above, nothing is undone.",
    leftAlone: (n: number) => `Left alone (${count(n)})`,
    andMore: (n: number) => `and ${count(n)} more`,
    commands: { dryRun: "Try it", apply: "Apply it", takeBack: "Take it back" },
    notTakenBack: {
      some: "Taking it back keeps the objects that the undo created, because they may have new data.",
      none: "The script cannot take this undo back, because the objects that it creates may get new data. Delete them yourself if you no longer want them.",
    },
    hint: `Nothing changes until you run the script. ${STEP_PRECONDITION}`,
    saved: (file: string) => `${file} can have the values of Secrets, so keep it private and delete it afterward.`,
    save: "Save script",
  },
} as const;
