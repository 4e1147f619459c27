/** bbolt compact: copies a database into a new file with full pages. */
import type { Bucket } from "../../etcd/bbolt/bucket.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { statSync } from "../../base/platform/permissions/fs.ts";
import { atLeast, type Command } from "../cobra/command.ts";
import type { ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { failure, withReadTransaction } from "./source.ts";

interface Item {
  /** the path of enclosing buckets */
  readonly within: readonly Buffer[];
  readonly key: Buffer;
  readonly content: Buffer | Bucket;
}

function* itemsOf(bucket: Bucket, within: readonly Buffer[] = []): Iterable<Item> {
  for (const { key, value, isBucket } of bucket.entries()) {
    const nested = isBucket ? bucket.bucket(key) : undefined;
    if (isBucket && nested === undefined) throw failure(`bucket ${key.toString("hex")} is out of key order`);
    yield { within, key, content: nested ?? value };
    if (nested !== undefined) yield* itemsOf(nested, [...within, key]);
  }
}

/** @param commitBytes 0 for a single commit */
async function copy(root: Bucket, target: Database, commitBytes: number, io: ProgramIo): Promise<void> {
  let transaction = target.beginWrite();
  let bytes = 0;
  try {
    for (const { within, key, content } of itemsOf(root)) {
      const size = key.length + (Buffer.isBuffer(content) ? content.length : 0);
      if (commitBytes > 0 && bytes + size > commitBytes) {
        await transaction.commit();
        await io.job?.heed();
        transaction = target.beginWrite();
        bytes = 0;
      }
      bytes += size;
      const bucket = within.reduce((outer, name) => outer.bucket(name)!, transaction.root);
      if (within.length > 0) bucket.fillPercent = 1;
      if (Buffer.isBuffer(content)) bucket.put(key, content);
      else bucket.createBucket(key).setSequence(content.sequence);
    }
    await transaction.commit();
  } finally {
    transaction.rollback();
  }
}

export const compactCommand: Command = {
  use: "compact [options] -o <dst-bbolt-file> <src-bbolt-file>",
  short: "Copies all keys into a new file without free pages; keeps all revisions",
  flags: [
    { name: "output", shorthand: "o", kind: "string", default: "", usage: "Path of the new file" },
    { name: "tx-max-size", kind: "int", default: "65536", usage: "Maximum bytes per transaction" },
    { name: "no-sync", kind: "bool", default: "false", usage: "Accepted but ignored; commits are always synced" },
  ],
  required: ["output"],
  refuses: atLeast(1),
  run: withReadTransaction(async ({ root, path }, flags, io) => {
    if (flags.string("output") === "") throw failure("output file required");
    const output = io.path(flags.string("output"));
    const target = await whenUnlocked(io, () =>
      Database.open(programDisk, output, { storesFreelist: true, growth: "doubling" }),
    );
    try {
      await copy(root, target, flags.int("tx-max-size"), io);
    } finally {
      await target.close();
    }
    const [before, after] = [statSync(path).size, statSync(output).size];
    io.stdout.write(`${before} -> ${after} bytes (gain=${(before / after).toFixed(2)}x)\n`);
  }),
};
