/**
 * etcd-dump-db: prints the buckets and key-value pairs of a member's database or a snapshot (etcd tools/etcd-dump-db).
 * Read-only.
 */
import { posix } from "node:path";
import type { Bucket } from "../../etcd/bbolt/bucket.ts";
import { Database } from "../../etcd/bbolt/database.ts";
import { BboltError } from "../../etcd/bbolt/errors.ts";
import { openPage, pageFlags, readPageHeader } from "../../etcd/bbolt/page.ts";
import { isRevision, mainOf } from "../../etcd/mvcc/revision.ts";
import { isMemberLocalKey } from "../../etcd/server/storage/meta-bucket.ts";
import { crc32c } from "../../base/platform/crc32c.ts";
import { DiskError } from "../../base/platform/disk.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { existsSync } from "../../base/platform/permissions/fs.ts";
import { WireError } from "../../base/proto/wire.ts";
import { PageFile } from "../bbolt/page-file.ts";
import { type Command, ExitError, runCommand } from "../cobra/command.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { cobraHelp, cobraUsage } from "../cobra/usage.ts";
import { goQuote } from "../go/quote.ts";
import { runSteps, type Steps } from "../long-work.ts";
import { type Output, printAll } from "../print-all.ts";
import type { Program, ProgramIo } from "../program.ts";
import { whenUnlocked } from "../when-unlocked.ts";
import { runToExitCode, withFatalErrors, fatal } from "./fatal.ts";
import { pairLine } from "./pairs.ts";

/** The database that the first argument names, either directly or by its data directory. */
function fileOf({ args }: FlagSet, io: ProgramIo): string {
  const [place] = args;
  if (place === undefined) throw fatal("Must provide at least 1 argument (got [])");
  const name = place.endsWith("db") ? place : posix.join(place, "member", "snap", "db");
  if (!existsSync(io.path(name))) throw fatal(`${goQuote(name)} does not exist`);
  return name;
}

function secondOf({ args }: FlagSet): string {
  if (args.length !== 2) throw fatal(`Must provide 2 arguments (got [${args.join(" ")}])`);
  return args[1]!;
}

/** @param timeoutMs how long to wait for a member's file lock; 0 for no limit */
async function reading(
  io: ProgramIo,
  name: string,
  timeoutMs: number,
  read: (root: Bucket) => Promise<void> | void,
): Promise<void> {
  const open = (): Promise<Database> => Database.open(programDisk, io.path(name), { readOnly: true, shared: true });
  const database = await withFatalErrors("failed to open bolt DB ", () =>
    whenUnlocked(io, open, { limitMs: timeoutMs || Number.POSITIVE_INFINITY }).catch((error: unknown) => {
      throw error instanceof DiskError && error.code === "EWOULDBLOCK"
        ? fatal("failed to open bolt DB timeout")
        : error;
    }),
  );
  const transaction = database.beginRead();
  try {
    await read(transaction.root);
  } finally {
    transaction.rollback();
    await database.close();
  }
}

/** @param limit 0 for all */
function* lastFirst(bucket: Bucket, limit: number, readAs: string | undefined): Iterable<string> {
  const cursor = bucket.cursor();
  for (let more = cursor.last(), left = limit || -1; more && left !== 0; more = cursor.previous(), left--)
    yield pairLine(cursor.key, cursor.value, readAs);
}

function* hashOf(root: Bucket): Steps<number> {
  let hash = 0;
  for (const { key: name } of root.entries()) {
    hash = crc32c(name, hash);
    for (const { key, value } of root.bucket(name)?.entries() ?? []) {
      if (!isMemberLocalKey(name.toString(), key)) hash = crc32c(value, crc32c(key, hash));
      yield;
    }
  }
  return hash;
}

/** Scans every page, reachable or not, because free pages still contain deleted data. */
function* scanned(pages: PageFile, name: string, from: number, io: ProgramIo): Output {
  for (let id = 2; id < pages.meta.hwm; id++) {
    yield;
    try {
      const bytes = pages.read(id);
      if (readPageHeader(bytes).flags !== pageFlags.leaf) continue;
      const page = openPage(bytes, id, { path: name, offset: id * pages.meta.pageSize });
      for (let index = 0; index < page.count; index++) {
        const key = page.keyAt(index);
        if (isRevision(key) && mainOf(key) >= from)
          yield `pageID=${id}, index=${index}/${page.count - 1}, ${pairLine(key, page.valueAt(index), "key")}`;
      }
      id += page.overflow;
    } catch (error) {
      if (!(error instanceof ExitError || error instanceof BboltError || error instanceof WireError)) throw error;
      io.stderr.write(`Reading page ${id} failed: ${error.message}. Continuing...\n`);
    }
  }
}

const command = (
  use: string,
  short: string,
  work: (flags: FlagSet, io: ProgramIo) => Promise<void>,
  flags: Command["flags"] = [],
): Command => ({
  use: use.replace("FILE", "[data dir or db file path]"),
  short,
  flags,
  run: (given, io) => runToExitCode(io, () => work(given, io)),
});

const tree: Command = {
  use: "etcd-dump-db",
  short: "Inspects a member's database or a snapshot",
  wholeNames: true,
  inherited: [
    {
      name: "timeout",
      kind: "duration",
      default: "10s",
      usage: "Time to wait for the database lock (0: no limit)",
    },
  ],
  commands: [
    command("list-bucket FILE", "Lists the buckets", (flags, io) =>
      reading(io, fileOf(flags, io), flags.durationMs("timeout"), (root) => {
        for (const { key } of root.entries()) io.stdout.write(`${key.toString()}\n`);
      }),
    ),
    command(
      "iterate-bucket FILE [bucket name]",
      "Prints the key-value pairs of a bucket in reverse order",
      (flags, io) => {
        const name = secondOf(flags);
        return reading(io, fileOf(flags, io), flags.durationMs("timeout"), (root) => {
          const bucket = root.bucket(Buffer.from(name));
          if (bucket === undefined) throw fatal(`got nil bucket for ${name}`);
          return printAll(io, lastFirst(bucket, flags.int("limit"), flags.bool("decode") ? name : undefined));
        });
      },
      [
        { name: "limit", kind: "uint", default: "0", usage: "Maximum number of pairs to print (0: all)" },
        { name: "decode", kind: "bool", default: "false", usage: "Decode keys and values" },
      ],
    ),
    command(
      "scan-keys FILE [start revision]",
      "Scans all pages for keys; works on a database too damaged to open",
      (flags, io) => {
        const [from, name] = [secondOf(flags), fileOf(flags, io)];
        if (!/^[+-]?\d+$/.test(from)) throw fatal(`strconv.ParseInt: parsing ${goQuote(from)}: invalid syntax`);
        return PageFile.use(io.path(name), (pages) => printAll(io, scanned(pages, name, Number(from), io)));
      },
    ),
    command("hash FILE", "Prints the hash of all buckets, as the Hash RPC returns it", (flags, io) => {
      const name = fileOf(flags, io);
      // this command ignores --timeout
      return reading(io, name, 0, async (root) =>
        io.stdout.write(`db path: ${name}\nHash: ${await runSteps(io, hashOf(root))}\n`),
      );
    }),
  ],
};

export const etcdDumpDb: Program = (io) => runCommand(tree, io, { help: cobraHelp, usage: cobraUsage });
