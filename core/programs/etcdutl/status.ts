/** snapshot status: integrity, hash, revision, key count and size (etcd etcdutl/snapshot/v3_snapshot.go). Read-only. */
import { problemsInSteps } from "../../etcd/bbolt/check.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import type { Transaction } from "../../etcd/bbolt/transaction.ts";
import { existing } from "./paths.ts";
import { SnapshotTotals } from "./snapshot-totals.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { type Command, Exit, ExitError } from "../cobra/command.ts";
import { asciiTable, humanBytes } from "../go/text.ts";
import { runSteps, type Steps } from "../long-work.ts";
import type { ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { withExitErrors } from "./failure.ts";
import { lockTimeoutOf } from "./globals.ts";

export interface SnapshotStatus {
  readonly hash: number;
  readonly revision: number;
  /** live distinct keys */
  readonly totalKey: number;
  readonly totalSize: number;
  /** the storage version; "" for a file older than 3.6 */
  readonly version: string;
}

function* statusOf(database: Database, transaction: Transaction): Steps<SnapshotStatus> {
  const totals = new SnapshotTotals();
  const problems = yield* problemsInSteps(database, transaction, totals);
  if (problems.length > 0)
    throw new ExitError(
      Exit.Error,
      `snapshot file integrity check failed. ${problems.length} errors found.\n${problems.slice(0, 20).join("\n")}`,
    );
  for (const { key, isBucket } of transaction.root.entries())
    if (!isBucket) throw new ExitError(Exit.Error, `nil bucket: ${JSON.stringify(key.toString())}`);
  const version = transaction.bucket(Buffer.from("meta"))?.get(Buffer.from("storageVersion"))?.toString() ?? "";
  return { ...totals.result(), totalSize: transaction.size, version };
}

/**
 * @param path the resolved path @param shared takes a shared lock, which excludes writers @param io the program that
 * may be interrupted @throws BboltError, DiskError (EWOULDBLOCK if a writer has the lock), ExitError if the file is
 * corrupt
 */
export async function snapshotStatus(path: string, shared = false, io?: ProgramIo): Promise<SnapshotStatus> {
  const database = await Database.open(programDisk, path, { readOnly: true, shared });
  const transaction = database.beginRead();
  try {
    return await runSteps(io, statusOf(database, transaction));
  } finally {
    transaction.rollback();
    await database.close();
  }
}

function print(status: SnapshotStatus, format: string): string {
  const row = [
    status.hash.toString(16),
    String(status.revision),
    String(status.totalKey),
    humanBytes(status.totalSize),
    status.version,
  ];
  switch (format) {
    case "simple":
      return `${row.join(", ")}\n`;
    case "json":
      return `${JSON.stringify({ hash: status.hash, revision: status.revision, totalKey: status.totalKey, totalSize: status.totalSize, version: status.version })}\n`;
    case "table":
      return asciiTable(["hash", "revision", "total keys", "total size", "version"], [row]);
    case "fields":
      return `"Hash" : ${status.hash}\n"Revision" : ${status.revision}\n"Keys" : ${status.totalKey}\n"Size" : ${status.totalSize}\n"Version" : ${status.version}\n`;
    default:
      throw new ExitError(
        Exit.BadFeature,
        `${format === "protobuf" ? "protobuf not supported as" : "unsupported"} output format`,
      );
  }
}

export const statusCommand: Command = {
  use: "status <filename>",
  short: "Gets backend snapshot status of a given file",
  long: "Checks the integrity of a snapshot file, then prints its hash, revision, number of live keys, size and storage version.",
  async run(flags, io) {
    if (flags.args.length !== 1) throw new ExitError(Exit.BadArgs, "snapshot status requires exactly one argument");
    const status = await withExitErrors(async () => {
      const path = io.path(flags.args[0]!);
      await existing(path, flags.args[0]!);
      return whenUnlocked(io, () => snapshotStatus(path, true, io), lockTimeoutOf(flags));
    });
    io.stdout.write(print(status, flags.string("write-out")));
    return Exit.Success;
  },
};
