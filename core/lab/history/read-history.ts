/** Reads the recordings of a lab's history, and deletes those beyond its limits. An unusable recording is skipped. */
import { rmSync } from "node:fs";
import { basename } from "node:path";
import { InputError } from "../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../base/platform/node/input-file.ts";
import { type OpenedRecording, openRecording, readPackedSegment } from "../../contract/recording/file.ts";
import { readMember, RecordingError } from "../../contract/recording/pack.ts";
import { Replay } from "../../contract/recording/replay.ts";
import { RECORDING_MS_MAX } from "../../contract/recording/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import { HISTORY, type NumberedFile, numberedFiles, tryWriting } from "./files.ts";
import { RECORDING } from "./settle.ts";

const FILES_MAX = 100;
const BYTES_MAX = 64 * MEBIBYTE;
/** Limits the time that opening a lab can take. */
const UNPACKED_BYTES_MAX = 1024 * MEBIBYTE;
/** The clock of the computer that saved the lab may be this far ahead. */
const AHEAD_MS_MAX = 60_000;

export interface StoredRun {
  readonly path: string;
  readonly recording: OpenedRecording;
}

export interface StoredHistory {
  /** oldest first */
  readonly runs: readonly StoredRun[];
  /** as it was when the last of them ended */
  readonly timeline: readonly TimelineEvent[];
  /** why the newest recording is unusable; "" if it is usable. An older recording was reported before. */
  readonly problem: string;
  /** greater than the number of every recording */
  readonly nextNumber: number;
}

/** @param now wall ms */
export async function readHistory(lab: string, now: number): Promise<StoredHistory> {
  const files = numberedFiles(lab, HISTORY, RECORDING).toReversed();
  const runs: StoredRun[] = [];
  const used = { ms: 0, bytes: 0, unpacked: 0 };
  let timeline: readonly TimelineEvent[] = [];
  let problem = "";
  for (const [index, file] of files.entries()) {
    const isBeyond = used.ms >= RECORDING_MS_MAX || index >= FILES_MAX || used.bytes + file.bytes > BYTES_MAX;
    if (isBeyond) {
      if (index === 0) problem = `${basename(file.path)} is larger than ${BYTES_MAX / MEBIBYTE} MiB`;
      tryWriting(() => rmSync(file.path));
      continue;
    }
    used.bytes += file.bytes;
    try {
      const recording = await readRun(file, used, runs[0]?.recording.facts.from ?? now + AHEAD_MS_MAX);
      if (runs.length === 0) timeline = await lastTimelineOf(recording);
      runs.unshift({ path: file.path, recording });
      used.ms += recording.facts.to - recording.facts.from;
    } catch (error) {
      if (!(error instanceof RecordingError || error instanceof InputError)) throw error;
      if (index === 0) problem = error.message.replaceAll(file.path, basename(file.path));
    }
  }
  return { runs, timeline, problem, nextNumber: (files[0]?.number ?? 0) + 1 };
}

/** @param before the time by which it must end @throws RecordingError, InputError */
async function readRun({ path }: NumberedFile, used: { unpacked: number }, before: number): Promise<OpenedRecording> {
  const bytes = new Uint8Array(readInputFile(path, BYTES_MAX));
  let unpacked = used.unpacked;
  for (let offset = 0; offset < bytes.length;) {
    const { size, end } = readMember(bytes, offset, path);
    if ((unpacked += size) > UNPACKED_BYTES_MAX) throw new InputError(path, "is too large when it is unpacked");
    offset = end;
  }
  used.unpacked = unpacked;
  const recording = await openRecording(bytes, path);
  const { to, keys } = recording.facts;
  if (to > before || keys?.spans.some((span) => span.to > before) === true)
    throw new InputError(path, "ends in the future, so a clock was wrong");
  return recording;
}

/** @throws RecordingError, InputError */
async function lastTimelineOf(recording: OpenedRecording): Promise<readonly TimelineEvent[]> {
  const { id, to } = recording.segments.at(-1)!;
  const replay = new Replay(await readPackedSegment(recording.packedSegment(id), recording.file));
  replay.moveTo(to);
  const { timeline } = replay.state;
  // The lab continues the IDs.
  if (!timeline.every((event) => Number.isSafeInteger(event.id * 2)))
    throw new InputError(recording.file, "has an invalid event ID");
  return timeline;
}
