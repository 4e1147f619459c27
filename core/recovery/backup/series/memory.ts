/**
 * Keeps the baseline of each directory of backups in a file of its own. That file is not among the backups, which may be
 * read-only, and not in the cache, which is disposable.
 */
import { createHash, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, readdirSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { InputError } from "../../../base/platform/input-text.ts";
import { MEBIBYTE, readInputFile } from "../../../base/platform/node/input-file.ts";
import { renameSync } from "../../../base/platform/node/rename.ts";
import { isSystemError } from "../../etcd-files/index.ts";
import type { Result } from "../../findings/index.ts";
import { type Baseline, type Recalled, recall } from "./baseline.ts";
import { belongsToAnotherUser } from "./cache.ts";

export class DirectoryMemory {
  private readonly path: string;
  private readonly directory: string;
  /** It stays the same when the directory is renamed. Undefined if the file system has no creation times. */
  private readonly inode: string | undefined;

  /** @param place has the files of all directories @param prefix selects one of several clusters in a database */
  constructor(
    private readonly place: string,
    root: string,
    private readonly prefix = "",
  ) {
    // Links are not followed, because a job can point `latest` at another directory each night.
    this.directory = resolve(root);
    const name = createHash("sha256").update(`${this.directory}\0${prefix}`).digest("hex").slice(0, 32);
    this.path = join(place, `${name}.json`);
    const { ino, birthtimeMs } = statSync(root);
    // A new directory often gets the inode number of a deleted directory.
    this.inode = birthtimeMs > 0 ? `${ino} ${birthtimeMs}` : undefined;
  }

  read(): Recalled {
    if (!existsSync(this.path)) return this.underAnotherName();
    const text = textOf(this.path);
    return text instanceof InputError ? { damage: text.message } : recall(text, this.path);
  }

  /** @returns why it could not be written; "" if it was written */
  write({ version, ...baseline }: Baseline): string {
    const { place, path, directory, prefix, inode } = this;
    // Unlike with `replaceFile`, two jobs can write at the same time.
    const fresh = join(place, `.${randomUUID()}`);
    try {
      if (belongsToAnotherUser(place)) return `root does not write to ${place}, which belongs to another user`;
      mkdirSync(place, { recursive: true, mode: 0o700 });
      const text = JSON.stringify({ version, ...baseline, of: { directory, prefix, inode } });
      writeFileSync(fresh, `${text}\n`, { mode: 0o600, flush: true });
      renameSync(fresh, path);
      return "";
    } catch (error) {
      if (!isSystemError(error)) throw error;
      if (existsSync(fresh)) rmSync(fresh);
      return `cannot write ${path}: ${goError(error)}`;
    }
  }

  private underAnotherName(): Recalled {
    const { place, prefix, inode } = this;
    if (inode === undefined) return {};
    const mark = JSON.stringify({ prefix, inode }).slice(1);
    const found = namesIn(place).flatMap((name) => {
      const text = textOf(join(place, name));
      return typeof text === "string" && text.includes(mark) ? (recall(text, name).baseline ?? []) : [];
    });
    return { baseline: found.sort((a, b) => b.confirmedMs - a.confirmedMs)[0] };
  }
}

function textOf(path: string): string | InputError {
  try {
    return readInputFile(path, MEBIBYTE).toString();
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

function namesIn(place: string): string[] {
  try {
    return readdirSync(place).filter((name) => name.endsWith(".json"));
  } catch {
    // Nothing is remembered there, and `write` reports why.
    return [];
  }
}

/** @param damages a sentence for each damaged copy @param hasCopy whether another copy is intact */
export function damagedMemory(damages: readonly string[], hasCopy: boolean): Result {
  if (hasCopy)
    return {
      status: "warning",
      message: "One copy of the remembered backup is damaged. The check compares with the other copy.",
      evidence: damages,
    };
  return {
    status: "warning",
    message: "The remembered backup is lost, so the check cannot tell whether the cluster has lost data.",
    evidence: damages,
    fix: "Make sure that the named backup has your cluster's data. Then run the check once with --ignore memory.",
    caveat: "it cannot be compared with the backups of earlier runs",
  };
}

export function unwritableMemory(problem: string): Result {
  return {
    status: "error",
    message: "The check cannot remember this backup, so a later run could miss a loss of data.",
    evidence: [problem],
    fix: "Add --metrics-file with a file that is kept between runs. For a single check, add --ignore memory.",
  };
}
