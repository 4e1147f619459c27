/** The recording file format: header, segments, and the checks that reject a corrupt, truncated or foreign file. */
import * as v from "valibot";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import { type Infer, SchemaError, validate } from "../../base/schema/validate.ts";
import { CommandError } from "../backend.ts";
import { TypedCommands } from "../terminals/text.ts";
import { recordingFacts, type RecordingFacts } from "./facts.ts";
import { KeyChangeLog } from "./key-change-log.ts";
import { recordedKey, type RecordedKey } from "./keys.ts";
import { pack, type PackedMember, readMember, RecordingError, unpack } from "./pack.ts";
import {
  keyFrame,
  type KeyFrame,
  recordedFrame,
  type RecordedFrame,
  type Segment,
  type SegmentSpan,
  type SegmentTerminals,
  type TypedCommand,
} from "./state.ts";

const FORMAT = "quorum-lab-recording";
/** In version 2, the store's keys follow the segments. Version 3 has the changes of the control plane. Version 4 has keepalived. */
const VERSION = 4;
/** Limit on the total uncompressed size of the key parts, which the UI must hold in memory. */
const KEYS_BYTES_MAX = 256 * 1024 * 1024;
const SEGMENTS_MAX = 100_000;
/** Far larger than any recording that the app saves. */
export const FILE_BYTES_MAX = 256 * 1024 * 1024;

/** A later version may have other fields, so the version is checked first. */
const formatMark = v.object({
  format: v.literal(FORMAT, "the name of Quorum Lab's recording format"),
  version: finite,
});

/** The first line of a file. */
export const fileHeader = v.pipe(
  v.object({
    ...formatMark.entries,
    ...recordingFacts.entries,
    segments: listUpTo(v.object({ from: finite, to: finite }), SEGMENTS_MAX),
    /** number of key parts after the segments */
    keyParts: v.exactOptional(finite, 0),
  }),
  v.forward(
    v.check(({ from, to, segments }) => {
      const times = [from, ...segments.flatMap((span) => [span.from, span.to]), to];
      return segments.length > 0 && times.every((time, at) => time >= (times[at - 1] ?? time));
    }, "at least one, in chronological order, and within the recording's period"),
    ["segments"],
  ),
);
type Header = Infer<typeof fileHeader>;

export function segmentText({ key, frames }: Segment): string {
  return `${[key, ...frames].map((line) => JSON.stringify(line)).join("\n")}\n`;
}

/** A character that changes the direction of the text after it, or a JSON escape, which may stand for such a character. */
const REORDERING_OR_ESCAPE = /[\u202a-\u202e\u2066-\u2069]|\\u(?:202[a-eA-E]|206[6-9])|\\\\/g;

/** The UI puts a recording's names into its own sentences, which such a character would reverse. */
const withoutReordering = (line: string): string =>
  line.replace(REORDERING_OR_ESCAPE, (found) => (found === "\\\\" ? found : "\ufffd"));

/** The result has only the declared fields, so it is shallow however deeply the line is nested. */
function parsed<T>(line: string, check: (value: unknown) => T, file: string, offset: number, what: string): T {
  try {
    return check(JSON.parse(withoutReordering(line)));
  } catch (error) {
    if (error instanceof SyntaxError) throw new RecordingError(file, offset, `${what} as JSON`, error.message);
    if (error instanceof SchemaError) throw new RecordingError(file, offset, what, error.message);
    throw error;
  }
}

const keyTerminals = v.pick(keyFrame, ["terminals"]);
/** The traces and views are most of a key frame, and are needed only when its segment is shown. */
const keyState = v.omit(keyFrame, ["answers", "views"]);
const checkFrame = (value: unknown): RecordedFrame => validate(recordedFrame, value, "frame");
const checkRecordedKey = (value: unknown): RecordedKey => validate(recordedKey, value, "key");

/** @param offset of the compressed segment in the file, for error messages */
export function readSegment(text: string, file: string, offset: number): Segment {
  const lines = text.split("\n");
  if (lines.pop() !== "" || lines.length === 0)
    throw new RecordingError(file, offset, "complete lines", "none, or a truncated line");
  const key = keyFrameOf(text, keyFrame, file, offset);
  const frames: RecordedFrame[] = [];
  let last = key.at;
  const events = new Set(key.state.timeline.map((event) => event.id));
  for (const [at, line] of lines.slice(1).entries()) {
    const frame = parsed(line, checkFrame, file, offset, `a frame in line ${at + 2}`);
    if (frame.at < last)
      throw new RecordingError(file, offset, `a frame in line ${at + 2} at ${last} or later`, `one at ${frame.at}`);
    last = frame.at;
    for (const event of frame.changes.flatMap((change) => (change.type === "timeline" ? change.events : []))) {
      if (events.has(event.id))
        throw new RecordingError(file, offset, `a new event ID in line ${at + 2}`, `ID ${event.id} again`);
      events.add(event.id);
    }
    frames.push(frame);
  }
  return { key, frames };
}

export async function readPackedSegment(packed: Uint8Array<ArrayBuffer>, file: string): Promise<Segment> {
  return readSegment(await unpack(readMember(packed, 0, file), file), file, 0);
}

/** Parses only the frames of terminals. An invalid frame is reported later, when its segment is read. */
function terminalFrames(segment: string): RecordedFrame[] {
  return segment.split("\n").flatMap((line, at) => {
    try {
      return at > 0 && line.includes('"type":"terminal') ? parsed(line, checkFrame, "", 0, "a frame") : [];
    } catch (error) {
      if (!(error instanceof RecordingError)) throw error;
      return [];
    }
  });
}

function keyFrameOf<S extends v.GenericSchema>(segment: string, schema: S, file: string, offset: number): Infer<S> {
  const line = segment.slice(0, segment.indexOf("\n"));
  return parsed(line, (value) => validate(schema, value, "key"), file, offset, "a key frame in line 1");
}

/** Like `readPackedSegment`, but it validates only what is about the terminals. */
export async function readPackedTerminals(packed: Uint8Array<ArrayBuffer>, file: string): Promise<SegmentTerminals> {
  const text = await unpack(readMember(packed, 0, file), file);
  return { key: keyFrameOf(text, keyTerminals, file, 0), frames: terminalFrames(text) };
}

/** The parts of a file, in order, to be concatenated. `segments` and `keys` are already compressed. */
export async function writeFileParts(
  facts: RecordingFacts,
  segments: readonly { readonly from: number; readonly to: number; readonly packed: Uint8Array<ArrayBuffer> }[],
  keys: readonly Uint8Array<ArrayBuffer>[] = [],
): Promise<Uint8Array<ArrayBuffer>[]> {
  const header: Header = {
    format: FORMAT,
    version: VERSION,
    ...facts,
    segments: segments.map(({ from, to }) => ({ from, to })),
    keyParts: keys.length,
  };
  return [await pack(`${JSON.stringify(header)}\n`), ...segments.map(({ packed }) => packed), ...keys];
}

export interface OpenedRecording {
  readonly facts: RecordingFacts;
  /** a segment's ID is its index */
  readonly segments: readonly SegmentSpan[];
  /** the key frame of each segment, without its `answers` and `views` */
  readonly keys: readonly KeyFrame[];
  readonly commands: readonly TypedCommand[];
  /** the store's contents; null if the file does not include them */
  readonly book: KeyChangeLog | null;
  readonly file: string;
  /** size of the whole file */
  readonly bytes: number;
  packedSegment(id: number): Uint8Array<ArrayBuffer>;
}

function checkHeader(value: unknown): Header {
  const { version } = validate(formatMark, value, "header");
  if (version < 1 || version > VERSION)
    throw new SchemaError(`version ${version}; this program reads versions 1 to ${VERSION}`);
  return validate(fileHeader, value, "header");
}

/**
 * Reads a whole file, decompressing every part and verifying its checksum.
 * @param file its name, for error messages
 * @throws RecordingError
 */
export async function openRecording(
  bytes: Uint8Array<ArrayBuffer>,
  file: string,
  onProgress?: (bytesDone: number, bytes: number) => void,
): Promise<OpenedRecording> {
  if (bytes.length === 0) throw new RecordingError(file, 0, "a recording", "an empty file");
  const first = readMember(bytes, 0, file);
  const header = parsed(await unpack(first, file), checkHeader, file, 0, "a recording header");
  const members: PackedMember[] = [];
  const keys: KeyFrame[] = [];
  let commands: TypedCommands | undefined;
  let offset = first.end;
  for (let at = 0; at < header.segments.length; at++) {
    onProgress?.(offset, bytes.length);
    if (offset >= bytes.length)
      throw new RecordingError(file, offset, `segment ${at + 1} of ${header.segments.length}`, "the end of the file");
    const member = readMember(bytes, offset, file);
    const text = await unpack(member, file);
    const key = keyFrameOf(text, keyState, file, offset);
    if (key.at !== header.segments[at]!.from)
      throw new RecordingError(file, offset, `a segment from ${header.segments[at]!.from}`, `one from ${key.at}`);
    commands ??= new TypedCommands(key.state.terminals, key.terminals);
    for (const frame of terminalFrames(text)) for (const change of frame.changes) commands.take(frame.at, change);
    members.push(member);
    keys.push(key);
    offset = member.end;
  }
  const kept: RecordedKey[] = [];
  let unpacked = 0;
  for (let at = 0; at < header.keyParts; at++) {
    onProgress?.(offset, bytes.length);
    if (offset >= bytes.length)
      throw new RecordingError(file, offset, `part ${at + 1} of ${header.keyParts} of the keys`, "the end of the file");
    const member = readMember(bytes, offset, file);
    unpacked += member.size;
    if (unpacked > KEYS_BYTES_MAX)
      throw new RecordingError(file, offset, `at most ${KEYS_BYTES_MAX} bytes of keys`, "more");
    const lines = (await unpack(member, file)).split("\n");
    if (lines.pop() !== "") throw new RecordingError(file, offset, "complete lines", "a truncated line");
    for (const [line, text] of lines.entries())
      kept.push(parsed(text, checkRecordedKey, file, offset, `a key in line ${line + 1}`));
    offset = member.end;
  }
  if (offset < bytes.length)
    throw new RecordingError(file, offset, "the end of the file", `${bytes.length - offset} more bytes`);
  const facts = validate(recordingFacts, header);
  return {
    facts,
    book: facts.keys === undefined ? null : KeyChangeLog.of(kept, facts.keys),
    segments: header.segments.map((span, id) => ({ id, ...span })),
    keys,
    commands: commands!.since(facts.from),
    file,
    bytes: bytes.length,
    packedSegment: (id) => {
      const member = members[id];
      if (member === undefined) throw new CommandError("gone", `the recording has no segment ${id}`);
      return bytes.slice(member.offset, member.end);
    },
  };
}
