/** A command's output file. A mistyped path is refused before the work starts, and an earlier output is kept. */
import { accessSync, closeSync, constants, openSync, readSync, realpathSync, statSync } from "node:fs";
import { dirname } from "node:path";
import { goError } from "../base/platform/errno-text.ts";
import { MEBIBYTE } from "../base/platform/node/input-file.ts";
import { type WriteOptions, writeKeepingEarlier } from "../base/platform/node/keep-earlier.ts";
import { plainLine } from "../base/text/plain-line.ts";
import { extensionProblem, type FileFormat } from "./file-format.ts";

/** Enough for the whole of any JSON output, which is recognized by parsing it. */
const HEAD_BYTES_MAX = 64 * MEBIBYTE;

export interface OutputKind {
  /** Completes "cannot write ...". */
  readonly name: string;
  /** Completes "it exists, and is not ...". */
  readonly description: string;
  /** The formats of a text output. The extension of any other format is refused. */
  readonly formats?: readonly FileFormat[];
  /** The output cannot go to a device or a pipe, and needs a writable directory even if the file is empty. */
  readonly isRenamed?: true;
  /** Whether a file that begins with these bytes is an earlier output of this kind. */
  readonly recognizes: (head: Buffer) => boolean;
}

/** @throws the result of `refusal`, unless the path is writable, and is new, empty or an earlier output of the same kind */
export function checkOutputFile(path: string, kind: OutputKind, refusal: (message: string) => Error): void {
  let problem: string | undefined;
  try {
    problem = problemOf(path, kind) ?? (kind.formats && extensionProblem(path, kind.formats));
  } catch (error) {
    problem = goError(error);
  }
  if (problem !== undefined) throw refusal(`cannot write ${kind.name} to ${path}: ${problem}`);
}

/** @throws a system error */
export function writeOutputFile(path: string, content: string, options?: WriteOptions): void {
  reportKept(path, writeKeepingEarlier(path, content, options));
}

/** On standard error, because standard output may be JSON. @param kept the new name of the earlier file, if any */
export function reportKept(path: string, kept: string | undefined): void {
  if (kept !== undefined) process.stderr.write(`${plainLine(`Kept the earlier ${path} as ${kept}.`)}\n`);
}

/** @throws a system error */
function problemOf(path: string, kind: OutputKind): string | undefined {
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) {
    // The separator makes it fail if the parent is a file.
    accessSync(`${dirname(path)}/`, constants.W_OK);
    return undefined;
  }
  if (stats.isDirectory()) return "it is a directory";
  const isReplaceable = stats.isFile()
    ? stats.size === 0 || kind.recognizes(headOf(path, stats.size))
    : !kind.isRenamed && !stats.isBlockDevice();
  if (!isReplaceable) return `it exists, and is not ${kind.description}`;
  if (!kind.isRenamed) accessSync(path, constants.W_OK);
  if (kind.isRenamed || (stats.isFile() && stats.size > 0)) accessSync(dirname(realpathSync(path)), constants.W_OK);
  return undefined;
}

function headOf(path: string, size: number): Buffer {
  const head = Buffer.alloc(Math.min(size, HEAD_BYTES_MAX));
  const descriptor = openSync(path, "r");
  try {
    return head.subarray(0, readSync(descriptor, head));
  } finally {
    closeSync(descriptor);
  }
}
