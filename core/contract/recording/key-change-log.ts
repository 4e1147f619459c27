/**
 * The recent versions of every key, indexed by the time at which the lab saw them. This keeps past values available
 * after a compaction or a restore, and without a cluster. Memory is bounded: the oldest versions are merged into later
 * ones, and only the size of a long value is kept. Pure.
 */
import type { Reply } from "../commands.ts";
import type { KeyDetail, KeyRevision, KeySummary } from "../keys/state.ts";
import type { KeySpan, KeyVersion, RecordedKey, TimeResolution } from "./keys.ts";

/** For a longer value, only the size is recorded. */
export const RECORDED_VALUE_BYTES_MAX = 16 * 1024;
/** Limit on the estimated memory use. */
const BYTES_MAX = 64 * 1024 * 1024;
/** When over the limit, shrink to this fraction of it, so that it is not exceeded again at once. */
const ROOM = 0.7;
/** Measured on V8: one version with its numbers, and one key with its map entry. */
const STEP_BYTES = 160;
const KEY_BYTES = 150;
/** Time resolutions in ms. When there are too many changes, each key keeps one version per interval. */
const GRAINS = [0, 250, 1000, 5000, 15_000, 60_000] as const;
/** A key with this many retained versions is limited to one version per BUSY_MS. */
const BUSY_STEPS = 100;
const BUSY_MS = 250;
/** How often expired versions are removed. */
const SWEEP_MS = 30_000;
const COUNTS_MAX = 200;

type Page = Reply<"keys.list">;

const sizeOf = (step: KeyVersion): number => STEP_BYTES + (step.value?.length ?? 0);

function isSame(a: KeyVersion | undefined, b: KeyVersion): boolean {
  return (
    a !== undefined &&
    a.revision === b.revision &&
    a.createRevision === b.createRevision &&
    a.version === b.version &&
    a.valueBytes === b.valueBytes &&
    a.value === b.value
  );
}

/** The key's latest version at the given time. */
function stepAt(steps: readonly KeyVersion[], at: number): KeyVersion | undefined {
  let last = steps.length - 1;
  while (last >= 0 && steps[last]!.at > at) last--;
  return steps[last];
}

/** The first index in a sorted list whose element is not less than `name`. */
function placeOf(names: readonly string[], name: string): number {
  let low = 0;
  let high = names.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (names[middle]! < name) low = middle + 1;
    else high = middle;
  }
  return low;
}

function summaryOf(name: string, step: KeyVersion): KeySummary {
  const { createRevision, revision, version, lease, valueBytes } = step;
  return { key: btoa(name), createRevision, modRevision: revision, version, lease, valueBytes };
}

export class KeyChangeLog {
  /** Versions from this time on do not expire. A reopened lab's recording begins more than `msMax` ago. */
  keptFrom: () => number = () => Number.POSITIVE_INFINITY;
  /** indexed by the key as a binary string, which sorts in byte order */
  private readonly lives = new Map<string, KeyVersion[]>();
  private names: readonly string[] = [];
  /** keys added since `names` was sorted */
  private readonly added = new Set<string>();
  /** `names` contains keys that have been removed */
  private gone = false;
  private followed: KeySpan[] = [];
  private bytes = 0;
  private valueMax = RECORDED_VALUE_BYTES_MAX;
  private grain = 0;
  private coarse: TimeResolution = { ms: 0, until: 0 };
  private sweptAt = 0;
  /** the keys alone exceed the limit, so nothing is recorded: a subset would be mistaken for the whole keyspace */
  private full = false;
  private readonly counts = new Map<string, number>();

  constructor(
    private readonly msMax: number,
    private readonly bytesMax = BYTES_MAX,
  ) {}

  get size(): number {
    return this.bytes;
  }
  get spans(): readonly KeySpan[] {
    return this.followed;
  }

  /** Which parts of a period are covered, and at what resolution. */
  factsOf(from: number, to: number): { readonly spans: readonly KeySpan[]; readonly grain: TimeResolution } {
    const within = this.followed.filter((span) => span.from < to && span.to > from);
    return {
      spans: within.map((span) => ({ from: Math.max(from, span.from), to: Math.min(to, span.to) })),
      grain: this.coarse,
    };
  }

  /** Whether keys were recorded at this time, and are still retained. */
  covers(at: number): boolean {
    return this.followed.some((span) => span.from <= at && at <= span.to);
  }

  /** Marks that every change is recorded from this time on. */
  follow(from: number): void {
    if (this.full || this.followed.at(-1)?.to === Number.POSITIVE_INFINITY) return;
    this.followed.push({ from, to: Number.POSITIVE_INFINITY });
  }

  /** Marks that recording has stopped. */
  pause(at: number): void {
    this.followed = this.followed.flatMap((span) =>
      span.to <= at ? [span] : span.from < at ? [{ ...span, to: at }] : [],
    );
  }

  /** @param key as a binary string */
  write(key: string, step: KeyVersion): void {
    if (this.full) return;
    const steps = this.lives.get(key);
    const kept = this.fitting(step);
    if (steps !== undefined) {
      const grain = Math.max(GRAINS[this.grain]!, steps.length >= BUSY_STEPS ? BUSY_MS : 0);
      const last = steps.at(-1)!;
      if (grain > 0 && steps.length > 1 && Math.floor(last.at / grain) === Math.floor(step.at / grain)) {
        this.bytes -= sizeOf(steps.pop()!);
        this.coarse = { ms: Math.max(grain, this.coarse.ms), until: step.at };
      }
      steps.push(kept);
      this.bytes += sizeOf(kept);
    } else if (step.version > 0) this.begin(key, [kept]); // the deletion of an unknown key needs no record
    if (this.bytes > this.bytesMax || step.at - this.sweptAt > SWEEP_MS) this.sweep(step.at);
  }

  /**
   * Merges a full read of the store as of `at`, taken while changes continued. Keys that are not in `rows` count as
   * deleted by then.
   */
  settle(rows: ReadonlyMap<string, KeyVersion>, at: number): void {
    this.full = false;
    for (const [name, row] of rows) {
      const steps = this.lives.get(name);
      if (steps === undefined) this.begin(name, [this.fitting(row)]);
      else this.insert(steps, this.fitting(row), at);
    }
    for (const [name, steps] of this.lives) {
      const last = stepAt(steps, at);
      if (!rows.has(name) && last !== undefined && last.version > 0 && last.at < at)
        this.insert(steps, { ...last, at, version: 0, valueBytes: 0, value: null }, at);
    }
    this.sweep(at);
  }

  /** Adds the log of a later period, in which the store may have begun with other contents. */
  append(later: KeyChangeLog): void {
    const from = later.followed[0]?.from;
    if (from === undefined) return;
    const rows = new Map<string, KeyVersion>();
    for (const name of later.lives.keys()) {
      const step = later.alive(name, from);
      if (step !== undefined) rows.set(name, { ...step, at: from });
    }
    this.settle(rows, from);
    for (const [name, steps] of later.lives) for (const step of steps) if (step.at > from) this.write(name, step);
    if (!this.full) this.followed = this.followed.concat(later.followed);
    if (later.coarse.ms > 0) this.coarse = { ms: Math.max(later.coarse.ms, this.coarse.ms), until: later.coarse.until };
  }

  /** The value size of this revision of the key; undefined if unknown. @param key base64 */
  sizeAt(key: string, revision: number): number | undefined {
    const last = this.lives.get(atob(key))?.at(-1);
    return last?.revision === revision && last.valueBytes >= 0 ? last.valueBytes : undefined;
  }

  list({
    prefix,
    after,
    limit,
    at,
  }: {
    readonly prefix: string;
    readonly after: string;
    readonly limit: number;
    readonly at: number;
  }): Page {
    const start = atob(prefix);
    const names = this.sorted();
    const keys: KeySummary[] = [];
    let place = placeOf(names, after === "" ? start : atob(after));
    if (after !== "" && names[place] === atob(after)) place++;
    for (; place < names.length && names[place]!.startsWith(start); place++) {
      const step = this.alive(names[place]!, at);
      if (step === undefined) continue;
      if (keys.length === limit) return { keys, more: true, ...this.about(start, at) };
      keys.push(summaryOf(names[place]!, step));
    }
    return { keys, more: false, ...this.about(start, at) };
  }

  get(key: string, at: number): KeyDetail | null {
    const name = atob(key);
    const step = this.alive(name, at);
    return step === undefined
      ? null
      : { ...summaryOf(name, step), value: step.value ?? "", ...(step.value === null && { unkept: true }) };
  }

  /** Newest first. Stops at a restore, because the earlier versions belong to a different history. */
  history(key: string, limit: number, at: number): readonly KeyRevision[] {
    const reported: KeyRevision[] = [];
    for (const step of (this.lives.get(atob(key)) ?? []).toReversed()) {
      if (step.at > at) continue;
      if (reported.length === limit || (reported.length > 0 && step.revision >= reported.at(-1)!.revision)) break;
      reported.push({
        revision: step.revision,
        version: step.version,
        value: step.value ?? "",
        deleted: step.version === 0,
        ...(step.value === null && step.version > 0 && { unkept: true }),
      });
    }
    return reported;
  }

  /**
   * Serializes the keys after `after` as JSON lines, for a recording file that covers `from` to `to`.
   * @returns `next` is the cursor for the next call; null when complete
   */
  lines({
    from,
    to,
    after,
    values,
    charsMax,
  }: {
    readonly from: number;
    readonly to: number;
    readonly after: string | null;
    readonly values: boolean;
    readonly charsMax: number;
  }): { readonly text: string; readonly next: string | null } {
    const names = this.sorted();
    const start = after === null ? 0 : placeOf(names, atob(after));
    let text = "";
    for (let place = start + (after !== null && names[start] === atob(after) ? 1 : 0); place < names.length; place++) {
      const name = names[place]!;
      const steps = this.lives.get(name)!;
      const first = stepAt(steps, from);
      const within = steps.filter((step) => step === first || (step.at > from && step.at <= to));
      if (within.length === 0 || (within.length === 1 && within[0]!.version === 0)) continue;
      text += `${JSON.stringify({ key: btoa(name), steps: values ? within : within.map((step) => ({ ...step, value: null })) } satisfies RecordedKey)}\n`;
      if (text.length >= charsMax) return { text, next: btoa(name) };
    }
    return { text, next: null };
  }

  /** Builds one from the contents of a recording file. */
  static of(
    keys: Iterable<RecordedKey>,
    { spans, grain }: { readonly spans: readonly KeySpan[]; readonly grain: TimeResolution },
  ): KeyChangeLog {
    const book = new KeyChangeLog(Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
    for (const { key, steps } of keys) book.begin(atob(key), [...steps]);
    book.followed = [...spans];
    book.coarse = grain;
    return book;
  }

  private begin(name: string, steps: KeyVersion[]): void {
    this.lives.set(name, steps);
    this.added.add(name);
    this.bytes += KEY_BYTES + name.length + steps.reduce((sum, step) => sum + sizeOf(step), 0);
  }

  /** Inserts a version that was read late at its position in time, unless it is already there. */
  private insert(steps: KeyVersion[], step: KeyVersion, at: number): void {
    if (isSame(stepAt(steps, at), step)) return;
    const place = steps.findIndex((one) => one.at >= at);
    steps.splice(place < 0 ? steps.length : place, 0, step);
    this.bytes += sizeOf(step);
  }

  private fitting(step: KeyVersion): KeyVersion {
    return step.value !== null && step.valueBytes > this.valueMax ? { ...step, value: null } : step;
  }

  private alive(name: string, at: number): KeyVersion | undefined {
    const step = stepAt(this.lives.get(name) ?? [], at);
    return step === undefined || step.version === 0 ? undefined : step;
  }

  private about(prefix: string, at: number): Omit<Page, "keys" | "more"> {
    const late = at < this.coarse.until && { late: this.coarse.ms };
    return { count: this.count(prefix, at), revision: 0, recordedRevision: this.revisionAt(at), ...late };
  }

  /** The newest revision that the keys show at this time. An earlier deletion may be from before a restore. */
  private revisionAt(at: number): number {
    let revision = 0;
    let newest: KeyVersion | undefined;
    for (const steps of this.lives.values()) {
      const step = stepAt(steps, at);
      if (step === undefined) continue;
      if (step.version > 0) revision = Math.max(revision, step.revision);
      if (step.at >= (newest?.at ?? step.at)) newest = step;
    }
    // Only a deletion that was watched has no `createRevision`, and has its own revision.
    return newest?.createRevision === 0 ? Math.max(revision, newest.revision) : revision;
  }

  private count(prefix: string, at: number): number {
    const wanted = `${at} ${prefix}`;
    const known = this.counts.get(wanted);
    if (known !== undefined) return known;
    const names = this.sorted();
    let count = 0;
    for (let place = placeOf(names, prefix); place < names.length && names[place]!.startsWith(prefix); place++)
      if (this.alive(names[place]!, at) !== undefined) count++;
    if (this.counts.size >= COUNTS_MAX) this.counts.clear();
    this.counts.set(wanted, count);
    return count;
  }

  private sorted(): readonly string[] {
    if (this.added.size === 0 && !this.gone) return this.names;
    const fresh = [...this.added].sort();
    const merged: string[] = [];
    let at = 0;
    for (const name of this.names) {
      // a key that was created again is in `fresh`
      if (!this.lives.has(name) || this.added.has(name)) continue;
      while (at < fresh.length && fresh[at]! < name) merged.push(fresh[at++]!);
      merged.push(name);
    }
    while (at < fresh.length) merged.push(fresh[at++]!);
    this.added.clear();
    this.gone = false;
    return (this.names = merged);
  }

  /**
   * Removes expired versions. While over the limit, it coarsens the time resolution, then drops the older half of the
   * period, then drops values.
   */
  private sweep(now: number): void {
    this.sweptAt = now;
    this.counts.clear();
    const tooMuch = this.bytes > this.bytesMax;
    let from = Math.min(now - this.msMax, this.keptFrom());
    if (!tooMuch && this.bytes < this.bytesMax / 4) {
      this.grain = Math.max(0, this.grain - 1);
      this.valueMax = RECORDED_VALUE_BYTES_MAX;
    }
    this.thin(from, now);
    while (tooMuch && this.bytes > this.bytesMax * ROOM) {
      const oldest = Math.max(from, this.followed[0]?.from ?? now);
      if (this.grain < GRAINS.length - 1) this.grain++;
      else if (now - oldest > GRAINS[1]) from = oldest + (now - oldest) / 2;
      else if (this.valueMax > 0) this.valueMax = this.valueMax < 64 ? 0 : this.valueMax / 2;
      else return this.forget();
      this.thin(from, now);
    }
  }

  /**
   * Keeps, for each key, its state at `from` and then the last version of each interval. Works in place, because there
   * may be many keys.
   */
  private thin(from: number, now: number): void {
    const grain = GRAINS[this.grain]!;
    this.bytes = 0;
    for (const [name, steps] of this.lives) {
      let kept = 0;
      let bytes = KEY_BYTES + name.length;
      for (let at = 0; at < steps.length; at++) {
        const step = steps[at]!;
        const next = steps[at + 1];
        if (
          next !== undefined &&
          (next.at <= from || (kept > 0 && grain > 0 && Math.floor(next.at / grain) === Math.floor(step.at / grain)))
        )
          continue;
        // a key that was already deleted by then is dropped
        if (kept === 0 && step.version === 0) continue;
        const fitting = this.fitting(step);
        steps[kept++] = fitting;
        bytes += sizeOf(fitting);
      }
      steps.length = kept;
      if (kept > 0) this.bytes += bytes;
      else {
        this.lives.delete(name);
        this.added.delete(name);
        this.gone = true;
      }
    }
    this.followed = this.followed.flatMap((span) =>
      span.to < from ? [] : [{ ...span, from: Math.max(from, span.from) }],
    );
    if (grain > 0) this.coarse = { ms: Math.max(grain, this.coarse.ms), until: now };
    else if (this.coarse.until < from) this.coarse = { ms: 0, until: 0 };
  }

  private forget(): void {
    this.full = true;
    this.lives.clear();
    this.names = [];
    this.added.clear();
    this.followed = [];
    this.bytes = 0;
  }
}
