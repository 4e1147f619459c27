/**
 * Types and commands for recordings of a lab's last minutes. A recording is a sequence of segments. Each starts with
 * the full state, so seeking to any time reads only one segment.
 */
import type { MeterSample } from "../members/page.ts";
import type { TimeResolution, KeySpan } from "./key-change-log.ts";
import type { Change, Commands } from "../protocol.ts";
import type { SnapshotView } from "../snapshots/state.ts";
import type { LabState, RaftRequestTrace } from "../state.ts";
import type { WatchingView } from "../watching/state.ts";

/** Limit on the compressed recording in memory. The oldest segment is dropped first. */
export const RECORDING_BYTES_MAX = 32 * 1024 * 1024;
/** Maximum duration of a recording. */
export const RECORDING_MS_MAX = 15 * 60_000;
/** Characters of each terminal's latest output in a key frame. */
export const TERMINAL_TAIL_CHARS = 16_384;
export const NOTE_CHARS_MAX = 2000;

/** The changes that are recorded. The others, such as samples and log lines, go only to live subscribers. */
export type RecordedChange = Extract<
  Change,
  {
    type:
      | "lab"
      | "member"
      | "member-removed"
      | "mail"
      | "faults"
      | "log"
      | "timeline"
      | "messages"
      | "control-plane"
      | "traffic"
      | "services"
      | "terminals"
      | "terminal.output"
      | "terminal.closed"
      | "watching"
      | "snapshots";
  }
>;

/** How often each member's watchers and leases are recorded. In between, the UI counts the leases down itself. */
export const WATCHING_EVERY_MS = 5000;

/** The latest values of the data that is not in LabState and is always sent in full. */
export interface Views {
  /** by host */
  readonly watching: Readonly<Record<string, WatchingView>>;
  /** null if no search had run yet */
  readonly snapshots: readonly SnapshotView[] | null;
}

export const NO_VIEWS: Views = { watching: {}, snapshots: null };

/** Maximum request traces, and samples per member, in a segment. */
export const TRACES_RECORDED = 256;
export const SAMPLES_RECORDED = 180;

/**
 * Data that the UI requests rather than receives as changes, as of the end of the segment. Each item has its own
 * timestamp, so it is valid for any time in the segment.
 */
export interface RecordedReplies {
  /** traces of the latest requests, in the order first seen */
  readonly ways: readonly RaftRequestTrace[];
  /** by host, in chronological order */
  readonly samples: Readonly<Record<string, readonly MeterSample[]>>;
}

/** The state at `at`, before the first frame of the segment. */
export interface KeyFrame {
  /** wall ms */
  readonly at: number;
  readonly state: LabState;
  /** newest output by terminal */
  readonly terminals: Readonly<Record<string, string>>;
  /** optional in the file format */
  readonly answers?: RecordedReplies;
  /** optional in the file format */
  readonly views?: Views;
}

export interface RecordedFrame {
  /** wall ms; never earlier than the previous frame */
  readonly at: number;
  readonly changes: readonly RecordedChange[];
}

export interface Segment {
  readonly key: KeyFrame;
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

/**
 * What can be omitted from a file. terminals: input and output, which may include values. keys: key names in entries
 * and held messages, and with them the store's contents. values: the store's values.
 */
export type Omission = "terminals" | "keys" | "values";

/** The metadata of a recording file. */
export interface RecordingFacts {
  /** the lab's name */
  readonly lab: string;
  /** the program that wrote it */
  readonly product: string;
  readonly from: number;
  readonly to: number;
  readonly savedAt: number;
  readonly note: string;
  readonly leftOut: readonly Omission[];
  /** the periods for which the file has the store's contents; absent if it has none */
  readonly keys?: KeyFacts;
}

export interface KeyFacts {
  readonly spans: readonly KeySpan[];
  readonly grain: TimeResolution;
}

/** A query of past keys takes the arguments of the live query, plus a time. */
type AtMoment<K extends "keys.list" | "keys.get" | "keys.history"> = {
  args: Commands[K]["args"] & { at: number };
  reply: Commands[K]["reply"];
};

export interface RecordingCommands {
  /** The extent of the lab's own recording, or of the file if the backend shows one. */
  "recording.span": { args: Record<string, never>; reply: RecordingSpan };
  "recording.keys.list": AtMoment<"keys.list">;
  "recording.keys.get": AtMoment<"keys.get">;
  "recording.keys.history": AtMoment<"keys.history">;
  /**
   * The store's contents during a period, for saving: a batch of keys after `after` (base64; null starts at the first),
   * compressed as a part of a file. `next` is null after the last batch.
   */
  "recording.keys.read": {
    args: { from: number; to: number; after: string | null; values: boolean };
    reply: { packed: string; next: string | null; facts: KeyFacts };
  };
  /** One segment, compressed as in a file (`recording-pack.ts`), base64. Fails with "gone" if it has been dropped. */
  "recording.read": { args: { segment: number }; reply: { packed: string } };
}
