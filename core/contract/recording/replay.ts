/** Replays a segment of a recording to any point in time, using the same reducer as the live state. */
import type { Change, RecordedChange } from "../changes.ts";
import {
  type RecordedReplies,
  NO_VIEWS,
  type RecordedFrame,
  type Segment,
  TERMINAL_TAIL_CHARS,
  type Views,
} from "./state.ts";
import { reduce } from "../reduce.ts";
import type { LabState } from "../state.ts";

/** Applies a change to the terminals' latest output. @returns the same object if the change does not affect it */
export function withTail(tails: Readonly<Record<string, string>>, change: Change): Readonly<Record<string, string>> {
  if (change.type === "terminal.output")
    return { ...tails, [change.id]: ((tails[change.id] ?? "") + change.data).slice(-TERMINAL_TAIL_CHARS) };
  if (change.type !== "terminal.closed" || tails[change.id] === undefined) return tails;
  return Object.fromEntries(Object.entries(tails).filter(([id]) => id !== change.id));
}

/**
 * Applies a change to the latest watchers, leases and snapshot files. @returns the same object if the change does not
 * affect them
 */
export function withViews(views: Views, change: Change): Views {
  if (change.type === "watching")
    return { ...views, watching: { ...views.watching, [change.watching.host]: change.watching } };
  return change.type === "snapshots" && change.searched ? { ...views, snapshots: change.snapshots } : views;
}

export class Replay {
  private now: LabState;
  private tails: Readonly<Record<string, string>>;
  private reported: Views;
  private next = 0;
  private reached: number;

  constructor(private readonly segment: Segment) {
    this.now = segment.key.state;
    this.tails = segment.key.terminals;
    this.reported = segment.key.views ?? NO_VIEWS;
    this.reached = segment.key.at;
  }

  get state(): LabState {
    return this.now;
  }
  /** newest output by terminal */
  get terminals(): Readonly<Record<string, string>> {
    return this.tails;
  }
  get views(): Views {
    return this.reported;
  }
  get answers(): RecordedReplies | undefined {
    return this.segment.key.answers;
  }
  get at(): number {
    return this.reached;
  }

  /** The frames not replayed yet. */
  get rest(): readonly RecordedFrame[] {
    return this.segment.frames.slice(this.next);
  }

  /**
   * Seeks to this time, forward or backward.
   * @returns the changes applied, in order; none when seeking backward
   */
  moveTo(at: number): readonly RecordedChange[] {
    const back = at < this.reached;
    if (back) {
      this.now = this.segment.key.state;
      this.tails = this.segment.key.terminals;
      this.reported = this.segment.key.views ?? NO_VIEWS;
      this.next = 0;
    }
    const passed: RecordedChange[] = [];
    for (; this.next < this.segment.frames.length && this.segment.frames[this.next]!.at <= at; this.next++) {
      for (const change of this.segment.frames[this.next]!.changes) {
        this.now = reduce(this.now, change);
        this.tails = withTail(this.tails, change);
        this.reported = withViews(this.reported, change);
        passed.push(change);
      }
    }
    this.reached = Math.max(at, this.segment.key.at);
    return back ? [] : passed;
  }
}
