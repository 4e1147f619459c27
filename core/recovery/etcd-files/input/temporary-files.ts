/** Private copies of what was unpacked. They hold a cluster's Secrets, so they must not outlive their use. */
import { lstatSync, mkdtempSync, readdirSync, rmSync, statfsSync } from "node:fs";
import { open } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { goError } from "../../../base/platform/errno-text.ts";
import { isRunning } from "../../../base/platform/node/process-status.ts";
import { formatBytes } from "../../../base/text/numbers.ts";
import { BackupError } from "../backup-error.ts";
import type { Chunks, RegularFile } from "./chunks.ts";

const PREFIX = "quorum-lab-backup-";
/** Left free for other programs, such as the etcd whose host this may be. */
const RESERVE_BYTES = 64 * 1024 ** 2;
const ADVICE = `Set ${process.platform === "win32" ? "TEMP" : "TMPDIR"} to another directory.`;

/** This process's directories. One exit listener serves all of them. */
const directories = new Set<string>();

export class TemporaryFiles {
  private directory: string | undefined;
  private files = 0;

  constructor(
    private readonly parent = tmpdir(),
    private readonly freeBytes = freeBytesIn,
  ) {}

  /** @param declaredBytes 0 if the size is not known in advance @throws BackupError, or what the source throws */
  async write(chunks: Chunks, declaredBytes: number): Promise<RegularFile> {
    const path = join(await this.attempt(() => this.makeDirectory()), String(++this.files));
    const room = Math.max(0, this.freeBytes(this.parent) - RESERVE_BYTES);
    const noRoom = (needed: string): BackupError =>
      new BackupError(
        "too-large",
        `unpacking it needs ${needed} ${formatBytes(room)} that ${this.parent} can spare. ${ADVICE}`,
      );
    if (declaredBytes > room) throw noRoom(`${formatBytes(declaredBytes)}, more than the`);
    const file = await this.attempt(() => open(path, "wx", 0o600));
    let bytes = 0;
    try {
      for await (const chunk of chunks) {
        if ((bytes += chunk.length) > room) throw noRoom("more than the");
        await this.attempt(() => file.writeFile(chunk));
      }
    } finally {
      await file.close();
    }
    return { path, bytes };
  }

  /** @throws BackupError unless the caller can write that much */
  checkSpace(bytes: number): void {
    if (bytes > this.freeBytes(this.parent) - RESERVE_BYTES)
      throw new BackupError("too-large", `${this.parent} cannot spare ${formatBytes(bytes)}. ${ADVICE}`);
  }

  /** Frees the space of one file early. */
  discard(file: RegularFile): void {
    remove(file.path);
  }

  close(): void {
    if (this.directory === undefined) return;
    remove(this.directory);
    directories.delete(this.directory);
    if (directories.size === 0) process.off("exit", removeAll);
  }

  /** For files that the caller writes itself. */
  makeDirectory(): string {
    if (this.directory !== undefined) return this.directory;
    // mkdtemp uses the mode 0700.
    this.directory = mkdtempSync(join(this.parent, `${PREFIX}${process.pid}-`));
    if (directories.size === 0) process.on("exit", removeAll);
    directories.add(this.directory);
    return this.directory;
  }

  /** Keeps an error of the temporary directory from being blamed on the backup. */
  private async attempt<T>(step: () => T | Promise<T>): Promise<T> {
    try {
      return await step();
    } catch (cause) {
      const full = ["ENOSPC", "EDQUOT", "EFBIG"].includes((cause as NodeJS.ErrnoException).code ?? "");
      const message = `cannot unpack it in ${this.parent}: ${goError(cause)}. ${ADVICE}`;
      throw new BackupError(full ? "too-large" : "invalid", message, { cause });
    }
  }
}

/** Some network and virtual file systems report no numbers. There, a failed write reports the problem. */
function freeBytesIn(directory: string): number {
  try {
    const { blocks, bavail, bsize } = statfsSync(directory);
    return blocks === 0 ? Infinity : bavail * bsize;
  } catch {
    return Infinity;
  }
}

function remove(path: string): void {
  try {
    rmSync(path, { recursive: true, force: true });
  } catch {
    // Windows refuses while another program, such as a virus scanner, has a file open. A later run removes it.
  }
}

function removeAll(): void {
  for (const directory of directories) remove(directory);
}

/** Removes this user's copies whose process was killed. */
export function removeAbandonedCopies(parent = tmpdir()): void {
  try {
    for (const name of readdirSync(parent)) {
      const pid = new RegExp(`^${PREFIX}(\\d+)-\\w{6}$`).exec(name)?.[1];
      if (pid === undefined || isRunning(Number(pid))) continue;
      const stats = lstatSync(join(parent, name));
      if (stats.isDirectory() && stats.uid === (process.getuid?.() ?? stats.uid)) remove(join(parent, name));
    }
  } catch {
    // The parent may not be listable, and another run may be removing the same directory.
  }
}
