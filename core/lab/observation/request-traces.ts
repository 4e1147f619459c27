/**
 * Traces of recent requests through the cluster, joined from the members' records: received, proposed, appended, sent,
 * durable, acknowledged, committed, applied, answered, and seen by the lab's own watch. Only reported steps are
 * included. Each member's records arrive in order, but batches from different members interleave, so a trace is sorted
 * only when it is requested. All members use this computer's clock.
 */
import type { EntryRecord, MessageRecord, ProbeRecord, RequestRecord } from "../../base/probe/records.ts";
import type { RaftRequestTrace, TraceStep } from "../../contract/raft/state.ts";

/** Maximum traces. The oldest are evicted first. */
const WAYS_MAX = 1024;
/** Maximum pairs of a Raft index and the store revision after applying it. */
const MARKS_MAX = 2048;
/** Maximum watch responses, and maximum keys of each. */
const NOTICES_MAX = 512;
const NOTICE_KEYS_MAX = 256;
/** Maximum steps per trace: every step once on nine members, plus a margin. */
const STEPS_MAX = 96;

interface Way {
  readonly request: string;
  operation: string;
  key: string;
  index: number;
  term: number;
  /** by step, host and peer; only the first report counts */
  readonly steps: Map<string, TraceStep>;
}

/** A watch response: these keys changed, up to this revision. */
interface Notice {
  readonly revision: number;
  readonly keys: ReadonlySet<string>;
  readonly at: number;
}

/** The order of steps that have the same timestamp. */
const ORDER: readonly TraceStep["step"][] = [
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
];

function inOrder(steps: TraceStep[]): TraceStep[] {
  // a follower appends an entry after it has arrived, whereas the leader appends it before sending it
  const followers = new Set(steps.filter(({ step }) => step === "arrived").map(({ host }) => host));
  const rank = ({ step, host }: TraceStep): number =>
    step === "appended" && followers.has(host) ? ORDER.indexOf("arrived") + 0.5 : ORDER.indexOf(step);
  return steps.sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

type Passing = Exclude<
  ProbeRecord,
  { readonly kind: "state" | "happening" | "truncation" | "letter" | "meters" | "watching" }
>;

/** Whether the record can contribute to a request trace. */
export function isTraceRecord(record: ProbeRecord): record is Passing {
  return OF_THE_WAY[record.kind];
}

/** Lists every kind, so that the compiler requires an entry for a new one. */
const OF_THE_WAY: Readonly<Record<ProbeRecord["kind"], boolean>> = {
  request: true,
  entry: true,
  message: true,
  fsync: true,
  commit: true,
  applied: true,
  state: false,
  happening: false,
  truncation: false,
  letter: false,
  meters: false,
  watching: false,
};

export class RaftRequestTraces {
  /** in the order first seen */
  private readonly ways: Way[] = [];
  private readonly byRequest = new Map<string, Way>();
  /** appended requests by Raft index, newest first, because an index may be written in several terms */
  private readonly byIndex = new Map<number, Way[]>();
  /** the keys of `byIndex`, sorted; under load, members report only a few of thousands of entries */
  private readonly places: number[] = [];
  /** sorted by index; revisions never decrease */
  private marks: { readonly index: number; readonly revision: number }[] = [];
  private readonly notices: Notice[] = [];

  /** @param id the hex ID of the host's member; "" while it is unknown */
  accept(host: string, id: string, record: Passing): void {
    switch (record.kind) {
      case "request":
        this.request(host, record);
        return;
      case "entry":
        this.entry(host, record);
        return;
      case "message":
        this.message(host, id, record);
        return;
      case "fsync":
        this.reached(host, "durable", record.index, record.at);
        return;
      case "commit":
        this.reached(host, "committed", record.index, record.at);
        return;
      case "applied":
        this.reached(host, "applied", record.index, record.at);
        this.mark(record.index, record.revision);
        return;
    }
  }

  /**
   * The trace of the entry that created this revision by writing this key (printable). Members report revisions only
   * per batch of entries, so this is null if the entry is ambiguous.
   */
  ofRevision(revision: number, key: string): RaftRequestTrace | null {
    const above = this.marks.findIndex((mark) => mark.revision >= revision);
    const below = this.marks[above - 1];
    if (above < 1 || below === undefined) return null;
    const last = this.marks[above]!.index;
    const within = this.ways.filter((way) => way.index > below.index && way.index <= last);
    const found = last === below.index + 1 ? within : within.filter((way) => way.key === key);
    // an index may have been written in two terms: the later one wins
    const way = found.at(-1);
    return way === undefined || found.some((one) => one.index !== way.index) ? null : this.of(way.index, way.term);
  }

  /** Records a response of the lab's own watch. @param keys base64 */
  watched(revision: number, keys: readonly string[], at: number): void {
    if (keys.length === 0) return;
    this.notices.push({
      revision,
      keys: new Set(keys.slice(0, NOTICE_KEYS_MAX).map((key) => Buffer.from(key, "base64").toString())),
      at,
    });
    if (this.notices.length > NOTICES_MAX) this.notices.shift();
  }

  private reported(way: Way): RaftRequestTrace {
    const { request, operation, key, index, term } = way;
    const steps = [...way.steps.values()];
    const notice = this.noticeOf(way);
    if (notice !== undefined) steps.push({ step: "watched", host: "", peer: "", at: notice.at, detail: "" });
    return { request, operation, key, index, term, steps: inOrder(steps) };
  }

  /** The first watch response that certainly includes the write. Members report revisions only per batch of entries. */
  private noticeOf({ key, index, steps }: Way): Notice | undefined {
    const made = this.marks[this.markAt(index)];
    if (made === undefined || key === "" || index === 0) return undefined;
    const begun = Math.min(...[...steps.values()].map((step) => step.at));
    return this.notices.find((one) => one.revision >= made.revision && one.at >= begun && one.keys.has(key));
  }

  /** The trace of the entry at this index and term, in chronological order; null if it was not seen. */
  of(index: number, term: number): RaftRequestTrace | null {
    const way = this.byIndex.get(index)?.find((one) => one.term === term);
    return way === undefined ? null : this.reported(way);
  }

  /** The traces of the last `count` appended requests, at most. */
  latest(count: number): readonly RaftRequestTrace[] {
    return this.ways
      .filter((way) => way.index > 0)
      .slice(-count)
      .map((way) => this.reported(way));
  }

  /** Records the revision at an index. Earlier records that contradict it predate a restore, and are dropped. */
  private mark(index: number, revision: number): void {
    const { marks } = this;
    const at = this.markAt(index);
    if (marks[at]?.index === index && marks[at]!.revision === revision) return;
    if (at === 0 && marks.length > 0) {
      // the Raft log has started over
      this.marks = [{ index, revision }];
      return;
    }
    if (at === marks.length && (marks.at(-1)?.revision ?? 0) <= revision) marks.push({ index, revision });
    else {
      const before = marks.slice(0, at).filter((mark) => mark.revision <= revision);
      const after = marks.slice(at).filter((mark) => mark.index > index && mark.revision >= revision);
      this.marks = [...before, { index, revision }, ...after];
    }
    if (this.marks.length > MARKS_MAX) this.marks.splice(0, this.marks.length - MARKS_MAX);
  }

  /** The position of the first mark at or after `index`. */
  private markAt(index: number): number {
    let [low, high] = [0, this.marks.length];
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.marks[middle]!.index < index) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private request(host: string, record: RequestRecord): void {
    const way = this.wayOf(record.request, record.operation, record.key);
    this.note(way, { step: record.step, host, peer: "", at: record.at, detail: record.error ?? "" });
  }

  private entry(host: string, record: EntryRecord): void {
    // an entry without a request (a new leader's empty entry) is traced too, by its term and index
    const request = record.request === "" ? `${record.term}/${record.index}` : record.request;
    // resent for a new subscriber, without a timestamp
    if (record.at === 0) return;
    const way = this.wayOf(request, record.operation, record.key);
    way.term = record.term;
    this.place(way, record.index);
    this.note(way, { step: "appended", host, peer: "", at: record.at, detail: "" });
  }

  private message(host: string, id: string, record: MessageRecord): void {
    if (record.type === "MsgApp" && record.entries > 0) {
      const own = record.direction === "received" ? record.from : record.to;
      const step = record.direction === "received" ? "arrived" : record.direction;
      for (let index = record.index + 1; index <= record.index + record.entries; index++) {
        for (const way of this.byIndex.get(index) ?? [])
          if (way.term <= record.term)
            this.note(way, { step, host, peer: own, at: record.at, detail: record.reason ?? "" });
      }
    } else if (record.type === "MsgAppResp" && record.direction === "received" && !record.reject && record.to === id) {
      const peer = record.from;
      this.downFrom(
        record.index,
        `sent ${host} ${peer}`,
        (way) =>
          way.term > record.term || this.note(way, { step: "acknowledged", host, peer, at: record.at, detail: "" }),
      );
    }
  }

  /** The durable, commit or applied index of `host` has reached `index`. */
  private reached(host: string, step: "durable" | "committed" | "applied", index: number, at: number): void {
    this.downFrom(index, `appended ${host} `, (way) => this.note(way, { step, host, peer: "", at, detail: "" }));
  }

  /**
   * Calls `report` for the traces up to `index` that have the step `before`, newest first. Stops when it returns false:
   * that trace already had the new step, so all earlier ones have it too.
   */
  private downFrom(index: number, before: string, report: (way: Way) => boolean): void {
    for (let at = this.placesUpTo(index) - 1; at >= 0 && this.places[at]! > index - WAYS_MAX; at--) {
      for (const way of this.byIndex.get(this.places[at]!)!) if (way.steps.has(before) && !report(way)) return;
    }
  }

  private placesUpTo(index: number): number {
    let count = this.places.length;
    while (count > 0 && this.places[count - 1]! > index) count--;
    return count;
  }

  private place(way: Way, index: number): void {
    if (way.index === index) return;
    this.displace(way);
    way.index = index;
    const there = this.byIndex.get(index);
    if (there === undefined) {
      this.byIndex.set(index, [way]);
      this.places.splice(this.placesUpTo(index), 0, index);
    } else there.unshift(way);
  }

  private displace(way: Way): void {
    const left = this.byIndex.get(way.index)?.filter((one) => one !== way) ?? [];
    if (left.length > 0) this.byIndex.set(way.index, left);
    else if (this.byIndex.delete(way.index)) this.places.splice(this.places.indexOf(way.index), 1);
  }

  /** Returns false if the step was already recorded. */
  private note(way: Way, step: TraceStep): boolean {
    const key = `${step.step} ${step.host} ${step.peer}`;
    if (way.steps.has(key)) return false;
    if (way.steps.size < STEPS_MAX) way.steps.set(key, step);
    return true;
  }

  private wayOf(request: string, operation: string, key: string): Way {
    const known = this.byRequest.get(request);
    if (known !== undefined) return known;
    const way: Way = { request, operation, key, index: 0, term: 0, steps: new Map() };
    this.ways.push(way);
    this.byRequest.set(request, way);
    if (this.ways.length > WAYS_MAX) {
      const oldest = this.ways.shift()!;
      this.byRequest.delete(oldest.request);
      this.displace(oldest);
    }
    return way;
  }
}
