/**
 * The recording of a lab's last minutes. A recording is a sequence of segments. Each starts with
 * the full state, so seeking to any time reads only one segment.
 */
import * as v from "valibot";
import { finite, listUpTo, textUpTo } from "../../base/schema/fields.ts";
import { byName, MANY } from "../../base/schema/recorded.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { recordedChange } from "../changes.ts";
import { meterSample } from "../members/page.ts";
import { raftRequestTrace } from "../raft/state.ts";
import { snapshotViews } from "../snapshots/state.ts";
import { labState } from "../state.ts";
import { watchingView } from "../watching/state.ts";

/** Limit on the compressed recording in memory. The oldest segment is dropped first. */
export const RECORDING_BYTES_MAX = 32 * 1024 * 1024;
/** Maximum duration of a recording. */
export const RECORDING_MS_MAX = 15 * 60_000;
/** Characters of each terminal's latest output in a key frame. */
export const TERMINAL_TAIL_CHARS = 16_384;

/** How often each member's watchers and leases are recorded. In between, the UI counts the leases down itself. */
export const WATCHING_EVERY_MS = 5000;

/** The latest values of the data that is not in LabState and is always sent in full. */
const views = v.object({
  /** by host */
  watching: byName(watchingView),
  /** null if no search had run yet */
  snapshots: v.nullable(snapshotViews),
});
export type Views = Infer<typeof views>;

export const NO_VIEWS: Views = { watching: {}, snapshots: null };

/** Maximum request traces, and samples per member, in a segment. */
export const TRACES_RECORDED = 256;
export const SAMPLES_RECORDED = 180;

/**
 * Data that the UI requests rather than receives as changes, as of the end of the segment. Each item has its own
 * timestamp, so it is valid for any time in the segment.
 */
const recordedReplies = v.object({
  /** traces of the latest requests, in the order first seen */
  ways: listUpTo(raftRequestTrace, TRACES_RECORDED),
  /** by host, in chronological order */
  samples: byName(listUpTo(meterSample, SAMPLES_RECORDED)),
});
export type RecordedReplies = Infer<typeof recordedReplies>;

/** The state at `at`, before the first frame of the segment. */
export const keyFrame = v.object({
  /** wall ms */
  at: finite,
  state: labState,
  /** newest output by terminal */
  terminals: byName(textUpTo(TERMINAL_TAIL_CHARS)),
  /** optional in the file format */
  answers: v.exactOptional(recordedReplies),
  /** optional in the file format */
  views: v.exactOptional(views),
});
export type KeyFrame = Infer<typeof keyFrame>;

export const recordedFrame = v.object({
  /** wall ms; never earlier than the previous frame */
  at: finite,
  changes: listUpTo(recordedChange, MANY),
});
export type RecordedFrame = Infer<typeof recordedFrame>;

export interface Segment {
  readonly key: KeyFrame;
  readonly frames: readonly RecordedFrame[];
}

/** What a segment has of the terminals. Other frames may be missing. */
export interface SegmentTerminals {
  readonly key: Pick<KeyFrame, "terminals">;
  readonly frames: readonly RecordedFrame[];
}

export interface SegmentSpan {
  /** ascending while the lab is open */
  readonly id: number;
  readonly from: number;
  /** for the newest segment: how far it extends so far */
  readonly to: number;
}

/** A command that was entered in a terminal. */
export interface TypedCommand {
  readonly at: number;
  readonly host: string;
  /** the start of its first line */
  readonly text: string;
}

/** The extent of the recording. */
export interface RecordingSpan {
  /** in chronological order; empty before the first change */
  readonly segments: readonly SegmentSpan[];
  /** memory used */
  readonly bytes: number;
  /** the latest commands, in chronological order */
  readonly commands: readonly TypedCommand[];
}
