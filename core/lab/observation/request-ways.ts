/**
 * The ways of the last requests through the cluster, joined from what the members told of them: taken, proposed, in a log, sent,
 * on disk, acknowledged, committed, applied, answered, and told to a watcher, which is the lab's own. Only what was told is in a way:
 * nothing is made up.
 * A member's own records come in its own order; those of different members come as their batches do, so a way is put in
 * order of time only when it is asked for. All members' clocks are this machine's.
 */
import type { EntryRecord, MessageRecord, ProbeRecord, RequestRecord } from "../../base/probe/records.ts";
import type { RequestWay, WayStep } from "../../contract/state.ts";

/** Ways kept; the oldest go first. */
const WAYS_MAX = 1024;
/** How many places of the log are kept with the revision that the store had behind them. */
const MARKS_MAX = 2048;
/** How many answers of a watch are kept, and how many keys of each. */
const NOTICES_MAX = 512;
const NOTICE_KEYS_MAX = 256;
/** One way has at most this many steps: nine members, every step once and some room. */
const STEPS_MAX = 96;

interface Way {
  readonly request: string;
  operation: string;
  key: string;
  index: number;
  term: number;
  /** step and member (and other end) -> what was told of it, first word only */
  readonly steps: Map<string, WayStep>;
}

/** What a watch told: of these keys, up to this revision. */
interface Notice {
  readonly revision: number;
  readonly keys: ReadonlySet<string>;
  readonly at: number;
}

/** What came first where clocks tell the same time. */
const ORDER: readonly WayStep["step"][] = [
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

function inOrder(steps: WayStep[]): WayStep[] {
  // whoever has an entry from another puts it in its log after that, and not before it is sent
  const followers = new Set(steps.filter(({ step }) => step === "arrived").map(({ host }) => host));
  const rank = ({ step, host }: WayStep): number =>
    step === "appended" && followers.has(host) ? ORDER.indexOf("arrived") + 0.5 : ORDER.indexOf(step);
  return steps.sort((a, b) => a.at - b.at || rank(a) - rank(b));
}

type Passing = Exclude<
  ProbeRecord,
  { readonly kind: "state" | "happening" | "truncation" | "letter" | "meters" | "watching" }
>;

/** Records that tell of a request on its way. */
export function isPassing(record: ProbeRecord): record is Passing {
  return OF_THE_WAY[record.kind];
}

/** every kind there is: the compiler asks for a new one here too */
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

export class RequestWays {
  /** in the order in which they were first heard of */
  private readonly ways: Way[] = [];
  private readonly byRequest = new Map<string, Way>();
  /** those that are in a log, by their place, of one place the last written first: there may have been several terms */
  private readonly byIndex = new Map<number, Way[]>();
  /** the places in `byIndex`, in order: in a rush members tell of few of thousands of entries */
  private readonly places: number[] = [];
  /** by index, revisions never going down */
  private marks: { readonly index: number; readonly revision: number }[] = [];
  private readonly notices: Notice[] = [];

  /** @param id the id of the host's member, in hex; "" while it is unknown */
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
   * The way of the entry that made this revision by writing this key (printable). Members tell the revision behind batches of entries:
   * null where those do not tell one entry from another.
   */
  ofRevision(revision: number, key: string): RequestWay | null {
    const above = this.marks.findIndex((mark) => mark.revision >= revision);
    const below = this.marks[above - 1];
    if (above < 1 || below === undefined) return null;
    const last = this.marks[above]!.index;
    const within = this.ways.filter((way) => way.index > below.index && way.index <= last);
    const found = last === below.index + 1 ? within : within.filter((way) => way.key === key);
    // one place may have been written in two terms: the later one stands
    const way = found.at(-1);
    return way === undefined || found.some((one) => one.index !== way.index) ? null : this.of(way.index, way.term);
  }

  /** A watch of the lab's own told of changes. @param keys base64 */
  watched(revision: number, keys: readonly string[], at: number): void {
    if (keys.length === 0) return;
    this.notices.push({
      revision,
      keys: new Set(keys.slice(0, NOTICE_KEYS_MAX).map((key) => Buffer.from(key, "base64").toString())),
      at,
    });
    if (this.notices.length > NOTICES_MAX) this.notices.shift();
  }

  private told(way: Way): RequestWay {
    const { request, operation, key, index, term } = way;
    const steps = [...way.steps.values()];
    const notice = this.noticeOf(way);
    if (notice !== undefined) steps.push({ step: "watched", host: "", peer: "", at: notice.at, detail: "" });
    return { request, operation, key, index, term, steps: inOrder(steps) };
  }

  /** The first that surely told of it: members tell the revision behind batches of entries. */
  private noticeOf({ key, index, steps }: Way): Notice | undefined {
    const made = this.marks[this.markAt(index)];
    if (made === undefined || key === "" || index === 0) return undefined;
    const begun = Math.min(...[...steps.values()].map((step) => step.at));
    return this.notices.find((one) => one.revision >= made.revision && one.at >= begun && one.keys.has(key));
  }

  /** The way of the entry at `index` of `term`, its steps in order of time; null: not seen. */
  of(index: number, term: number): RequestWay | null {
    const way = this.byIndex.get(index)?.find((one) => one.term === term);
    return way === undefined ? null : this.told(way);
  }

  /** Of the last ones that came into a log, so many at most. */
  latest(count: number): readonly RequestWay[] {
    return this.ways
      .filter((way) => way.index > 0)
      .slice(-count)
      .map((way) => this.told(way));
  }

  /** What does not fit between its neighbours is of a store that was restored: those are forgotten. */
  private mark(index: number, revision: number): void {
    const { marks } = this;
    const at = this.markAt(index);
    if (marks[at]?.index === index && marks[at]!.revision === revision) return;
    if (at === 0 && marks.length > 0) {
      // a log that begins anew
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

  /** Where the first mark at `index` or after it stands. */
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
    // what nobody asked for (a new leader's empty entry) goes its way too, under its place in the log
    const request = record.request === "" ? `${record.term}/${record.index}` : record.request;
    // told because somebody began to look: it says nothing of when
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

  /** `host` has come as far as `index` with its disk, its commit or its state. */
  private reached(host: string, step: "durable" | "committed" | "applied", index: number, at: number): void {
    this.downFrom(index, `appended ${host} `, (way) => this.note(way, { step, host, peer: "", at, detail: "" }));
  }

  /** To those up to `index` that have come to `before`, the last one first, until `tell` says that this was told: then it was of all before, too. */
  private downFrom(index: number, before: string, tell: (way: Way) => boolean): void {
    for (let at = this.placesUpTo(index) - 1; at >= 0 && this.places[at]! > index - WAYS_MAX; at--) {
      for (const way of this.byIndex.get(this.places[at]!)!) if (way.steps.has(before) && !tell(way)) return;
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

  /** Returns false where this was told before. */
  private note(way: Way, step: WayStep): boolean {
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
