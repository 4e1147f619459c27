/** Continues a lab's recording, timeline and past keys where they ended, and keeps them for the next opening. */
import { rmSync } from "node:fs";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import { MEBIBYTE } from "../../base/platform/node/input-file.ts";
import { roughDuration } from "../../base/text/duration.ts";
import type { KeyChangeLog } from "../../contract/recording/key-change-log.ts";
import { TIMELINE_WINDOW, type TimelineEvent } from "../../contract/timeline/state.ts";
import type { LabFile } from "../library/lab-file.ts";
import { packQuickly } from "../recording/pack-quickly.ts";
import type { EarlierRun, Recorder, SegmentSink } from "../recording/recorder.ts";
import { problemOf, tryWriting } from "./files.ts";
import { JournalWriter, removeJournal } from "./journal.ts";
import { readHistory, type StoredHistory } from "./read-history.ts";
import { settleHistory } from "./settle.ts";

/** The keys are written as a whole, so a larger log is written less often. */
const KEYS_MS_MIN = 5000;
const KEYS_BYTES_PER_MS = 100;
/** Of a larger log, only the names and sizes are kept. */
const VALUES_BYTES_MAX = 16 * MEBIBYTE;
const PART_CHARS = 2_000_000;

/** A lab's directory, whose `file` changes when the lab is renamed. */
interface Home {
  readonly path: string;
  readonly file: LabFile;
}

export class LabHistory implements SegmentSink {
  /** The recorder takes them out, so that their memory is freed when it drops them. */
  readonly earlier: EarlierRun[];
  /** counts the periods in which the lab was open, including this period */
  readonly runNumber: number;
  private readonly journal: JournalWriter;
  /** the files of the earlier runs, by the ID of their last segment */
  private readonly paths = new Map<number, string>();
  private readonly openedAt: number;
  private keys: { readonly book: KeyChangeLog; readonly recorder: Recorder } | undefined;
  private isClosed = false;
  private timer: Timer | undefined;
  private writing: Promise<void> = Promise.resolve();

  /** Call with the lab's lock. */
  static async open(home: Home, clock: Clock): Promise<LabHistory> {
    const problem = await settleHistory(home.path, home.file);
    // The new segments would be mixed with those of the last run.
    if (problem !== "") tryWriting(() => removeJournal(home.path));
    const stored = await readHistory(home.path, clock.now()).catch((error: unknown): StoredHistory => ({
      runs: [],
      timeline: [],
      problem: problemOf(error),
      nextNumber: 1,
    }));
    return new LabHistory(home, clock, { ...stored, problem: problem || stored.problem });
  }

  private constructor(
    private readonly home: Home,
    private readonly clock: Clock,
    private stored: StoredHistory,
  ) {
    this.journal = new JournalWriter(home.path);
    this.runNumber = stored.nextNumber;
    this.openedAt = clock.now();
    let lastId = 0;
    this.earlier = stored.runs.map(({ path, recording }) => {
      const segments = recording.segments.map(({ id, from, to }) => {
        return { id: ++lastId, from, to, packed: Buffer.from(recording.packedSegment(id).buffer) };
      });
      this.paths.set(lastId, path);
      return { segments, commands: recording.commands };
    });
  }

  /** The stored events, and then those that say what has happened since. */
  timeline(): TimelineEvent[] {
    const { runs, timeline, problem } = this.stored;
    const closedAt = runs.at(-1)?.recording.facts.to;
    const at = Math.max(this.clock.now(), closedAt ?? 0);
    const events = [...timeline];
    let id = Math.max(0, ...timeline.map((event) => event.id));
    const note = (rest: Pick<TimelineEvent, "text" | "tone" | "closedAt">): unknown =>
      events.push({ id: ++id, at, host: "", kind: "note", term: 0, what: "", peer: "", ...rest });
    if (closedAt !== undefined)
      note({ text: `the lab was reopened after ${roughDuration(at - closedAt)}`, tone: "plain", closedAt });
    if (problem !== "") note({ text: `a part of the lab's history is missing: ${problem}`, tone: "warn" });
    return events.slice(-TIMELINE_WINDOW);
  }

  /** Puts the earlier keys into the empty `book`, and from now on keeps its contents. Call after `timeline`. */
  keepKeys(book: KeyChangeLog, recorder: Recorder): void {
    book.keptFrom = () => recorder.from;
    for (const { recording } of this.stored.runs) if (recording.book !== null) book.append(recording.book);
    this.stored = { ...this.stored, runs: [], timeline: [] };
    this.keys = { book, recorder };
    this.writeKeysLater();
  }

  appended(id: number, line: string): void {
    if (!this.isClosed) this.journal.append(id, line);
  }

  sealed(id: number, packed: Buffer): boolean {
    return this.journal.seal(id, packed);
  }

  read(id: number): Buffer {
    return this.journal.readSealed(id);
  }

  dropped(id: number): void {
    const path = this.paths.get(id);
    if (path === undefined) this.journal.drop(id);
    else tryWriting(() => rmSync(path, { force: true }));
  }

  /** Call before anything is stopped, so that the effects of closing are not recorded as an incident. */
  async close(how: "keep" | "discard"): Promise<void> {
    const { keys } = this;
    this.keys = undefined;
    this.timer?.cancel();
    const closedAt = this.clock.now();
    await Promise.all([keys?.recorder.finish(), this.writing]);
    this.isClosed = true;
    if (how === "discard") return void tryWriting(() => removeJournal(this.home.path));
    if (keys !== undefined) await this.writeKeys(keys.book, keys.recorder.from, closedAt);
    await settleHistory(this.home.path, this.home.file);
  }

  private writeKeysLater(): void {
    if (this.keys === undefined) return;
    const { book, recorder } = this.keys;
    const since = this.clock.now();
    this.timer = this.clock.after(Math.max(KEYS_MS_MIN, book.size / KEYS_BYTES_PER_MS), () => {
      // Without a window, the lab does not follow its keys.
      if ((book.spans.at(-1)?.to ?? 0) < since) return this.writeKeysLater();
      const to = recorder.span().segments.at(-1)?.to ?? 0;
      this.writing = this.writeKeys(book, recorder.from, to).then(() => this.writeKeysLater());
    });
  }

  private async writeKeys(book: KeyChangeLog, recordedFrom: number, to: number): Promise<void> {
    const from = Math.max(this.openedAt, recordedFrom);
    const facts = book.factsOf(from, to);
    if (facts.spans.length === 0) return this.journal.setKeys(undefined);
    const values = book.size <= VALUES_BYTES_MAX;
    const parts: Uint8Array<ArrayBuffer>[] = [];
    let after: string | null = null;
    do {
      const { text, next } = book.lines({ from, to, after, values, charsMax: PART_CHARS });
      parts.push(await packQuickly(text));
      after = next;
    } while (after !== null);
    await this.journal.setKeys({ facts, parts });
  }
}
