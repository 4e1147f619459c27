/** etcd-dump-db: buckets and pairs of a member's database or of a snapshot, as etcd's tool of that name prints them (tools/etcd-dump-db). Only reads. */
import { posix } from "node:path";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { crc32c } from "../../ground/platform/crc32c.ts";
import { DiskError } from "../../ground/platform/disk.ts";
import { nodeDisk } from "../../ground/platform/node/disk.ts";
import { User } from "../../ground/proto/gen/authpb.ts";
import { Lease } from "../../ground/proto/gen/leasepb.ts";
import { KeyValue } from "../../ground/proto/gen/mvccpb.ts";
import { goQuote } from "../go/quote.ts";
import { ExitError } from "../cobra/command.ts";
import { parseDuration } from "../go/duration.ts";
import type { Program, ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";

const USAGE = `etcd-dump-db inspects etcd db files.

Usage:
  etcd-dump-db [command]

Available Commands:
  hash           hash computes the hash of db file.
  iterate-bucket iterate-bucket lists key-value pairs in reverse order.
  list-bucket    bucket lists all buckets.

Flags:
      --timeout duration   time to wait to obtain a file lock on db file, 0 to block indefinitely (default 10s)
`;

const plain = (key: Buffer, value: Buffer): string => `key=${goQuote(key)}, value=${goQuote(value)}`;

/** How -decode shows the pairs of a bucket. */
const DECODERS: Readonly<Record<string, (key: Buffer, value: Buffer) => string>> = {
  key(key, value) {
    const { key: name, value: text, createRevision, modRevision, version } = KeyValue.decode(value);
    return `rev={main:${key.readBigUInt64BE()} sub:${key.readBigUInt64BE(9)}}, value=[key ${goQuote(name)} | val ${goQuote(text)} | created ${createRevision} | mod ${modRevision} | ver ${version}]`;
  },
  lease(key, value) {
    const lease = Lease.decode(value);
    return `lease ID=${key.readBigUInt64BE().toString(16).padStart(16, "0")}, TTL=${lease.TTL}s, remaining TTL=${lease.remainingTTL}s`;
  },
  meta: (key, value) => (/^(consistent_index|term)$/.test(key.toString()) ? `key=${goQuote(key)}, value=${value.readBigUInt64BE()}` : plain(key, value)),
  authUsers(_key, value) {
    const user = User.decode(value);
    return `user=${goQuote(user.name)}, roles=[${user.roles.map(goQuote).join(" ")}]`;
  },
};

function listPairs(transaction: Transaction, name: string, limit: number, decode: boolean, io: ProgramIo): number {
  const bucket = transaction.bucket(Buffer.from(name));
  if (bucket === undefined) {
    io.stderr.write(name === "" ? "got empty bucket name\n" : `got nil bucket for ${name}\n`);
    return 1;
  }
  const text = (decode ? DECODERS[name] : undefined) ?? plain;
  const cursor = bucket.cursor();
  let left = limit;
  for (let more = cursor.last(); more; more = cursor.previous()) {
    io.stdout.write(`${text(cursor.key, cursor.value)}\n`);
    if (--left === 0) break;
  }
  return 0;
}

function hashOf(transaction: Transaction): number {
  let hash = 0;
  for (const { key: name } of transaction.root.entries()) {
    hash = crc32c(name, hash);
    for (const { key, value } of transaction.bucket(name)!.entries()) {
      // each member has its own of these
      if (name.toString() !== "meta" || !/^(consistent_index|term)$/.test(key.toString())) hash = crc32c(value, crc32c(key, hash));
    }
  }
  return hash;
}

export const etcdDumpDb: Program = async (io) => {
  const words = io.argv.filter((word, at) => !word.startsWith("-") && !/^--(bucket|limit|timeout)$/.test(io.argv[at - 1] ?? ""));
  const flag = (name: string): string | undefined => {
    const at = io.argv.findIndex((word) => word === `--${name}` || word.startsWith(`--${name}=`));
    return at < 0 ? undefined : io.argv[at]!.includes("=") ? io.argv[at]!.slice(name.length + 3) : io.argv[at + 1];
  };
  const [verb, place, bucket] = words;
  if (verb === undefined || !["list-bucket", "iterate-bucket", "hash"].includes(verb)) {
    io.stdout.write(verb === undefined ? USAGE : `unknown command "${verb}" for "etcd-dump-db"\n`);
    return verb === undefined ? 0 : 1;
  }
  if (place === undefined) {
    io.stderr.write("Must provide at least 1 argument (got [])\n");
    return 1;
  }
  let limitMs = Number.POSITIVE_INFINITY;
  try {
    const limit = parseDuration(flag("timeout") ?? "10s") / 1e6;
    // `hash` does not heed the flag
    if (limit > 0 && verb !== "hash") limitMs = limit;
  } catch (error) {
    io.stderr.write(`Error: invalid argument ${goQuote(flag("timeout")!)} for "--timeout" flag: ${(error as Error).message}\n`);
    return 1;
  }
  const shown = place.endsWith("db") ? place : posix.join(place, "member", "snap", "db");
  try {
    const database = await whenUnlocked(io, () => Database.open(nodeDisk, io.path(shown), { readOnly: true, shared: true }), { limitMs });
    const transaction = database.beginRead();
    try {
      if (verb === "list-bucket") for (const { key } of transaction.root.entries()) io.stdout.write(`${key.toString()}\n`);
      else if (verb === "hash") io.stdout.write(`db path: ${shown}\nHash: ${hashOf(transaction)}\n`);
      else
        return listPairs(
          transaction,
          flag("bucket") ?? bucket ?? "",
          Number(flag("limit") ?? 0),
          io.argv.some((word) => /^--decode(=true)?$/.test(word)),
          io,
        );
      return 0;
    } finally {
      transaction.rollback();
      await database.close();
    }
  } catch (error) {
    if (error instanceof ExitError) return error.exitCode;
    if (!(error instanceof BboltError || error instanceof DiskError)) throw error;
    if (error instanceof DiskError && error.code === "EWOULDBLOCK") io.stderr.write("failed to open bolt DB timeout\n");
    else io.stderr.write(error instanceof DiskError ? `${JSON.stringify(shown)} does not exist\n` : `failed to open bolt DB ${error.message}\n`);
    return 1;
  }
};
