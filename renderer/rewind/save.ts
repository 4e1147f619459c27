/** Writes a time range of a recording to a file. The first and the last segment are trimmed to the range. */
import { Redactor, cutSegment } from "../../core/contract/recording-cut.ts";
import { segmentText, writeFileParts } from "../../core/contract/recording-file.ts";
import { pack } from "../../core/contract/recording-pack.ts";
import type { KeyFacts, Omission, RecordingFacts } from "../../core/contract/recording.ts";
import type { RecordingSource } from "./source.ts";

export interface RecordingFileOptions {
  readonly from: number;
  readonly to: number;
  readonly note: string;
  readonly leftOut: readonly Omission[];
  readonly lab: string;
  readonly product: string;
  /** What was already omitted when this recording was last saved. */
  readonly leftOutBefore: readonly Omission[];
}

/** @param onProgress called with the numbers of finished and of all segments */
export async function makeRecordingFile(
  source: RecordingSource,
  wanted: RecordingFileOptions,
  onProgress: (done: number, all: number) => void,
): Promise<Blob> {
  const { segments } = await source.span();
  const within = segments.filter(
    (span, at) => span.from <= wanted.to && (segments[at + 1]?.from ?? Number.POSITIVE_INFINITY) > wanted.from,
  );
  const leftOut = [...new Set([...wanted.leftOutBefore, ...wanted.leftOut])];
  const censor = new Redactor(leftOut);
  const parts: { from: number; to: number; packed: Uint8Array<ArrayBuffer> }[] = [];
  for (const [at, span] of within.entries()) {
    onProgress(at, within.length);
    const segment = censor.segment(cutSegment(await source.read(span.id), wanted.from, wanted.to));
    const to = Math.max(segment.key.at, Math.min(wanted.to, within[at + 1]?.from ?? span.to));
    parts.push({ from: segment.key.at, to, packed: await pack(segmentText(segment)) });
  }
  const keys = leftOut.includes("keys") ? null : await keyParts(source, wanted, !leftOut.includes("values"));
  const facts: RecordingFacts = {
    lab: wanted.lab,
    product: wanted.product,
    note: wanted.note,
    leftOut,
    savedAt: Date.now(),
    from: parts[0]?.from ?? wanted.from,
    to: parts.at(-1)?.to ?? wanted.to,
    ...(keys !== null && { keys: keys.facts }),
  };
  return new Blob(await writeFileParts(facts, parts, keys?.packed), { type: "application/gzip" });
}

/** The store's contents during that range; null if they were not recorded. */
async function keyParts(
  source: RecordingSource,
  { from, to }: RecordingFileOptions,
  values: boolean,
): Promise<{ readonly facts: KeyFacts; readonly packed: readonly Uint8Array<ArrayBuffer>[] } | null> {
  const packed: Uint8Array<ArrayBuffer>[] = [];
  let after: string | null = null;
  for (;;) {
    const part = await source.readKeys({ from, to, after, values });
    if (part.facts.spans.length === 0) return null;
    packed.push(part.packed);
    after = part.next;
    // Use the metadata of the last part: the oldest data may have been dropped in the meantime.
    if (after === null) return { facts: part.facts, packed };
  }
}

/** Passes a file to the browser's download or, in the app, to the system's save dialog. */
export function download(blob: Blob, name: string): void {
  const url = URL.createObjectURL(blob);
  const link = document.createElement("a");
  link.href = url;
  link.download = name;
  link.click();
  // The browser has started the download by then.
  setTimeout(() => URL.revokeObjectURL(url), 60_000);
}

const two = (n: number): string => String(n).padStart(2, "0");

/** practice-20261124-140322.qrec */
export function fileName(lab: string, at: number): string {
  const date = new Date(at);
  const name = lab
    .replace(/[^\p{L}\p{N}._-]+/gu, "-")
    .replace(/^[-.]+|-+$/g, "")
    .slice(0, 60);
  const day = `${date.getFullYear()}${two(date.getMonth() + 1)}${two(date.getDate())}`;
  return `${name === "" ? "lab" : name}-${day}-${two(date.getHours())}${two(date.getMinutes())}${two(date.getSeconds())}.qrec`;
}
