/**
 * People are root on the hosts of a lab, and a slip such as `cp admin.conf ~/.kube` leaves a file where a folder belongs. Programs that need the place
 * say so. What the lab does there unasked is left undone: a lab that does not open cannot be mended.
 */
import { readdirSync, type Stats, statSync } from "node:fs";

interface Tree {
  real(name: string): string;
}

/** A file for a folder, a folder for a file, or links in a circle. */
const CODES = new Set(["ENOTDIR", "EEXIST", "EISDIR", "ELOOP"]);

export const isInTheWay = (error: unknown): error is Error =>
  CODES.has((error as NodeJS.ErrnoException | undefined)?.code ?? "");

/** @returns undefined where something is in the way */
export function unlessInTheWay<T>(work: () => T): T | undefined {
  try {
    return work();
  } catch (error) {
    if (isInTheWay(error)) return undefined;
    throw error;
  }
}

/** @returns undefined where the name leads to nothing, for whatever reason */
export const statAt = (tree: Tree, name: string): Stats | undefined =>
  unlessInTheWay(() => statSync(tree.real(name), { throwIfNoEntry: false }));

/** @returns none where the name leads to no folder */
export const namesAt = (tree: Tree, folder: string): string[] =>
  statAt(tree, folder)?.isDirectory() === true ? readdirSync(tree.real(folder)) : [];
