/** Writes a time range of a recording to a file. */
import { writeFileParts } from "../../core/contract/recording/file.ts";
import { type PackedRange, packRange, type Progress, type WantedRange } from "../../core/contract/recording/range.ts";
import type { KeyFacts } from "../../core/contract/recording/keys.ts";
import { makeReplay } from "../../core/contract/replay-file/replay-file.ts";
import { TEMPLATE_FILE } from "../../core/contract/replay-file/template.ts";
import { keysWithoutSecrets, packWithoutSecrets } from "../../core/contract/replay-file/without-secrets.ts";
import { savingText } from "../text/saving.ts";
import type { FileMaker, RecordingSource } from "./source.ts";

type Part = Uint8Array<ArrayBuffer>;

interface KeyParts {
  readonly facts: KeyFacts;
  readonly packed: readonly Part[];
}

/** In a browser, the address ends with the UI's token. */
const uiSecrets = (): string[] => [location.hash.slice(1)];

export const makeRecordingFile: FileMaker = async (source, wanted, onProgress) => {
  const { finder, ...range } = await packWithoutSecrets(source, { ...wanted, secrets: uiSecrets() }, onProgress);
  return recordingFile(range, await keyParts(source, wanted, onProgress, (part) => keysWithoutSecrets(part, finder)));
};

export const makeRecordingFileWithSecrets: FileMaker = async (source, wanted, onProgress) =>
  recordingFile(
    await packRange(source, wanted, onProgress),
    await keyParts(source, wanted, onProgress, async (part) => part),
  );

async function recordingFile({ facts, segments }: PackedRange, keys: KeyParts | null): Promise<Blob> {
  const parts = await writeFileParts({ ...facts, ...(keys !== null && { keys: keys.facts }) }, segments, keys?.packed);
  return new Blob(parts, { type: "application/gzip" });
}

export const makeReplayFile: FileMaker = async (source, wanted, onProgress) => {
  const response = await fetch(`./${TEMPLATE_FILE}`).catch(() => undefined);
  if (response?.ok !== true) throw new Error(savingText.noTemplate);
  const options = { ...wanted, template: await response.text(), secrets: uiSecrets() };
  return new Blob([await makeReplay(source, options, onProgress)], { type: "text/html" });
};

/** The store's contents during that range; null if they were not recorded, or are left out. */
async function keyParts(
  source: RecordingSource,
  { from, to, leftOut }: WantedRange,
  onProgress: Progress,
  edit: (part: Part) => Promise<Part>,
): Promise<KeyParts | null> {
  if (leftOut.includes("keys")) return null;
  const values = !leftOut.includes("values");
  const packed: Part[] = [];
  let after: string | null = null;
  for (;;) {
    // The number of parts is unknown, but the user can cancel between two parts.
    onProgress(99, 100);
    const part = await source.readKeys({ from, to, after, values });
    if (part.facts.spans.length === 0) return null;
    packed.push(await edit(part.packed));
    after = part.next;
    // Use the metadata of the last part: the oldest data may have been dropped in the meantime.
    if (after === null) return { facts: part.facts, packed };
  }
}
