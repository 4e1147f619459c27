/** Reads a time range of a recording for saving. The first and the last segment are trimmed to the range. */
import { cutSegment, Redactor } from "./cut.ts";
import { segmentText } from "./file.ts";
import { pack } from "./pack.ts";
import type { RecordingSpan, Segment, SegmentTerminals } from "./state.ts";
import type { RecordingFacts } from "./facts.ts";

export interface SegmentSource {
  span(): Promise<Pick<RecordingSpan, "segments">>;
  /** @throws RecordingError, or an error with the code "gone" */
  read(id: number): Promise<Segment>;
  /** for a source that can read the terminals faster than the whole segment */
  readTerminals?(id: number): Promise<SegmentTerminals>;
}

export type WantedRange = Omit<RecordingFacts, "savedAt" | "keys">;

/** Called with the finished and the total amount of work. It cancels the work by throwing. */
export type Progress = (done: number, all: number) => void;

export interface PackedRange {
  readonly facts: RecordingFacts;
  readonly segments: readonly { from: number; to: number; packed: Uint8Array<ArrayBuffer> }[];
}

/** @param edit changes each segment after it has been trimmed and redacted */
export async function packRange(
  source: SegmentSource,
  wanted: WantedRange,
  onProgress: Progress,
  edit = (segment: Segment, _index: number): Segment => segment,
): Promise<PackedRange> {
  const all = (await source.span()).segments;
  const within = all.filter(
    (span, at) => span.from <= wanted.to && (all[at + 1]?.from ?? Number.POSITIVE_INFINITY) > wanted.from,
  );
  const redactor = new Redactor(wanted.leftOut);
  const segments: PackedRange["segments"][number][] = [];
  for (const [at, span] of within.entries()) {
    onProgress(at, within.length);
    const segment = edit(redactor.segment(cutSegment(await source.read(span.id), wanted.from, wanted.to)), at);
    const to = Math.max(segment.key.at, Math.min(wanted.to, within[at + 1]?.from ?? span.to));
    segments.push({ from: segment.key.at, to, packed: await pack(segmentText(segment)) });
  }
  const { lab, product, note, leftOut } = wanted;
  const [from, to] = [segments[0]?.from ?? wanted.from, segments.at(-1)?.to ?? wanted.to];
  return { facts: { lab, product, note, leftOut, savedAt: Date.now(), from, to }, segments };
}
