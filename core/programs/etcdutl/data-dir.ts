/** defrag and hashkv, which work on the database of a stopped member. */
import { openBackend } from "../../etcd/backend/open-backend.ts";
import type { Backend } from "../../etcd/backend/backend.ts";
import type { LeaseAttachments } from "../../etcd/mvcc/api.ts";
import { openStore } from "../../etcd/mvcc/store.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { EtcdError } from "../../base/proto/errors.ts";
import { type Command, Exit, ExitError, exactlyOne } from "../cobra/command.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { formatDuration } from "../go/duration.ts";
import { asciiTable, humanBytes } from "../go/text.ts";
import { interruptibleDisk } from "../long-work.ts";
import type { ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { openOfflineBackend } from "./offline-backend.ts";
import { withExitErrors } from "./failure.ts";
import { migrateCommand } from "./migrate.ts";
import { databaseOf, existing } from "./paths.ts";
import { consoleLog, lockTimeoutOf } from "./globals.ts";

/** How long to wait for a lock before reporting the wait, in ms. */
const REPORTED_AFTER_MS = 1000;

/** Opens a data directory's database, waiting for a running member to release its lock. */
async function openWaiting(io: ProgramIo, dataDir: string, shown: string, flags: FlagSet): Promise<Backend> {
  await existing(databaseOf(dataDir), shown);
  const report = (): void =>
    io.stderr.write(
      `waiting for etcd to close and release its lock on ${JSON.stringify(shown)}. To defrag a running etcd instance, use \`etcdctl defrag\` instead.\n`,
    );
  return whenUnlocked(io, () => openOfflineBackend(dataDir, interruptibleDisk(programDisk, io)), {
    ...lockTimeoutOf(flags),
    late: { afterMs: REPORTED_AFTER_MS, report },
  });
}

/** Hashing needs no leases: nothing is attached and nothing can expire. */
const unattached: LeaseAttachments = { attach: () => undefined, detach: () => undefined, leaseOf: () => 0n };

function sizes(size: number, inUse: number): Readonly<Record<string, unknown>> {
  return {
    "current-db-size-bytes": size,
    "current-db-size": humanBytes(size),
    "current-db-size-in-use-bytes": inUse,
    "current-db-size-in-use": humanBytes(inUse),
  };
}

const defrag: Command = {
  use: "defrag",
  short: "Defragments the storage of the etcd",
  flags: [
    {
      name: "data-dir",
      kind: "string",
      default: "",
      usage: "Required. Defragments a data directory not in use by etcd.",
    },
  ],
  required: ["data-dir"],
  async run(flags, io) {
    const dataDir = flags.string("data-dir");
    await withExitErrors(
      async () => {
        const backend = await openWaiting(io, io.path(dataDir), databaseOf(dataDir), flags);
        try {
          await backend.commit();
          const path = databaseOf(dataDir);
          const [size, inUse] = [backend.size(), backend.sizeInUse()];
          consoleLog(io, "INFO", "defragmenting", { path, ...sizes(size, inUse) });
          const begun = performance.now();
          await backend.defragment();
          const took = formatDuration(Math.round((performance.now() - begun) * 1e6));
          const [now, nowInUse] = [backend.size(), backend.sizeInUse()];
          const diffs = {
            "current-db-size-bytes-diff": now - size,
            "current-db-size-in-use-bytes-diff": nowInUse - inUse,
          };
          consoleLog(io, "INFO", "finished defragmenting directory", { path, ...diffs, ...sizes(now, nowInUse), took });
        } finally {
          await backend.close();
        }
      },
      (message) => `Failed to defragment etcd data[${dataDir}] (${message})`,
    );
    return Exit.Success;
  },
};

const hashkv: Command = {
  use: "hashkv <filename>",
  short: "Prints the KV history hash of a given file",
  refuses: exactlyOne,
  flags: [{ name: "rev", kind: "int", default: "0", usage: "maximum revision to hash (default: latest revision)" }],
  async run(flags, io) {
    const answer = await withExitErrors(async () => {
      const path = io.path(flags.args[0]!);
      await existing(path, flags.args[0]!);
      const disk = interruptibleDisk(programDisk, io);
      const backend = await whenUnlocked(io, () => openBackend(disk, nodeClock, path), lockTimeoutOf(flags));
      try {
        const store = await openStore({ backend, clock: nodeClock, leases: unattached });
        try {
          return await store.hashKv(flags.int("rev"));
        } catch (error) {
          // the store's message, without the "etcdserver:" prefix
          if (error instanceof EtcdError)
            throw new ExitError(Exit.Error, error.message.replace(/^etcdserver: /, ""), { cause: error });
          throw error;
        } finally {
          store.close();
        }
      } finally {
        await backend.close();
      }
    });
    const row = [String(answer.hash), String(answer.revision), String(answer.compactRevision)];
    const format = flags.string("write-out");
    if (format === "json")
      io.stdout.write(
        `${JSON.stringify({ hash: answer.hash, hashRevision: answer.revision, compactRevision: answer.compactRevision })}\n`,
      );
    else if (format === "fields")
      io.stdout.write(`"Hash" : ${row[0]}\n"Hash revision" : ${row[1]}\n"Compact revision" : ${row[2]}\n`);
    else if (format === "table") io.stdout.write(asciiTable(["hash", "hash revision", "compact revision"], [row]));
    else if (format === "simple") io.stdout.write(`${row.join(", ")}\n`);
    else
      throw new ExitError(
        Exit.BadFeature,
        `${format === "protobuf" ? "protobuf not supported as" : "unsupported"} output format`,
      );
    return Exit.Success;
  },
};

export const dataCommands: readonly Command[] = [defrag, hashkv, migrateCommand];
