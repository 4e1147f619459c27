/** The members' Raft logs and messages, the trace of a request, and step mode. */
import * as v from "valibot";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { keyedList, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";

export const LOG_WINDOW = 512;
/** Maximum overwritten entries in a LogView. The oldest are dropped first. */
export const OVERWRITTEN_WINDOW = 64;

export type EntryState = "pending" | "durable" | "overwritten";

/** One entry of a member's Raft log. */
export const logEntryView = v.object({
  index: finite,
  term: finite,
  operation: v.string(),
  key: v.string(),
  bytes: finite,
  at: finite,
});
export type LogEntryView = Infer<typeof logEntryView>;

/** The newest entries of a member's Raft log (at most LOG_WINDOW), ascending, and those recently overwritten. */
export const logView = v.object({
  host: v.string(),
  entries: keyedList(logEntryView, LOG_WINDOW, ({ index }) => index),
  overwritten: listUpTo(logEntryView, OVERWRITTEN_WINDOW),
  /** highest index known durable on this member */
  durableIndex: finite,
});
export type LogView = Infer<typeof logView>;

/** One step of a request, as reported by a member. */
const traceStep = v.object({
  step: v.picklist([
    "received",
    "proposed",
    "appended",
    "sent",
    "dropped",
    "arrived",
    "durable",
    "acknowledged",
    "committed",
    "applied",
    "answered",
    "watched",
    "failed",
  ]),
  /** the reporting host; "" for "watched", which comes from the lab's own watch */
  host: v.string(),
  /** hex ID of the member at the other end of the message; "" if the step is not a message */
  peer: v.string(),
  /** wall ms with fractions */
  at: finite,
  /** why it was dropped or failed; otherwise "" */
  detail: v.string(),
});
export type TraceStep = Infer<typeof traceStep>;

/** A request's path through the cluster, in chronological order. It contains only reported steps. */
export const raftRequestTrace = v.object({
  /** request ID in hex; term/index for an entry without a request */
  request: v.string(),
  operation: v.string(),
  key: v.string(),
  index: finite,
  term: finite,
  steps: keyedList(traceStep, MANY, ({ step, host, peer }) => `${step} ${host} ${peer}`),
});
export type RaftRequestTrace = Infer<typeof raftRequestTrace>;

/** A message between members (`from` and `to` are host names), for the animation. Sampled when there are too many. */
export const messageMark = v.object({
  id: finite,
  at: finite,
  from: v.string(),
  to: v.string(),
  type: v.string(),
  term: finite,
  index: finite,
  entries: finite,
  bytes: finite,
  reject: v.boolean(),
  outcome: v.picklist(["delivered", "dropped"]),
  reason: v.string(),
  /** number of similar messages on this route that were merged into this mark, payloads included; absent means one */
  like: v.exactOptional(finite),
});
export type MessageMark = Infer<typeof messageMark>;

/** A Raft message that step mode holds at its sender. */
const heldMessageView = v.object({
  /** unique in the lab: sending host/number */
  id: v.string(),
  at: finite,
  /** host */
  from: v.string(),
  /** hex ID of the receiver */
  to: v.string(),
  type: v.string(),
  term: finite,
  logTerm: finite,
  index: finite,
  /** the first entries that it carries */
  entries: listUpTo(v.object({ term: finite, operation: v.string(), key: v.string() }), MANY),
  entryCount: finite,
  commit: finite,
  reject: v.boolean(),
});
export type HeldMessageView = Infer<typeof heldMessageView>;

/** Step mode: while it is on, Raft's timers are paused and its messages are held. */
export const stepModeView = v.object({
  stepping: v.boolean(),
  /** in the order sent */
  letters: keyedList(heldMessageView, MANY, ({ id }) => id),
});
export type StepModeView = Infer<typeof stepModeView>;
