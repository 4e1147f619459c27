/** The verdict of core/recovery/backup's reader on a snapshot file, and the figures of `etcdutl snapshot status`. */
import type { BackupDatabase } from "../../recovery/etcd-files/index.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { DIGEST_BYTES } from "../../base/platform/snapshot-digest.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import type { Damage } from "../../contract/snapshots/damage.ts";
import type { SnapshotReport, SnapshotView } from "../../contract/snapshots/state.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { findMeta } from "../../etcd/bbolt/find-meta.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { mainOf } from "../../etcd/mvcc/revision.ts";
import { decodeSnapFile } from "../../etcd/snap/snap-file.ts";
import { UnstableReadError } from "../disk/stable-read.ts";
import { damageOf } from "../library/damage.ts";
import { withTransaction, withVerified } from "./open-snapshot.ts";

export type SnapshotReading = Pick<SnapshotView, "digest" | "report" | "damage">;

const LIVE_TRIES = 8;
/** Recordings store the view's words, so they cannot become those of a backup's report. */
const DIGEST_STATES = { valid: "right", invalid: "wrong", none: "none", unverified: "unread" } as const;

/** @param shown the file's path on the host */
export async function readSnapshot(real: string, shown: string): Promise<SnapshotReading> {
  try {
    return await withVerified(real, async (database) => {
      // Only after such damage can etcdutl still read every key.
      const isReadable = database.damage.every(({ kind }) => kind === "length");
      return {
        digest: DIGEST_STATES[database.digest.status],
        report: isReadable ? await reportOf(database, real) : null,
        damage: firstDamage(database, shown),
      };
    });
  } catch (error) {
    return { digest: "unread", report: null, damage: damageOf(error, shown, real) };
  }
}

/**
 * Reads a database that its member may be writing. The result counts only if no transaction was committed in the
 * meantime, because overwritten pages look like corruption. @throws UnstableReadError, DiskError
 */
export async function readDatabase(real: string, shown: string): Promise<SnapshotReading> {
  for (let tries = 0; tries < LIVE_TRIES; tries++) {
    const before = await stateOf(real);
    const reading = await readSnapshot(real, shown);
    if (before === (await stateOf(real))) return reading;
  }
  throw new UnstableReadError();
}

/** The database's current transaction ID; -1 if neither meta page is valid. */
async function stateOf(real: string): Promise<number> {
  const file = await nodeDisk.open(real, "read");
  try {
    return (await findMeta(file, real)).txid;
  } catch (error) {
    if (!(error instanceof BboltError)) throw error;
    return -1;
  } finally {
    await file.close();
  }
}

/** Reads a member's `.snap` file, which has the membership and the Raft term and index, but no keys. */
export async function readRaftSnapshot(real: string, shown: string): Promise<SnapshotReading> {
  const file = await nodeDisk.open(real, "read");
  try {
    const bytes = Buffer.alloc(file.size());
    await file.read(bytes, 0);
    const { metadata, data } = decodeSnapFile(bytes, real);
    const members = metadata.confState.voters.concat(metadata.confState.learners).map(idHex);
    const report: SnapshotReport = {
      hash: "",
      revision: 0,
      keys: 0,
      size: data?.length ?? 0,
      version: "",
      term: metadata.term,
      index: metadata.index,
      members,
    };
    return { digest: "none", report, damage: null };
  } catch (error) {
    return { digest: "none", report: null, damage: damageOf(error, shown, real) };
  } finally {
    await file.close();
  }
}

/** Damage to a page comes first: it locates the corruption, whereas the digest only detects it. */
function firstDamage({ damage, digest, bytes, fileBytes }: BackupDatabase, file: string): Damage | null {
  const first = damage.find(({ kind }) => kind !== "length") ?? damage[0];
  if (first !== undefined) {
    const { kind, offset, text } = first;
    const [expected, found] = kind === "truncated" ? [`${bytes} bytes`, `${offset} bytes`] : ["", ""];
    return { file, offset, expected, found, text: `${file} at offset ${offset}: ${text}` };
  }
  if (digest.status !== "invalid") return null;
  const [{ stored, computed }, offset] = [digest, fileBytes - DIGEST_BYTES];
  const text = `${file}: the SHA-256 at offset ${offset} does not match the file's contents`;
  return { file, offset, expected: stored, found: computed, text };
}

async function reportOf({ metadata, liveKeys, bytes }: BackupDatabase, real: string): Promise<SnapshotReport> {
  return {
    ...(await withTransaction(real, statusOf)),
    keys: liveKeys,
    size: bytes,
    version: metadata.storageVersion,
    term: metadata.appliedTerm,
    index: metadata.appliedIndex,
    members: metadata.members.map(({ id, name }) => name || id),
  };
}

/** As etcdutl computes them. The hash covers the raw entries of all buckets, which a backup's index does not keep. */
async function statusOf(transaction: Transaction): Promise<Pick<SnapshotReport, "hash" | "revision">> {
  let [hash, revision] = [0, 0];
  for (const { key: name } of transaction.root.entries()) {
    hash = crc32c(name, hash);
    const hasRevisions = name.toString() === "key";
    for (const { key, value } of transaction.bucket(name)?.entries() ?? []) {
      hash = crc32c(value, crc32c(key, hash));
      if (hasRevisions) revision = mainOf(key);
      const pause = yieldIfDue();
      if (pause !== undefined) await pause;
    }
  }
  return { hash: hash.toString(16), revision };
}
