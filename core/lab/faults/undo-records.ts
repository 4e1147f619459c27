/**
 * file-faults.json: for each file fault, what is needed to undo it. The file may come from another person's saved lab,
 * so its paths are not trusted.
 */
import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { keepingUnknownFields } from "../../base/platform/versioned-json.ts";
import { integer } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { hostFaultKinds } from "../../contract/faults/host/index.ts";
import { activeFault } from "../../contract/faults/state.ts";
import { readLabJson } from "../library/lab-file.ts";

/** Paths are relative to the lab's directory, and contents are base64. */
const bytesUndo = keepingUnknownFields({
  how: v.literal("bytes"),
  path: v.string(),
  offset: integer(0, Number.MAX_SAFE_INTEGER),
  before: v.string(),
  after: v.string(),
});

const movedUndo = keepingUnknownFields({
  how: v.literal("moved"),
  from: v.string(),
  to: v.string(),
  /** what the fault put in its place; "" for nothing */
  written: v.string(),
  /** the lab is changing its addresses in the file, so `written` is out of date */
  readdressing: v.exactOptional(v.literal(true)),
});

const fileFault = keepingUnknownFields({
  ...activeFault.entries,
  kind: v.pipe(activeFault.entries.kind, v.values([...hostFaultKinds, "misconfigured"], "the kind of a file fault")),
});

const undoRecord = v.object({ fault: fileFault, undo: v.array(v.variant("how", [bytesUndo, movedUndo])) });

export type BytesUndo = Infer<typeof bytesUndo>;
export type MovedUndo = Infer<typeof movedUndo>;
export type Undo = BytesUndo | MovedUndo;
export type UndoRecord = Infer<typeof undoRecord>;

export const FAULTS_FILE = "file-faults.json";
export const FAULTS_VERSION = 1;
/** Holds a directory for each fault, with the files and directories that it moved away. */
export const ORIGINALS = "run/deleted";

/** @throws LabDirectoryError */
export function readUndoRecords(directory: string): readonly UndoRecord[] {
  return readLabJson(join(directory, FAULTS_FILE), { version: FAULTS_VERSION, schema: v.array(undoRecord) }) ?? [];
}

export function writeUndoRecords(directory: string, records: readonly UndoRecord[]): void {
  const versioned = records.map((record) => ({ version: FAULTS_VERSION, ...record }));
  replaceFile(join(directory, FAULTS_FILE), `${JSON.stringify(versioned, null, 2)}\n`);
}

export const hostPathOf = (undo: Undo): string => (undo.how === "bytes" ? undo.path : undo.from);

/** The path as the host's users see it. */
export const shownPathOf = (undo: Undo): string => hostPathOf(undo).replace(/^hosts\/[^/]+/, "");

/** @returns the real path, with links followed inside the host; undefined if `path` is not on a host of the lab */
export function realPathOnHost(directory: string, path: string): string | undefined {
  const [, host, below] = /^hosts\/([a-z0-9-]+)(\/.+)$/s.exec(path) ?? [];
  if (host === undefined || below === undefined || !existsSync(join(directory, "hosts", host))) return undefined;
  const tree = new HostTree(join(directory, "hosts", host));
  const real = tree.real(below);
  return real === tree.root ? undefined : real;
}

/**
 * @param directory a real path @returns the real path; undefined if `path` is not that of an original, or leads through a
 *   link
 */
export function realPathOfOriginal(directory: string, path: string): string | undefined {
  const names = path.split("/");
  if (!path.startsWith(`${ORIGINALS}/`) || names.length !== 4 || names.some((name) => /^\.{0,2}$/.test(name)))
    return undefined;
  const real = storedPath(directory, path);
  return existsSync(real) && realpathSync.native(real) !== real ? undefined : real;
}
