/**
 * Messages as marks that an eye can follow. What goes the same way between two pictures is one mark, which says how many it stands for
 * and covers what they carried. Heartbeats that come many times a second are told like a pulse, all ways in one beat: between two beats
 * the window rests, and a laptop with it. Seldom ones are told one by one.
 */
import type { MessageMark } from "../../contract/state.ts";

/** From one told heartbeat to the next, ms; ... */
const BEAT_MS = 3000;
/** ... one that is due so soon goes along, so that all ways keep one time, ... */
const ALONG_MS = 150;
/** ... and the first waits so long for those of the other ways. */
const TOGETHER_MS = 40;
/** Heartbeats that are further apart than this are told one by one. */
const SELDOM_MS = 400;
/** Marks told at once; the rest is counted. */
const MARKS_MAX = 48;
/** Ways that are remembered: beyond that those go on which nothing went lately. */
const WAYS_MAX = 512;

interface Way {
  seenAt: number;
  toldAt: number;
  gathered: MessageMark | undefined;
  /** it goes with the next picture; a heartbeat else waits for the next of its kind, and is never told late */
  ready: boolean;
}

const isBeat = (mark: MessageMark): boolean => mark.type.startsWith("MsgHeartbeat");

/** Both as one, in the order in which they were sent. */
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

  /** @returns how long it may wait, ms; infinite: until the next one of its kind */
  add(mark: MessageMark, now: number): number {
    const key = `${mark.from} ${mark.to} ${mark.type} ${mark.term} ${mark.reject} ${mark.outcome}`;
    let way = this.ways.get(key);
    if (way === undefined)
      this.ways.set(key, (way = { seenAt: -Infinity, toldAt: -Infinity, gathered: undefined, ready: false }));
    way.gathered = way.gathered === undefined ? mark : join(way.gathered, mark);
    const beat = isBeat(mark);
    way.ready ||= !beat || now - way.seenAt >= SELDOM_MS || now - way.toldAt >= BEAT_MS - ALONG_MS;
    way.seenAt = now;
    return !way.ready ? Infinity : beat ? TOGETHER_MS : 0;
  }

  /** There were so many more, of which nothing is known. */
  miss(count: number): void {
    this.missed += count;
  }

  /** What is to be in the picture now. */
  take(now: number): { readonly marks: readonly MessageMark[]; readonly unsampled: number } {
    const ready: MessageMark[] = [];
    for (const [key, way] of this.ways) {
      if (way.ready && way.gathered !== undefined) {
        ready.push(way.gathered);
        Object.assign(way, { gathered: undefined, ready: false, toldAt: now });
      } else if (this.ways.size > WAYS_MAX && now - way.seenAt > BEAT_MS) this.ways.delete(key);
    }
    // when there are too many, the telling ones go first: lost ones, votes, entries; heartbeats last
    const marks = ready.length <= MARKS_MAX ? ready : ready.sort((a, b) => weight(b) - weight(a)).slice(0, MARKS_MAX);
    const unsampled = this.missed + ready.slice(marks.length).reduce((sum, mark) => sum + (mark.like ?? 1), 0);
    this.missed = 0;
    return { marks, unsampled };
  }
}
