/**
 * Records a lab's last minutes in bounded space, as segments that start with the full state and continue with changes.
 * A full segment is compressed off the event loop. The oldest segments are dropped when the size or time limit is
 * exceeded. The time for which the lab was closed does not count.
 */
import type { Clock } from "../../base/platform/clock.ts";
import { type ChangesFrame, CommandError } from "../../contract/backend.ts";
import { isRecordedChange, type RecordedChange } from "../../contract/changes.ts";
import {
  type RecordedReplies,
  NO_VIEWS,
  RECORDING_BYTES_MAX,
  RECORDING_MS_MAX,
  type RecordingSpan,
  type SegmentSpan,
  type TypedCommand,
  type Views,
  WATCHING_EVERY_MS,
} from "../../contract/recording/state.ts";
import { withTail, withViews } from "../../contract/recording/replay.ts";
import type { LabState } from "../../contract/state.ts";
import { TypedCommands } from "../../contract/terminals/text.ts";

/** A segment is closed after this time, ... */
const SEGMENT_MS_MAX = 15_000;
/** ... or, when it has grown to this many characters of JSON, ... */
const SEGMENT_CHARS = 2_000_000;
/** ... but not before this time, so that key frames do not outweigh the changes between them, unless ... */
const SEGMENT_MS_MIN = 2000;
/** ... a burst makes it this large. */
const SEGMENT_CHARS_MAX = 8_000_000;

/** Tolerance for the timing of periodic reports. */
const SLACK_MS = 500;

/** Is told of every change to the segments. */
export interface SegmentSink {
  appended(id: number, line: string): void;
  /** @returns whether `read` can return it, so that the recorder need not keep it in memory */
  sealed(id: number, packed: Buffer): boolean;
  read(id: number): Buffer;
  dropped(id: number): void;
}

/** The recording of an earlier period in which the lab was open. */
export interface EarlierRun {
  /** with IDs that ascend through all runs */
  readonly segments: readonly (SegmentSpan & { readonly packed: Buffer })[];
  readonly commands: readonly TypedCommand[];
}

export interface RecorderOptions {
  readonly clock: Clock;
  /** returns the state: initially, and after each frame */
  readonly state: () => LabState;
  /** returns the current traces and samples; if absent, they are not recorded */
  readonly answers?: () => RecordedReplies;
  /** makes a gzip member; a rejection loses only that segment */
  readonly pack: (text: string) => Promise<Buffer>;
  readonly sink?: SegmentSink | undefined;
  readonly bytesMax?: number;
  readonly msMax?: number;
}

/** A compressed segment, which is in the sink or in memory. */
interface Packed {
  readonly bytes: number;
  read(): Buffer;
}

const inMemory = (packed: Buffer): Packed => ({ bytes: packed.length, read: () => packed });
const inSink = (sink: SegmentSink, id: number, bytes: number): Packed => ({ bytes, read: () => sink.read(id) });

/** A segment. Until `packed` is set, it is being written or is waiting for compression. */
interface Kept {
  readonly id: number;
  readonly from: number;
  to: number;
  /** for how long the lab had been closed before, in total */
  readonly closedMs: number;
  lines: string[];
  chars: number;
  packed?: Packed;
}

/** Removes the lab's directory and library ID, which do not belong in a recording. */
function placeless({ id: _, ...lab }: LabState["lab"]): LabState["lab"] {
  return { ...lab, folder: "" };
}

/** A recording must not reveal local paths. */
function withoutDirectory(state: LabState): LabState {
  return { ...state, lab: placeless(state.lab) };
}

export class Recorder {
  private readonly kept: Kept[] = [];
  private nextId = 1;
  private bytes = 0;
  /** the state before the next frame */
  private before: LabState;
  private tails: Readonly<Record<string, string>> = {};
  private views: Views = NO_VIEWS;
  private readonly commands: TypedCommands;
  private readonly earlierCommands: readonly TypedCommand[];
  private closedMs = 0;
  private packing: Promise<void> = Promise.resolve();
  private stopped = false;

  /** @param earlier oldest first */
  constructor(
    private readonly options: RecorderOptions,
    earlier: readonly EarlierRun[] = [],
  ) {
    this.before = options.state();
    this.commands = new TypedCommands(this.before.terminals);
    this.earlierCommands = earlier.flatMap(({ commands }) => commands);
    for (const { segments } of earlier) {
      this.reopened(segments[0]!.from);
      for (const segment of segments) {
        this.kept.push({ ...segment, packed: inMemory(segment.packed), closedMs: this.closedMs, lines: [], chars: 0 });
        this.bytes += segment.packed.length;
        this.nextId = segment.id + 1;
      }
    }
    this.reopened(options.clock.now());
  }

  /** The wall time at which the recording begins; infinite while it is empty. */
  get from(): number {
    return this.kept[0]?.from ?? Number.POSITIVE_INFINITY;
  }

  /** Records one frame of the feed, after it has been applied to the state. */
  take(frame: ChangesFrame): void {
    if (this.stopped) return;
    const changes = frame.changes
      .filter(isRecordedChange)
      .filter((change) => !this.isSoon(change))
      .map((change) => (change.type === "lab" ? { ...change, lab: placeless(change.lab) } : change));
    const before = this.before;
    this.before = this.options.state();
    if (changes.length === 0) return;
    const open = this.openAt(frame.at, before);
    // the wall clock can go back, but a recording's time must not
    open.to = Math.max(open.to, frame.at);
    this.write(open, JSON.stringify({ at: open.to, changes }));
    for (const change of changes) {
      this.tails = withTail(this.tails, change);
      this.views = withViews(this.views, change);
      this.commands.take(open.to, change);
    }
    this.drop(open.to);
  }

  span(): RecordingSpan {
    const last = this.kept.at(-1);
    const now = this.options.clock.now();
    return {
      segments: this.kept.map(({ id, from, to }) => ({
        id,
        from,
        to: id === last?.id && last.packed === undefined ? Math.max(to, Math.min(now, to + RECORDING_MS_MAX)) : to,
      })),
      bytes: this.bytes,
      commands: [...this.earlierCommands.filter(({ at }) => at >= this.from), ...this.commands.since(this.from)],
    };
  }

  /** One segment, compressed. @throws CommandError "gone" */
  async read(id: number): Promise<Buffer> {
    const one = this.kept.find((kept) => kept.id === id);
    if (one === undefined)
      throw new CommandError("gone", "this part of the recording was dropped: the lab keeps only the last few minutes");
    return one.packed?.read() ?? this.pack(one);
  }

  /** Stops recording, and seals the open segment at the present time. */
  async finish(): Promise<void> {
    const last = this.kept.at(-1);
    if (!this.stopped && last !== undefined && last.packed === undefined) {
      last.to = Math.max(last.to, this.options.clock.now());
      this.write(last, JSON.stringify({ at: last.to, changes: [] }));
      this.seal(last);
    }
    this.stopped = true;
    await this.packing;
  }

  /** Stops recording and frees the memory. The sink keeps what it has. */
  stop(): void {
    this.stopped = true;
    this.kept.length = 0;
    this.bytes = 0;
  }

  /** Discards what has been recorded so far, also in the sink. */
  restart(): void {
    for (const { id } of this.kept.splice(0)) this.options.sink?.dropped(id);
    this.bytes = 0;
  }

  private reopened(at: number): void {
    this.closedMs += Math.max(0, at - (this.kept.at(-1)?.to ?? at));
  }

  /**
   * Watchers and leases are reported every second while a window is subscribed, which is more than a recording needs.
   */
  private isSoon(change: RecordedChange): boolean {
    if (change.type !== "watching") return false;
    const last = this.views.watching[change.watching.host]?.at;
    return last !== undefined && Math.abs(change.watching.at - last) < WATCHING_EVERY_MS - SLACK_MS;
  }

  private openAt(at: number, before: LabState): Kept {
    const last = this.kept.at(-1);
    if (last !== undefined && last.packed === undefined) {
      const age = at - last.from;
      const full =
        age >= SEGMENT_MS_MAX ||
        (last.chars >= SEGMENT_CHARS && age >= SEGMENT_MS_MIN) ||
        last.chars >= SEGMENT_CHARS_MAX;
      if (!full) return last;
      this.seal(last);
    }
    const from = Math.max(at, last?.to ?? 0);
    const open: Kept = { id: this.nextId++, from, to: from, closedMs: this.closedMs, lines: [], chars: 0 };
    this.kept.push(open);
    this.write(
      open,
      JSON.stringify({ at: from, state: withoutDirectory(before), terminals: this.tails, views: this.views }),
    );
    return open;
  }

  private write(open: Kept, line: string): void {
    open.lines.push(line);
    open.chars += line.length + 1;
    this.bytes += line.length + 1;
    this.options.sink?.appended(open.id, line);
  }

  private seal(one: Kept): void {
    this.packing = this.packing.then(async () => {
      if (!this.kept.includes(one)) return;
      const packed = await this.pack(one).catch(() => undefined);
      const at = this.kept.indexOf(one);
      if (at < 0) return;
      this.bytes -= one.chars;
      one.lines = [];
      one.chars = 0;
      // a segment that failed to compress is dropped, and the span shows the gap
      if (packed === undefined) {
        this.kept.splice(at, 1);
        this.options.sink?.dropped(one.id);
      } else {
        const { sink } = this.options;
        one.packed = sink?.sealed(one.id, packed) === true ? inSink(sink, one.id, packed.length) : inMemory(packed);
        this.bytes += packed.length;
      }
    });
  }

  private async pack(one: Kept): Promise<Buffer> {
    const [key = "", ...frames] = one.lines;
    const { answers } = this.options;
    // the outcome of the segment's requests is known only at its end
    const first = answers === undefined ? key : `${key.slice(0, -1)},"answers":${JSON.stringify(answers())}}`;
    return this.options.pack([first, ...frames, ""].join("\n"));
  }

  private drop(now: number): void {
    const { bytesMax = RECORDING_BYTES_MAX, msMax = RECORDING_MS_MAX } = this.options;
    // the open segment is always kept; it has its own size limit
    const isOld = ({ from, closedMs }: Kept): boolean => from - closedMs < now - this.closedMs - msMax;
    while (this.kept.length > 1 && (this.bytes > bytesMax || isOld(this.kept[1]!))) {
      const [oldest] = this.kept.splice(0, 1);
      this.options.sink?.dropped(oldest!.id);
      this.bytes -= oldest!.packed?.bytes ?? oldest!.chars;
    }
  }
}
