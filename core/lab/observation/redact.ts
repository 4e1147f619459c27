/**
 * Removes causes from what a lab reports, and keeps the symptoms: that a process exited stays, and why it exited goes.
 * Pure.
 */
import type { Change } from "../../contract/changes.ts";
import type { ActiveFault, FaultKind } from "../../contract/faults/state.ts";
import type { RaftRequestTrace } from "../../contract/raft/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";

/** Faults whose effect is obvious, so the learner may still inject and undo them. */
const OBVIOUS: ReadonlySet<FaultKind> = new Set<FaultKind>([
  "paused",
  "component-paused",
  "powered-off",
  "zone-off",
  "slow-motion",
  "step-mode",
  "controller-steps",
]);

/** @param since wall ms when the concealment began; earlier faults belong to the drill's setup */
export function isVisible(fault: ActiveFault, since: number): boolean {
  return OBVIOUS.has(fault.kind) && fault.since >= since;
}

/** "failed with exit code 1: unknown flag" becomes "failed with exit code 1". */
const withoutReason = (text: string): string => text.split(": ")[0]!;

/** A real member knows only that a message did not arrive. */
const dropReason = (reason: string): string => (reason === "cut" || reason === "loss" ? "unreachable" : reason);

function redactEvent(event: TimelineEvent, since: number): TimelineEvent[] {
  if (event.at < since || event.kind === "fault" || event.what === "slow-fsync") return [];
  if (event.what === "failed") return [{ ...event, text: "etcd failed" }];
  const isFailure = event.tone === "bad" && (event.kind === "process" || event.kind === "service");
  return [isFailure ? { ...event, text: withoutReason(event.text) } : event];
}

export function redactChange(change: Change, since: number): Change {
  if (change.type === "lab") return { ...change, lab: { ...change.lab, concealed: true } };
  if (change.type === "faults") return { ...change, faults: change.faults.filter((one) => isVisible(one, since)) };
  if (change.type === "timeline") return { ...change, events: change.events.flatMap((one) => redactEvent(one, since)) };
  if (change.type === "member") {
    const { expired: _, ...member } = change.member;
    return { ...change, member: { ...member, failure: "" } };
  }
  if (change.type === "services")
    return {
      ...change,
      services: change.services.map(({ staleCaches: _, ...one }) => ({ ...one, detail: withoutReason(one.detail) })),
    };
  if (change.type === "messages")
    return { ...change, marks: change.marks.map((mark) => ({ ...mark, reason: dropReason(mark.reason) })) };
  if (change.type === "traffic") return { ...change, marks: change.marks.filter(({ at }) => at >= since) };
  if (change.type === "kubernetes") return { ...change, requests: change.requests.filter(({ at }) => at >= since) };
  return change;
}

export function redactTrace(trace: RaftRequestTrace): RaftRequestTrace {
  return { ...trace, steps: trace.steps.map((step) => ({ ...step, detail: dropReason(step.detail) })) };
}
