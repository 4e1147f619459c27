/**
 * file-faults.json: for each file fault, what is needed to undo it. The file may come from another person's saved lab,
 * so its paths are not trusted.
 */
import { existsSync, realpathSync } from "node:fs";
import { join } from "node:path";
import { storedPath } from "../../base/platform/node/file-names.ts";
import { replaceFile } from "../../base/platform/node/replace-file.ts";
import { HostTree } from "../../hosts/files/host-tree.ts";
import { bad } from "../../contract/validators.ts";
import type { ActiveFault } from "../../contract/state.ts";
import { readJsonFile } from "../json-file.ts";

/** Paths are relative to the lab's directory, and contents are base64. */
export interface BytesUndo {
  readonly how: "bytes";
  readonly path: string;
  readonly offset: number;
  readonly before: string;
  readonly after: string;
}

export interface MovedUndo {
  readonly how: "moved";
  readonly from: string;
  readonly to: string;
  /** what the fault put in its place; "" for nothing */
  readonly written: string;
  /** the lab is changing its addresses in the file, so `written` is out of date */
  readonly readdressing?: true;
}

export type Undo = BytesUndo | MovedUndo;

export interface UndoRecord {
  readonly fault: ActiveFault;
  readonly undo: readonly Undo[];
}

export const FAULTS_FILE = "file-faults.json";
export const FAULTS_VERSION = 1;
/** Holds a directory for each fault, with the files and directories that it moved away. */
export const ORIGINALS = "run/deleted";

/** @throws LabDirectoryError */
export function readUndoRecords(directory: string): readonly UndoRecord[] {
  const check = (value: unknown): readonly UndoRecord[] =>
    Array.isArray(value) && value.every(isRecord)
      ? value.map(({ fault, undo }) => ({ fault, undo }))
      : bad("it is not a list of faults with undo records");
  return readJsonFile(join(directory, FAULTS_FILE), check) ?? [];
}

export function writeUndoRecords(directory: string, records: readonly UndoRecord[]): void {
  const versioned = records.map((record) => ({ version: FAULTS_VERSION, ...record }));
  replaceFile(join(directory, FAULTS_FILE), `${JSON.stringify(versioned, null, 2)}\n`);
}

function isRecord(value: unknown): value is UndoRecord {
  const { fault, undo } = (value ?? {}) as Partial<UndoRecord>;
  return typeof fault?.id === "string" && Array.isArray(undo) && undo.every(isUndo);
}

function isUndo(value: Undo | null): boolean {
  const areStrings = (...fields: unknown[]): boolean => fields.every((field) => typeof field === "string");
  if (value?.how === "moved") return areStrings(value.from, value.to, value.written);
  return (
    value?.how === "bytes" &&
    areStrings(value.path, value.before, value.after) &&
    Number.isSafeInteger(value.offset) &&
    value.offset >= 0
  );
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
