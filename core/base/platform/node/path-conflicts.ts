/**
 * Handles paths that have the wrong file type. Users are root on lab hosts, and a mistake such as `cp admin.conf
 * ~/.kube` leaves a file where a directory belongs. Programs that need the path report the error. The lab skips its own
 * automatic work there, because a lab that fails to open cannot be repaired.
 */
import { readdirSync, type Stats, statSync } from "../confinement/fs.ts";
import { isOutOfSpace } from "../errno-text.ts";

interface Tree {
  real(name: string): string;
}

/** A file instead of a directory, a directory instead of a file, or a symbolic link loop. */
const CODES = new Set(["ENOTDIR", "EEXIST", "EISDIR", "ELOOP"]);

export const isPathConflict = (error: unknown): error is Error =>
  CODES.has((error as NodeJS.ErrnoException | undefined)?.code ?? "");

/** @returns undefined on a path conflict */
export function unlessPathConflict<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (isPathConflict(error)) return undefined;
    throw error;
  }
}

/** A path conflict, or the computer's disk is full. A running service must survive either. */
export const isUnwritable = (error: unknown): error is Error => isPathConflict(error) || isOutOfSpace(error);

/**
 * For a write that a running host can do without, such as a log line. Not for the files of a new host: those must be
 * complete, or the lab must fail to open.
 */
export function unlessUnwritable(write: () => void): void {
  try {
    write();
  } catch (error) {
    if (!isUnwritable(error)) throw error;
  }
}

/** @returns undefined if the path is missing or has a conflict */
export const statAt = (tree: Tree, name: string): Stats | undefined =>
  unlessPathConflict(() => statSync(tree.real(name), { throwIfNoEntry: false }));

/** @returns an empty list if the path is not a directory */
export const namesAt = (tree: Tree, directory: string): string[] =>
  statAt(tree, directory)?.isDirectory() === true ? readdirSync(tree.real(directory)) : [];
