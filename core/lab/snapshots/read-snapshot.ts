/**
 * Verifies a whole snapshot file: the digest that etcdctl appends, every page, and the figures of `etcdutl snapshot
 * status`. Corruption is reported with file, offset, and expected and found values. Nothing is written or locked.
 */
import { createHash } from "node:crypto";
import { Database } from "../../etcd/bbolt/database.ts";
import { BboltError, corruptionError } from "../../etcd/bbolt/errors.ts";
import { findMeta } from "../../etcd/bbolt/find-meta.ts";
import { reachablePages } from "../../etcd/bbolt/reachability.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import type { DiskFile } from "../../base/platform/disk.ts";
import { nodeDisk } from "../../base/platform/node/disk.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { decodeSnapFile } from "../../etcd/snap/snap-file.ts";
import type { Damage } from "../../contract/damage.ts";
import type { SnapshotReport, SnapshotView } from "../../contract/snapshots.ts";
import { damageOf } from "../library/damage.ts";
import { UnstableReadError } from "../disk/stable-read.ts";
import { inBatches, keyRecords } from "./key-records.ts";

export type SnapshotReading = Pick<SnapshotView, "digest" | "report" | "damage">;

const DIGEST_BYTES = 32;
const SECTOR_BYTES = 512;
const READ_BYTES = 1024 * 1024;
const LIVE_TRIES = 8;

/** @param shown the file's path on the host @throws DiskError if it cannot be opened */
export async function readSnapshot(real: string, shown: string): Promise<SnapshotReading> {
  const file = await nodeDisk.open(real, "read");
  try {
    const { digest, damage: cut } = await checkDigest(file, shown);
    try {
      // page errors take precedence: they locate the corruption, whereas the digest only detects it
      const meta = await findMeta(file, real);
      const needed = meta.hwm * meta.pageSize;
      if (file.size() < needed)
        throw corruptionError(
          "bbolt.truncated",
          real,
          file.size(),
          "the file is shorter than its meta page says",
          `${needed} bytes`,
          `${file.size()} bytes`,
        );
      await reachablePages(file, real, meta);
      const report = await readReport(real);
      return { digest, report, damage: cut };
    } catch (error) {
      return { digest, report: null, damage: damageOf(error, shown, real) };
    }
  } finally {
    await file.close();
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

async function checkDigest(
  file: DiskFile,
  shown: string,
): Promise<{ digest: SnapshotView["digest"]; damage: Damage | null }> {
  const bytes = file.size();
  const rest = bytes % SECTOR_BYTES;
  if (rest === 0) return { digest: "none", damage: null };
  if (rest !== DIGEST_BYTES) {
    const text = `${shown} is ${bytes} bytes long, but a database is a multiple of ${SECTOR_BYTES} bytes, and an etcdctl snapshot has ${DIGEST_BYTES} more. The file was truncated or appended to`;
    return {
      digest: "none",
      damage: {
        file: shown,
        offset: bytes,
        expected: `a multiple of ${SECTOR_BYTES} bytes, or ${DIGEST_BYTES} more`,
        found: `${bytes} bytes`,
        text,
      },
    };
  }
  const hash = createHash("sha256");
  const end = bytes - DIGEST_BYTES;
  const chunk = Buffer.allocUnsafe(READ_BYTES);
  for (let at = 0; at < end;) {
    const count = await file.read(chunk.subarray(0, Math.min(READ_BYTES, end - at)), at);
    if (count === 0) break;
    hash.update(chunk.subarray(0, count));
    at += count;
  }
  const computed = hash.digest();
  const stored = Buffer.alloc(DIGEST_BYTES);
  await file.read(stored, end);
  if (computed.equals(stored)) return { digest: "right", damage: null };
  const [expected, found] = [stored.toString("hex"), computed.toString("hex")];
  return {
    digest: "wrong",
    damage: {
      file: shown,
      offset: end,
      expected,
      found,
      text: `${shown}: the SHA-256 at offset ${end} does not match the file's contents`,
    },
  };
}

async function readReport(real: string): Promise<SnapshotReport> {
  const database = await Database.open(nodeDisk, real, { readOnly: true });
  try {
    const transaction = database.beginRead();
    try {
      return await report(transaction);
    } finally {
      transaction.rollback();
    }
  } finally {
    await database.close();
  }
}

async function report(transaction: Transaction): Promise<SnapshotReport> {
  let hash = 0;
  for (const { key: name } of transaction.root.entries()) {
    hash = crc32c(name, hash);
    for await (const batch of inBatches(transaction.bucket(name)?.entries() ?? [])) {
      for (const { key, value } of batch) hash = crc32c(value, crc32c(key, hash));
    }
  }
  let revision = 0;
  const live = new Set<string>();
  for await (const batch of keyRecords(transaction)) {
    for (const record of batch) {
      revision = record.main;
      if (record.tombstone) live.delete(record.key);
      else live.add(record.key);
    }
  }
  const meta = transaction.bucket(Buffer.from("meta"));
  const number = (name: string): number => {
    const value = meta?.get(Buffer.from(name));
    return value?.length === 8 ? Number(value.readBigUInt64BE(0)) : 0;
  };
  return {
    hash: hash.toString(16),
    revision,
    keys: live.size,
    size: transaction.size,
    version: meta?.get(Buffer.from("storageVersion"))?.toString() ?? "",
    term: number("term"),
    index: number("consistent_index"),
    members: membersOf(transaction),
  };
}

function membersOf(transaction: Transaction): string[] {
  const names: string[] = [];
  for (const { key, value } of transaction.bucket(Buffer.from("members"))?.entries() ?? []) {
    try {
      const { name } = JSON.parse(value.toString("utf8")) as { name?: unknown };
      names.push(typeof name === "string" && name !== "" ? name : key.toString("latin1"));
    } catch (error) {
      if (!(error instanceof SyntaxError)) throw error;
      names.push(key.toString("latin1"));
    }
  }
  return names;
}
