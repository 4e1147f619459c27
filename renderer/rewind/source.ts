/**
 * The sources of a recording: the backend (a lab's last minutes, or a file that it serves), or a file opened in this
 * window.
 */
import { CommandError } from "../../core/contract/backend.ts";
import {
  FILE_BYTES_MAX,
  type OpenedRecording,
  openRecording,
  readPackedSegment,
  readPackedTerminals,
} from "../../core/contract/recording/file.ts";
import { KeyChangeLog } from "../../core/contract/recording/key-change-log.ts";
import { pack, RecordingError } from "../../core/contract/recording/pack.ts";
import type { Progress, WantedRange } from "../../core/contract/recording/range.ts";
import type { KeyFrame, RecordingSpan, Segment, SegmentTerminals } from "../../core/contract/recording/state.ts";
import type { Args, Reply } from "../../core/contract/commands.ts";
import { bytesOf } from "../derive/bytes.ts";
import type { KeyQuery, LabStore } from "../state/lab.svelte.ts";
import { text } from "../text/index.ts";

/** The approximate number of JSON characters in one part of a file. */
const PART_CHARS = 2_000_000;

type KeyPart = Omit<Reply<"recording.keys.read">, "packed"> & { readonly packed: Uint8Array<ArrayBuffer> };

export interface RecordingSource {
  span(): Promise<RecordingSpan>;
  /** @throws RecordingError, or CommandFailed "gone" */
  read(id: number): Promise<Segment>;
  readTerminals(id: number): Promise<SegmentTerminals>;
  /**
   * Queries the store's contents at a point in time.
   * @throws CommandError or CommandFailed "gone" if they were not recorded
   */
  keys(question: KeyQuery, at: number): Promise<unknown>;
  /** Reads a compressed batch of keys for a file. */
  readKeys(args: Args<"recording.keys.read">): Promise<KeyPart>;
}

export type FileMaker = (source: RecordingSource, wanted: WantedRange, onProgress: Progress) => Promise<Blob>;

export class LabSource implements RecordingSource {
  readonly #lab: LabStore;

  constructor(lab: LabStore) {
    this.#lab = lab;
  }

  span(): Promise<RecordingSpan> {
    return this.#lab.call("recording.span", {});
  }

  async read(id: number): Promise<Segment> {
    return readPackedSegment(await this.#packed(id), text.rewind.ofLab);
  }

  async readTerminals(id: number): Promise<SegmentTerminals> {
    return readPackedTerminals(await this.#packed(id), text.rewind.ofLab);
  }

  async #packed(segment: number): Promise<Uint8Array<ArrayBuffer>> {
    return bytesOf((await this.#lab.call("recording.read", { segment })).packed);
  }

  keys({ name, args }: KeyQuery, at: number): Promise<unknown> {
    return this.#lab.call(`recording.${name}`, { ...args, at } as Args<"recording.keys.list">);
  }

  async readKeys(args: Args<"recording.keys.read">): Promise<KeyPart> {
    const part = await this.#lab.call("recording.keys.read", args);
    return { ...part, packed: bytesOf(part.packed) };
  }
}

export class FileSource implements RecordingSource {
  readonly #opened: OpenedRecording;

  constructor(opened: OpenedRecording) {
    this.#opened = opened;
  }

  /** @throws RecordingError if the file is not a recording, or is incomplete */
  static async open(
    file: File,
    onProgress: Progress,
  ): Promise<{
    readonly source: FileSource;
    readonly facts: OpenedRecording["facts"] & { readonly file: string };
    readonly keys: readonly KeyFrame[];
  }> {
    if (file.size > FILE_BYTES_MAX)
      throw new RecordingError(file.name, 0, `at most ${FILE_BYTES_MAX} bytes`, String(file.size));
    const opened = await openRecording(new Uint8Array(await file.arrayBuffer()), file.name, onProgress);
    return { source: new FileSource(opened), facts: { ...opened.facts, file: file.name }, keys: opened.keys };
  }

  async span(): Promise<RecordingSpan> {
    const { segments, bytes, commands } = this.#opened;
    return { segments, bytes, commands };
  }

  async read(id: number): Promise<Segment> {
    return readPackedSegment(this.#packed(id), this.#opened.file);
  }

  async readTerminals(id: number): Promise<SegmentTerminals> {
    return readPackedTerminals(this.#packed(id), this.#opened.file);
  }

  #packed(id: number): Uint8Array<ArrayBuffer> {
    const packed = this.#opened.packedSegment(id);
    if (packed.length === 0) throw new CommandError("gone", text.rewind.gone);
    return packed;
  }

  async keys({ name, args }: KeyQuery, at: number): Promise<unknown> {
    const { book } = this.#opened;
    if (book === null || !book.covers(at)) throw new CommandError("gone", text.rewind.keysGone);
    if (name === "keys.list") return book.list({ ...args, at });
    if (name === "keys.get") return { found: book.get(args.key, at), revision: args.revision };
    return { revisions: book.history(args.key, args.limit, at), compactRevision: 0 };
  }

  async readKeys({ from, to, after, values }: Args<"recording.keys.read">): Promise<KeyPart> {
    const book = this.#opened.book ?? new KeyChangeLog(0);
    const { text: lines, next } = book.lines({ from, to, after, values, charsMax: PART_CHARS });
    return { packed: await pack(lines), next, facts: book.factsOf(from, to) };
  }
}
