/**
 * Rewinding and playback: displays a point in a recording instead of the live lab. The next segment is prefetched
 * during playback. No live state is mixed into the displayed state.
 */
import type { Progress, WantedRange } from "../../core/contract/recording/range.ts";
import type { SegmentSpan, TypedCommand, KeyFrame, Segment } from "../../core/contract/recording/state.ts";
import type { RecordedChange } from "../../core/contract/changes.ts";
import type { RecordingFacts } from "../../core/contract/recording/facts.ts";
import { closedPeriodsOf, OpenTime } from "../../core/contract/recording/open-time.ts";
import { Replay } from "../../core/contract/recording/replay.ts";
import { type TimeMark, timeMarks } from "../derive/time-marks.ts";
import { type FileMaker, FileSource, LabSource, type RecordingSource } from "../rewind/source.ts";
import { text } from "../text/index.ts";
import { axisOf, type Moment, type RecordedAxis } from "./history.ts";
import type { LabStore } from "./lab.svelte.ts";
import type { Screen } from "./screen.svelte.ts";

export const SPEEDS = [0.1, 0.25, 0.5, 1, 2, 5, 10] as const;
/** The number of decompressed segments to cache: the displayed one and its neighbors. */
const HELD_MAX = 3;
/** Prefetch the next segment when playback will reach it within this time. */
const AHEAD_MS = 1500;
const SPAN_MS = 2000;
/** While live, poll the recording's time range this many times less often. The time strip still displays it. */
const SPANS_WHILE_LIVE = 8;
/** Playback switches to live when it gets this close to the present. */
const LIVE_MS = 400;
/** The maximum playback step, so that a late animation frame does not cause a jump. */
const TICK_MS_MAX = 250;
/** How far the first step back goes. */
const STEP_BACK_MS = 10_000;

interface Held {
  readonly segment: Segment;
  /** False for a segment that is still being recorded, which was read only up to `to`. */
  readonly whole: boolean;
  readonly to: number;
}

export class RewindStore {
  segments = $state.raw<readonly SegmentSpan[]>([]);
  commands = $state.raw<readonly TypedCommand[]>([]);
  /** The cursor's time; null when live. The display follows once the segment has been read. */
  at = $state<number | null>(null);
  playing = $state(false);
  speed = $state(1);
  busy = $state(false);
  /** The metadata of a recording file, opened here or by the backend; null for the lab's own recent history. */
  facts = $state.raw<(RecordingFacts & { readonly file: string }) | null>(null);
  axis = $state.raw<RecordedAxis | null>(null);
  /** Each terminal's latest output at the displayed time. */
  terminals = $state.raw<Readonly<Record<string, string>>>({});
  /** The file that is being opened, and the share that has been read. */
  opening = $state.raw<{ readonly name: string; readonly share: number } | null>(null);

  readonly from = $derived(this.segments[0]?.from ?? 0);
  readonly to = $derived(this.segments.at(-1)?.to ?? 0);
  /** There is a recorded range to rewind to. */
  readonly possible = $derived(this.segments.length > 0 && this.to > this.from);
  readonly #events = $derived.by(() => this.axis?.events ?? this.#lab.present?.timeline ?? []);
  /** Measures time without the periods in which the lab was closed. */
  readonly time = $derived(new OpenTime(closedPeriodsOf(this.#events)));
  /** The commands and faults in that range. */
  readonly marks: readonly TimeMark[] = $derived(timeMarks(this.commands, this.#events, this.from, this.to));
  /** Set if the backend serves only a recording, and has no live state. */
  get hostRecording(): (RecordingFacts & { readonly file: string }) | null {
    return this.#lab.present?.lab.recording ?? null;
  }

  /** A file opened in this window can be closed, to return to the backend's lab or recording. */
  get closable(): boolean {
    return this.facts !== null && this.#opened;
  }

  readonly #lab: LabStore;
  readonly #screen: Screen;
  readonly #live: RecordingSource;
  #source: RecordingSource;
  /** The source is a file opened in this window. */
  #opened = $state(false);
  readonly #held = new Map<number, Held>();
  #replay: { readonly id: number; readonly held: Held; readonly replay: Replay } | null = null;
  #opening: AbortController | undefined;
  #wanted: number | null = null;
  #moving = false;
  #frame = 0;
  #generation = 0;
  #labStarted = 0;

  constructor(lab: LabStore, screen: Screen) {
    this.#lab = lab;
    this.#screen = screen;
    this.#live = new LabSource(lab);
    this.#source = this.#live;
    lab.onSnapshot(() => void this.#followLab());
    let ticks = 0;
    setInterval(() => {
      ticks += 1;
      if (!document.hidden && (this.at !== null || ticks % SPANS_WHILE_LIVE === 0)) void this.#refresh();
    }, SPAN_MS);
  }

  /** A different or restarted lab has a different recording. */
  async #followLab(): Promise<void> {
    const { present } = this.#lab;
    if (present === null) return;
    const started = present.lab.startedAt;
    if (this.#source === this.#live && this.#labStarted !== started) {
      this.#labStarted = started;
      this.#leave();
      this.facts = this.hostRecording;
      await this.#refresh();
      if (this.hostRecording !== null) await this.#openHostRecording();
    } else await this.#refresh();
  }

  /** Shows the lab as it was a few seconds ago, paused. */
  async begin(back = STEP_BACK_MS): Promise<void> {
    await this.#refresh();
    if (this.possible) await this.seek(this.time.after(this.to, -back));
    else this.#screen.notice(text.rewind.nothing, "plain");
  }

  /** Moves to a point in time. Of several calls during a read, only the last one takes effect. */
  async seek(at: number): Promise<void> {
    // The range is polled rarely while live, so it is stale.
    if (this.at === null) await this.#refresh();
    if (!this.possible) return;
    const moment = Math.min(this.to, Math.max(this.from, at));
    this.at = moment;
    this.#wanted = moment;
    if (this.#moving) return;
    this.#moving = true;
    const generation = this.#generation;
    try {
      while (this.#wanted !== null && generation === this.#generation) {
        const wanted: number = this.#wanted;
        this.#wanted = null;
        await this.#moveTo(wanted, generation);
      }
    } catch (error) {
      if (generation === this.#generation) await this.#fail(error);
    } finally {
      this.#moving = false;
      this.busy = false;
    }
  }

  /** Refreshes the recorded range. Call before saving. */
  async upToDate(): Promise<void> {
    await this.#refresh();
  }

  play(): void {
    if (this.at === null || this.playing) return;
    this.playing = true;
    let last = performance.now();
    const tick = (now: number): void => {
      if (!this.playing) return;
      const gone = Math.min(TICK_MS_MAX, Math.max(0, now - last)) * this.speed;
      last = now;
      // Do not advance while a segment is being read.
      if (!this.#moving) this.#playTo(this.time.after(this.at ?? 0, gone));
      this.#frame = requestAnimationFrame(tick);
    };
    this.#frame = requestAnimationFrame(tick);
  }

  pause(): void {
    this.playing = false;
    cancelAnimationFrame(this.#frame);
  }

  toggle(): void {
    if (this.playing) return this.pause();
    // At the end of a file, restart from the beginning.
    if (this.at !== null && this.facts !== null && this.at >= this.to)
      void this.seek(this.from).then(() => this.play());
    else this.play();
  }

  /** Returns to the live lab and closes an opened file. If the backend has only a recording, moves to its end. */
  goLive(): void {
    if (this.#source === this.#live && this.hostRecording !== null) {
      this.pause();
      void this.seek(this.to);
      return;
    }
    const wasFile = this.#opened;
    this.#leave();
    if (!wasFile) return;
    this.#source = this.#live;
    this.#opened = false;
    this.segments = [];
    this.facts = this.hostRecording;
    void this.#refresh().then(() => (this.hostRecording === null ? undefined : this.#openHostRecording()));
  }

  /** Shows a recording file instead of the lab. The file is read in this window and is not uploaded. */
  async open(file: File): Promise<void> {
    this.cancelOpening();
    const { signal } = (this.#opening = new AbortController());
    this.busy = true;
    try {
      const { source, facts, keys } = await FileSource.open(file, (done, all) => {
        signal.throwIfAborted();
        this.opening = { name: file.name, share: done / all };
      });
      signal.throwIfAborted();
      this.opening = null;
      this.#leave();
      this.#source = source;
      this.#opened = true;
      this.facts = facts;
      ({ segments: this.segments, commands: this.commands } = await source.span());
      this.axis = axisOf([...keys, ...(await this.#end())]);
      await this.seek(this.from);
    } catch (error) {
      if (signal.aborted) return;
      this.opening = null;
      this.#screen.notice(text.rewind.refused(error instanceof Error ? error.message : String(error)));
    } finally {
      this.busy = false;
    }
  }

  /** Keeps what the window shows now. */
  cancelOpening(): void {
    this.#opening?.abort();
    this.opening = null;
  }

  /** Creates a file from a range of the recording. */
  makeFile(make: FileMaker, wanted: Omit<WantedRange, "lab" | "product">, onProgress: Progress): Promise<Blob> {
    const facts = this.facts;
    const lab = facts?.lab ?? this.#lab.present?.lab.name ?? "";
    const product = facts?.product ?? this.#lab.present?.lab.version ?? "";
    const leftOut = [...new Set([...(facts?.leftOut ?? []), ...wanted.leftOut])];
    return make(this.#source, { ...wanted, lab, product, leftOut }, onProgress);
  }

  async #openHostRecording(): Promise<void> {
    const keys: KeyFrame[] = [];
    // The time strip is built from the first and last states, whose timelines overlap those in between.
    for (const span of [this.segments[0], this.segments.at(-1)])
      if (span !== undefined) keys.push((await this.#read(span)).segment.key);
    this.axis = axisOf([...keys, ...(await this.#end())]);
    await this.seek(this.from);
  }

  /**
   * The final state, replayed from the start of the last segment. Empty if that segment is unreadable; the error is
   * reported when the user seeks there.
   */
  async #end(): Promise<readonly Moment[]> {
    const last = this.segments.at(-1);
    if (last === undefined) return [];
    try {
      const replay = new Replay((await this.#read(last)).segment);
      replay.moveTo(last.to);
      return [{ at: last.to, state: replay.state }];
    } catch {
      return [];
    }
  }

  #leave(): void {
    this.pause();
    this.#generation += 1;
    this.#held.clear();
    this.#replay = null;
    this.#wanted = null;
    this.at = null;
    this.facts = null;
    this.axis = null;
    this.terminals = {};
    this.#lab.past = null;
    this.#screen.then = null;
  }

  async #fail(error: unknown): Promise<void> {
    this.pause();
    if ((error as { readonly code?: unknown }).code === "gone") await this.#refresh();
    this.#screen.notice(text.notices.failed(text.rewind.name, error instanceof Error ? error.message : String(error)));
    // Keep the displayed state, and move the cursor back to it.
    this.at = this.#lab.past?.at ?? null;
  }

  /** Updates the range of the lab's own recording. A file's range does not change. */
  async #refresh(): Promise<void> {
    if (this.#source !== this.#live || !this.#lab.online) return;
    try {
      const { segments, commands } = await this.#source.span();
      if (this.#source === this.#live) [this.segments, this.commands] = [segments, commands];
    } catch {
      // Disconnected, which the banner reports. Keep the known range.
    }
  }

  #spanAt(at: number): SegmentSpan | undefined {
    return this.segments.findLast((span) => span.from <= at) ?? this.segments[0];
  }

  async #read(span: SegmentSpan): Promise<Held> {
    const known = this.#held.get(span.id);
    if (known !== undefined && (known.whole || known.to >= span.to)) return known;
    const generation = this.#generation;
    const segment = await this.#source.read(span.id);
    const held: Held = { segment, whole: this.facts !== null || span.id !== this.segments.at(-1)?.id, to: span.to };
    if (generation !== this.#generation) return held;
    this.#held.delete(span.id);
    this.#held.set(span.id, held);
    for (const id of [...this.#held.keys()].slice(0, -HELD_MAX)) this.#held.delete(id);
    return held;
  }

  async #moveTo(at: number, generation: number): Promise<void> {
    const span = this.#spanAt(at);
    if (span === undefined) return;
    if (
      this.#replay === null ||
      this.#replay.id !== span.id ||
      (!this.#replay.held.whole && at > this.#replay.held.to)
    ) {
      this.busy = true;
      const held = await this.#read(span);
      if (generation !== this.#generation) return;
      this.#replay = { id: span.id, held, replay: new Replay(held.segment) };
      this.busy = false;
    }
    this.#show(this.#replay.replay, at);
  }

  #show(replay: Replay, at: number): readonly RecordedChange[] {
    const passed = replay.moveTo(at);
    const source = this.#source;
    this.#lab.past = {
      state: replay.state,
      at,
      answers: replay.answers,
      views: replay.views,
      keys: (question) => source.keys(question, at),
    };
    this.#screen.then = at;
    this.terminals = replay.terminals;
    return passed;
  }

  #playTo(at: number): void {
    const last = this.facts !== null ? this.to : this.to - LIVE_MS;
    if (at >= last) {
      if (this.facts === null) return void this.#catchUp(at);
      this.pause();
      void this.seek(this.to);
      return;
    }
    const span = this.#spanAt(at);
    if (this.#replay === null || span === undefined) return;
    if (this.#replay.id !== span.id || (!this.#replay.held.whole && at > this.#replay.held.to)) {
      void this.seek(at);
      return;
    }
    this.at = at;
    const passed = this.#show(this.#replay.replay, at);
    for (const change of passed) if (change.type === "messages" || change.type === "traffic") this.#lab.replay(change);
    const next = this.segments.find((one) => one.id > span.id);
    // A failure is reported when playback reaches the segment.
    if (next !== undefined && next.from - at < AHEAD_MS * this.speed) void this.#read(next).catch(() => undefined);
  }

  /**
   * Playback has reached the last known end of the lab's recording. Continue if it has grown, or else switch to live.
   */
  async #catchUp(at: number): Promise<void> {
    this.#moving = true;
    const generation = this.#generation;
    await this.#refresh();
    this.#moving = false;
    if (generation !== this.#generation) return;
    // A seek by the user in the meantime takes precedence.
    if (this.#wanted !== null) await this.seek(this.#wanted);
    else if (!this.playing) return;
    else if (at >= this.to - LIVE_MS) this.goLive();
    else await this.seek(at);
  }
}
