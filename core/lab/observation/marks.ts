/**
 * Reduces messages to marks that the UI can animate. Similar messages on one route between two frames are merged into
 * one mark, with their count and combined payload. Frequent heartbeats are sent as one pulse for all routes, so that
 * the UI is idle in between and saves power. Infrequent heartbeats are sent individually.
 */
import type { MessageMark } from "../../contract/raft/state.ts";

/** Interval between heartbeat pulses, in ms. */
const BEAT_MS = 3000;
/** A heartbeat that is due within this time joins the pulse, which keeps all routes in sync. */
const ALONG_MS = 150;
/** The first heartbeat of a pulse waits this long for those of the other routes. */
const TOGETHER_MS = 40;
/** Heartbeats that are further apart than this are sent individually. */
const SELDOM_MS = 400;
/** Maximum marks per frame. The rest are only counted. */
const MARKS_MAX = 48;
/** With more routes than this, idle ones are removed. */
const WAYS_MAX = 512;

interface Way {
  seenAt: number;
  reportedAt: number;
  gathered: MessageMark | undefined;
  /** send with the next frame; otherwise a heartbeat waits to be merged into the next one, and is never sent late */
  ready: boolean;
}

const isBeat = (mark: MessageMark): boolean => mark.type.startsWith("MsgHeartbeat");

/** Merges two marks, given in the order sent. */
function join(mark: MessageMark, next: MessageMark): MessageMark {
  const both = { ...next, bytes: mark.bytes + next.bytes, like: (mark.like ?? 1) + 1 };
  if (mark.entries === 0) return both;
  const end = Math.max(mark.index + mark.entries, next.index + next.entries);
  const index = next.entries === 0 ? mark.index : Math.min(mark.index, next.index);
  return { ...both, index, entries: next.entries === 0 ? mark.entries : end - index };
}

function weight(mark: MessageMark): number {
  if (mark.outcome === "dropped") return 4;
  if (/Vote|Snap|TimeoutNow/.test(mark.type) || mark.reject) return 3;
  if (mark.entries > 0) return 2;
  return isBeat(mark) ? 0 : 1;
}

export class Marks {
  private readonly ways = new Map<string, Way>();
  private missed = 0;

  /** @returns how long the mark may wait, in ms; Infinity means until the next message of its kind */
  add(mark: MessageMark, now: number): number {
    const key = `${mark.from} ${mark.to} ${mark.type} ${mark.term} ${mark.reject} ${mark.outcome}`;
    let way = this.ways.get(key);
    if (way === undefined)
      this.ways.set(key, (way = { seenAt: -Infinity, reportedAt: -Infinity, gathered: undefined, ready: false }));
    way.gathered = way.gathered === undefined ? mark : join(way.gathered, mark);
    const beat = isBeat(mark);
    way.ready ||= !beat || now - way.seenAt >= SELDOM_MS || now - way.reportedAt >= BEAT_MS - ALONG_MS;
    way.seenAt = now;
    return !way.ready ? Infinity : beat ? TOGETHER_MS : 0;
  }

  /** Counts messages whose records were dropped. */
  miss(count: number): void {
    this.missed += count;
  }

  /** Takes the marks for the current frame. */
  take(now: number): { readonly marks: readonly MessageMark[]; readonly unsampled: number } {
    const ready: MessageMark[] = [];
    for (const [key, way] of this.ways) {
      if (way.ready && way.gathered !== undefined) {
        ready.push(way.gathered);
        Object.assign(way, { gathered: undefined, ready: false, reportedAt: now });
      } else if (this.ways.size > WAYS_MAX && now - way.seenAt > BEAT_MS) this.ways.delete(key);
    }
    // if there are too many, prefer the informative ones: dropped messages, votes, entries, and heartbeats last
    const marks = ready.length <= MARKS_MAX ? ready : ready.sort((a, b) => weight(b) - weight(a)).slice(0, MARKS_MAX);
    const unsampled = this.missed + ready.slice(marks.length).reduce((sum, mark) => sum + (mark.like ?? 1), 0);
    this.missed = 0;
    return { marks, unsampled };
  }
}
