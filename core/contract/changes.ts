/** The incremental updates that follow a snapshot. The list that has a change decides what is done with the change. */
import * as v from "valibot";
import { finite, listUpTo } from "../base/schema/fields.ts";
import { absentOrTrue, MANY } from "../base/schema/recorded.ts";
import type { Infer } from "../base/schema/validate.ts";
import { controlPlaneView, type ControlPlaneView, trafficMark } from "./control-plane/state.ts";
import type { ApiserverView, KubeRequest } from "./kubernetes/state.ts";
import type { LogLineView, MeterSample } from "./members/page.ts";
import { memberView } from "./members/state.ts";
import { LOG_WINDOW, logEntryView, messageMark } from "./raft/state.ts";
import { snapshotViews } from "./snapshots/state.ts";
import { labState } from "./state.ts";
import { timelineEvent } from "./timeline/state.ts";
import { watchingView } from "./watching/state.ts";

const { entries: state } = labState;

/** An absent part has not changed, so it gets no default. */
const changedParts = v.pipe(
  v.partial(controlPlaneView),
  v.transform((parts) => parts as Partial<ControlPlaneView>),
);

/** `reduce` applies these changes to the state. They are recorded. */
const STATE_CHANGES = [
  v.object({ type: v.literal("lab"), lab: state.lab }),
  v.object({ type: v.literal("member"), member: memberView }),
  v.object({ type: v.literal("member-removed"), host: v.string() }),
  v.object({ type: v.literal("mail"), mail: state.mail }),
  v.object({ type: v.literal("faults"), faults: state.faults }),
  // Entries were appended or overwritten on one member.
  v.object({
    type: v.literal("log"),
    host: v.string(),
    appended: listUpTo(logEntryView, LOG_WINDOW),
    /** entries with this index and above were overwritten before `appended` was added; 0 = none; 1 = another log begins */
    truncatedFrom: finite,
    /** entries below were compacted away on this member; 0 = no change */
    firstIndex: finite,
    durableIndex: finite,
  }),
  // With `replaces`, the events are the whole timeline.
  v.object({ type: v.literal("timeline"), events: listUpTo(timelineEvent, MANY), replaces: absentOrTrue }),
  v.object({ type: v.literal("control-plane"), changed: changedParts }),
  v.object({ type: v.literal("services"), services: state.services }),
  v.object({ type: v.literal("terminals"), terminals: state.terminals }),
  v.object({ type: v.literal("terminal.closed"), id: v.string(), code: finite }),
];

/** These events leave the state as it is. They are recorded. */
const RECORDED_EVENTS = [
  v.object({
    type: v.literal("messages"),
    marks: listUpTo(messageMark, MANY),
    /** messages omitted from `marks`, because there were too many to draw */
    unsampled: finite,
  }),
  v.object({ type: v.literal("traffic"), marks: listUpTo(trafficMark, MANY) }),
  v.object({ type: v.literal("terminal.output"), id: v.string(), data: v.string() }),
  v.object({ type: v.literal("watching"), watching: watchingView }),
  // The full list of the hosts' snapshot files is sent whenever it changes.
  v.object({ type: v.literal("snapshots"), snapshots: snapshotViews, searched: v.boolean() }),
];

/** These events go only to live subscribers, so they need no schema. */
type LiveEvent =
  /** the changed keys (base64), for views that show them; empty `keys` means too many to list, so reload */
  | { readonly type: "keys"; readonly revision: number; readonly keys: readonly string[] }
  | { readonly type: "meters"; readonly host: string; readonly sample: MeterSample }
  /** API server updates and completed requests, sent while a window is subscribed */
  | {
      readonly type: "kubernetes";
      readonly apiservers: readonly ApiserverView[];
      readonly requests: readonly KubeRequest[];
    }
  /** new lines of a member's log */
  | {
      readonly type: "journal";
      readonly host: string;
      readonly lines: readonly LogLineView[];
      readonly missed: number;
    };

export const recordedChange = v.variant("type", [...STATE_CHANGES, ...RECORDED_EVENTS]);

export type StateChange = Infer<(typeof STATE_CHANGES)[number]>;
export type RecordedChange = Infer<typeof recordedChange>;
export type Change = RecordedChange | LiveEvent;

const STATE_TYPES = new Set<string>(STATE_CHANGES.map(({ entries }) => entries.type.literal));
const RECORDED_TYPES = new Set<string>(recordedChange.options.map(({ entries }) => entries.type.literal));

export const isStateChange = (change: Change): change is StateChange => STATE_TYPES.has(change.type);
export const isRecordedChange = (change: Change): change is RecordedChange => RECORDED_TYPES.has(change.type);
