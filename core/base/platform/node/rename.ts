/**
 * rename(2) that also works on Windows. There, an open file can be moved, but replacing it or moving its directory
 * takes several steps.
 */
import * as fs from "node:fs";
import { join } from "node:path";
import { asidePath } from "../disk.ts";

export function renameSync(from: string, to: string): void {
  try {
    fs.renameSync(from, to);
  } catch (error) {
    if (process.platform !== "win32" || !["EPERM", "EBUSY"].includes((error as NodeJS.ErrnoException).code ?? ""))
      throw error;
    const isDirectory = fs.lstatSync(from).isDirectory();
    const there = fs.lstatSync(to, { throwIfNoEntry: false });
    if (isDirectory && there?.isDirectory() !== false) moveDirectory(from, to);
    else if (!isDirectory && there?.isFile() === true) replaceOpen(from, to);
    else throw error;
  }
}

function replaceOpen(from: string, to: string): void {
  const aside = asidePath(to);
  fs.renameSync(to, aside);
  try {
    fs.renameSync(from, to);
  } catch (error) {
    fs.renameSync(aside, to);
    throw error;
  }
  fs.unlinkSync(aside);
}

/** @throws ENOTEMPTY if `to` is not empty */
function moveDirectory(from: string, to: string): void {
  const names = fs.readdirSync(from);
  if (fs.existsSync(to)) fs.rmdirSync(to);
  fs.mkdirSync(to);
  for (const name of names) renameSync(join(from, name), join(to, name));
  fs.rmdirSync(from);
}
