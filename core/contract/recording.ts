/**
 * The last minutes of a lab, and files of them: what a recording consists of and what a window asks a lab for. A recording is a
 * row of segments. Each begins with the whole state, so any moment is reached by reading one segment and no other.
 */
import type { MeterSample } from "./member-page.ts";
import type { Grain, KeySpan } from "./key-book.ts";
import type { Change, Commands } from "./protocol.ts";
import type { SnapshotView } from "./snapshots.ts";
import type { LabState, RequestWay } from "./state.ts";
import type { WatchingView } from "./watching.ts";

/** What a lab keeps at most, packed, in its memory. The oldest goes first. */
export const RECORDING_BYTES_MAX = 32 * 1024 * 1024;
/** How far one can go back at most. */
export const RECORDING_MS_MAX = 15 * 60_000;
/** The newest output of each terminal that a segment begins with, characters. */
export const TERMINAL_TAIL_CHARS = 16_384;
export const NOTE_CHARS_MAX = 2000;

/** What is recorded. The rest is told to whoever looks at that moment (samples, lines of logs) and is not part of the past. */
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
      | "services"
      | "terminals"
      | "terminal.output"
      | "terminal.closed"
      | "watching"
      | "snapshots";
  }
>;

/** How often each member's watchers and leases are recorded: between two moments leases count down by themselves. */
export const WATCHING_EVERY_MS = 5000;

/** What has no place in the lab's state and is told as a whole each time: what was told last. */
export interface Views {
  /** by host */
  readonly watching: Readonly<Record<string, WatchingView>>;
  /** null: nobody had searched for them yet */
  readonly snapshots: readonly SnapshotView[] | null;
}

export const NO_VIEWS: Views = { watching: {}, snapshots: null };

/** How much of what follows a segment has with it. */
export const WAYS_RECORDED = 256;
export const SAMPLES_RECORDED = 180;

/**
 * What a window does not hear of but asks for, as the lab knew it when the segment ended. Each part carries its own time, so it is good
 * for any moment of the segment.
 */
export interface Answers {
  /** of the last requests, in the order in which they were first heard of */
  readonly ways: readonly RequestWay[];
  /** by host, in order of time */
  readonly samples: Readonly<Record<string, readonly MeterSample[]>>;
}

/** The state at `at`, before the first frame of the segment. */
export interface KeyFrame {
  /** wall ms */
  readonly at: number;
  readonly state: LabState;
  /** newest output by terminal */
  readonly terminals: Readonly<Record<string, string>>;
  /** absent in recordings of earlier versions */
  readonly answers?: Answers;
  /** absent in recordings of earlier versions */
  readonly views?: Views;
}

export interface RecordedFrame {
  /** wall ms, never before the frame in front of it */
  readonly at: number;
  readonly changes: readonly RecordedChange[];
}

export interface Segment {
  readonly key: KeyFrame;
  readonly frames: readonly RecordedFrame[];
}

export interface SegmentSpan {
  /** ascending in the life of a lab */
  readonly id: number;
  readonly from: number;
  /** of the newest: how far it reaches by now */
  readonly to: number;
}

/** How much there is. */
export interface RecordingSpan {
  /** in order of time; empty before the first change */
  readonly segments: readonly SegmentSpan[];
  /** what they take in memory */
  readonly bytes: number;
}

/**
 * What can be left out of a file: terminals hold what was typed and printed, values too; keys are names in entries and letters, and
 * with them goes all that the store held; values are the store's.
 */
export type LeftOut = "terminals" | "keys" | "values";

/** What a file says about itself. */
export interface RecordingFacts {
  /** the lab's name */
  readonly lab: string;
  /** of the program that wrote it */
  readonly product: string;
  readonly from: number;
  readonly to: number;
  readonly savedAt: number;
  readonly note: string;
  readonly leftOut: readonly LeftOut[];
  /** when it knows what the store held; absent: it never does */
  readonly keys?: KeyFacts;
}

export interface KeyFacts {
  readonly spans: readonly KeySpan[];
  readonly grain: Grain;
}

/** Of the past the store's content is asked with the same words as of now, and the moment. */
type AtMoment<K extends "keys.list" | "keys.get" | "keys.history"> = {
  args: Commands[K]["args"] & { at: number };
  reply: Commands[K]["reply"];
};

export interface RecordingCommands {
  /** Of the lab's own last minutes, or of the file where the host shows one. */
  "recording.span": { args: Record<string, never>; reply: RecordingSpan };
  /** One segment, packed as it stands in a file (`recording-pack.ts`), base64. "gone": it was the oldest and was dropped meanwhile. */
  "recording.keys.list": AtMoment<"keys.list">;
  "recording.keys.get": AtMoment<"keys.get">;
  "recording.keys.history": AtMoment<"keys.history">;
  /**
   * What the store held from one moment to another, for a file: some keys behind `after` (base64; null: from the first), packed as a
   * part of a file. `next` null: there are no more.
   */
  "recording.keys.read": {
    args: { from: number; to: number; after: string | null; values: boolean };
    reply: { packed: string; next: string | null; facts: KeyFacts };
  };
  "recording.read": { args: { segment: number }; reply: { packed: string } };
}
