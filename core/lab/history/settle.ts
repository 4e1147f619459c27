/** Turns a lab's journal into a recording in its history, which hides what a saved recording hides by default. */
import { renameSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Omission } from "../../contract/recording/facts.ts";
import { writeFileParts } from "../../contract/recording/file.ts";
import type { Segment } from "../../contract/recording/state.ts";
import { keysWithoutSecrets, packWithoutSecrets } from "../../contract/replay-file/without-secrets.ts";
import type { LabFile } from "../library/lab-file.ts";
import { HISTORY, makeDirectory, numberedFiles, problemOf } from "./files.ts";
import { journalSegments, readJournalKeys, readJournalSegment, removeJournal } from "./journal.ts";

export const RECORDING = ".qrec";
/** Limits the time and memory that closing a lab takes after a flood of changes. The newest segments are kept. */
const CHARS_MAX = 128 * 1024 * 1024;

const endOf = ({ key, frames }: Segment): number => (frames.at(-1) ?? key).at;

/**
 * Call with the lab's lock: when the lab closes, and before a lab that may have been killed is opened or copied. If it
 * is killed itself, the next call does the work. Of two recordings of the same period, only the newer is read.
 * @returns "", or why the recording could not be written; the journal then stays
 */
export async function settleHistory(lab: string, file: Pick<LabFile, "name" | "shape">): Promise<string> {
  try {
    const parts = await packJournal(lab, file);
    if (parts !== undefined) {
      const directory = makeDirectory(lab, HISTORY);
      const path = join(directory, `${(numberedFiles(lab, HISTORY, RECORDING).at(-1)?.number ?? 0) + 1}${RECORDING}`);
      const draft = join(directory, ".new");
      try {
        for (const one of [draft, path]) rmSync(one, { recursive: true, force: true });
        writeFileSync(draft, Buffer.concat(parts), { flag: "wx", mode: 0o600, flush: true });
        renameSync(draft, path);
      } finally {
        rmSync(draft, { force: true });
      }
    }
    removeJournal(lab);
    return "";
  } catch (error) {
    // The journal may come from another person, and nothing in it may keep the lab from opening.
    return problemOf(error);
  }
}

/** @returns undefined if the journal has no readable segment */
async function packJournal(
  lab: string,
  { name, shape }: Pick<LabFile, "name" | "shape">,
): Promise<Uint8Array[] | undefined> {
  const segments: Segment[] = [];
  let chars = 0;
  for (const file of journalSegments(lab).toReversed()) {
    const read = await readJournalSegment(file);
    if (read === undefined || endOf(read.segment) > (segments[0]?.key.at ?? Infinity)) continue;
    if ((chars += read.chars) > CHARS_MAX) break;
    segments.unshift(read.segment);
  }
  const spans = segments.map((segment, id) => ({ id, from: segment.key.at, to: endOf(segment) }));
  if (segments.length === 0) return undefined;
  // A lab that holds a user's backup has production data.
  const leftOut: Omission[] = shape?.rehearsal === true ? ["terminals", "keys", "values"] : [];
  const product = segments[0]!.key.state.lab.version;
  const { facts, finder, ...packed } = await packWithoutSecrets(
    { span: () => Promise.resolve({ segments: spans }), read: (id) => Promise.resolve(segments[id]!) },
    { lab: name, product, note: "", leftOut, from: spans[0]!.from, to: spans.at(-1)!.to, secrets: [] },
    () => undefined,
  );
  const keys = leftOut.length > 0 ? undefined : await readJournalKeys(lab, (part) => keysWithoutSecrets(part, finder));
  return writeFileParts({ ...facts, ...(keys && { keys: keys.facts }) }, packed.segments, keys?.parts);
}
