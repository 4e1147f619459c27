/** Copies the database of a data directory, consistent as of one commit. */
import { setTimeout as pause } from "node:timers/promises";
import { hotCopy } from "../../../etcd/backend/hot-copy.ts";
import { Database } from "../../../etcd/bbolt/database.ts";
import { BboltError } from "../../../etcd/bbolt/errors.ts";
import type { HeldLock } from "../../../base/platform/disk.ts";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { programDisk } from "../../../base/platform/node/disk.ts";
import { untilUnlocked } from "../../../base/platform/until-unlocked.ts";

/** The number of attempts to copy a database that is being written, and the pause between them in ms. */
const ATTEMPTS = 40;
const PAUSE_MS = 50;
/** How long to wait for a lock before reporting the wait, in ms. */
const LOCK_REPORTED_MS = 1000;

/** Waits for the file lock. @param reported called once if the wait is long */
export async function lockDatabase(path: string, signal: AbortSignal, reported: () => void): Promise<HeldLock> {
  return untilUnlocked(() => programDisk.lock(path), {
    clock: nodeClock,
    signal,
    late: { afterMs: LOCK_REPORTED_MS, report: reported },
  });
}

/**
 * Copies without a lock, so the member may be running. A commit's pages are overwritten only after the next commit, so
 * a copy during which nothing was committed is consistent. @throws BboltError if the file is damaged or keeps changing;
 * DiskError
 */
export async function copyDatabase(from: string, to: string): Promise<void> {
  for (let attempt = 0; attempt < ATTEMPTS; attempt++) {
    const txid = await copyOnce(from, to);
    if (txid === (await lastTransaction(from))) return;
    await pause(PAUSE_MS);
  }
  throw new BboltError("bbolt.busy", `${from} is being written continuously; stop the member first`, { path: from });
}

async function copyOnce(from: string, to: string): Promise<number> {
  const database = await Database.open(programDisk, from, { readOnly: true });
  try {
    const { txid } = database.meta;
    const snapshot = hotCopy(database);
    const target = await programDisk.open(to, "create");
    try {
      let offset = 0;
      for await (const chunk of snapshot.read()) {
        await target.write([chunk], offset);
        offset += chunk.length;
      }
      await target.truncate(offset);
      await target.datasync();
    } finally {
      snapshot.release();
      await target.close();
    }
    return txid;
  } finally {
    await database.close();
  }
}

async function lastTransaction(path: string): Promise<number> {
  const database = await Database.open(programDisk, path, { readOnly: true });
  await database.close();
  return database.meta.txid;
}
