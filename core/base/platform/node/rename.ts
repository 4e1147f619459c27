/** rename(2), on Windows too. There an open file can be moved, but it cannot be replaced and its folder cannot be moved: both take several steps. */
import * as fs from "node:fs";
import { join } from "node:path";
import { asidePath } from "../disk.ts";

export function renameSync(from: string, to: string): void {
  try {
    fs.renameSync(from, to);
  } catch (error) {
    if (process.platform !== "win32" || !["EPERM", "EBUSY"].includes((error as NodeJS.ErrnoException).code ?? ""))
      throw error;
    const isFolder = fs.lstatSync(from).isDirectory();
    const there = fs.lstatSync(to, { throwIfNoEntry: false });
    if (isFolder && there?.isDirectory() !== false) moveFolder(from, to);
    else if (!isFolder && there?.isFile() === true) replaceOpen(from, to);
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

/** @throws ENOTEMPTY where something is in `to` */
function moveFolder(from: string, to: string): void {
  const names = fs.readdirSync(from);
  if (fs.existsSync(to)) fs.rmdirSync(to);
  fs.mkdirSync(to);
  for (const name of names) renameSync(join(from, name), join(to, name));
  fs.rmdirSync(from);
}
