/**
 * snapshot save, plus status and restore as in etcd 3.5: those two delegate to etcdutl and print 3.5's deprecation
 * notice.
 */
import { goError } from "../../../base/platform/errno-text.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { Code, goStatusText, StatusError } from "../../../base/proto/errors.ts";
import { type Command, Exit, ExitError } from "../../cobra/command.ts";
import { humanBytes } from "../../go/text.ts";
import { entryPath } from "../../entry-path.ts";
import type { ProgramIo } from "../../program.ts";
import { clientLogText, connected } from "../connection.ts";
import { logLine } from "../globals.ts";
import { SnapshotDownload } from "../snapshot-download.ts";
import { badArguments } from "./arguments.ts";
import { constants, lstatSync, open, rename, rm } from "../../../base/platform/permissions/fs.ts";

const EXAMPLE = `# Save a snapshot of the local member, with a timestamp in the file name
etcdctl snapshot save /backup/etcd-$(date +%Y%m%d-%H%M%S).db

# Save a snapshot of a member that requires client certificates (mTLS)
etcdctl --endpoints=https://127.0.0.1:2379 --cacert=ca.crt --cert=client.crt --key=client.key snapshot save /backup/etcd.db`;

const save: Command = {
  use: "save <filename>",
  short: "Stores an etcd node backend snapshot to a given file",
  example: EXAMPLE,
  run(flags, io) {
    if (flags.args.length !== 1) throw badArguments("snapshot save expects one argument <filename>");
    const name = flags.args[0]!;
    return connected(flags, io, async (connection) => {
      if (connection.endpoints.length !== 1)
        throw new ExitError(
          Exit.Interrupted,
          `snapshot must be requested to one selected node, not multiple [${connection.endpoints.join(" ")}]`,
        );
      const partName = `${name}.part`;
      const unopened = (words: string): string => `could not open ${partName} (open ${partName}: ${words})`;
      const part = await worded(unopened, () => io.path(partName));
      const interrupted = (error: unknown): ExitError =>
        new ExitError(Exit.Interrupted, io.signal.aborted ? "context canceled" : textOf(error as Error), {
          cause: error,
        });
      let version = "";
      let bytes = 0;
      const started = performance.now();
      const file = await worded(unopened, () =>
        open(part, constants.O_WRONLY | constants.O_CREAT | constants.O_TRUNC, 0o600),
      );
      try {
        try {
          logLine(io, "info", "created temporary db file", { path: `${name}.part` });
          const options = flags.changed("command-timeout") ? connection.brief() : connection.lasting();
          const download = new SnapshotDownload(file);
          const stream = connection.client.channel.stream(pb.MaintenanceService.Snapshot, {
            ...options,
            memory: download.memory,
          });
          try {
            await stream.write(pb.SnapshotRequest.create());
          } catch (error) {
            if (error instanceof StatusError && !io.signal.aborted)
              logLine(io, "error", "streamer failed to create ClientStream", { error: clientLogText(error) }, "client");
            throw error;
          }
          stream.closeWrite();
          logLine(io, "info", "opened snapshot stream; downloading", {}, "client");
          logLine(io, "info", "fetching snapshot", { endpoint: connection.endpoints[0] });
          for await (const { blob, version: reported } of stream.responses) {
            version = reported !== "" ? reported : version;
            download.add(blob);
          }
          await download.durable();
          logLine(io, "info", "completed snapshot read; closing", {}, "client");
          const flaw = download.flaw();
          if (flaw !== undefined) throw new ExitError(Exit.Interrupted, flaw);
          bytes = download.bytes;
        } finally {
          await file.close();
        }
        await worded(
          (words) => `could not rename ${partName} to ${name} (rename ${partName} ${name}: ${words})`,
          () => giveName(io, part, name),
        );
      } catch (error) {
        await rm(part, { force: true });
        if (error instanceof ExitError) throw error;
        if (error instanceof StatusError) throw interrupted(error);
        const { code, syscall } = error as NodeJS.ErrnoException;
        if (syscall === undefined) throw code === undefined ? error : interrupted(error);
        const what = syscall.endsWith("sync") ? "fsync snapshot: sync" : "write snapshot: write";
        throw new ExitError(Exit.Interrupted, `could not ${what} ${partName}: ${goError(error)}`, { cause: error });
      }
      logLine(io, "info", "fetched snapshot", {
        endpoint: connection.endpoints[0],
        size: humanBytes(bytes),
        took: Math.round((performance.now() - started) * 1e6) / 1e9,
        "etcd-version": version,
      });
      logLine(io, "info", "saved", { path: name });
      io.stdout.write(`Snapshot saved at ${name}\n`);
      if (version !== "") io.stdout.write(`Server version ${version}\n`);
      return Exit.Success;
    });
  },
};

/** @param say wraps the system's error text in etcd's message */
async function worded<T>(say: (words: string) => string, action: () => T | Promise<T>): Promise<T> {
  try {
    return await action();
  } catch (error) {
    throw new ExitError(Exit.Interrupted, say(goError(error)), { cause: error });
  }
}

/** Like Go's rename: a symlink with that name is replaced, and the older snapshot that it points to is kept. */
async function giveName(io: ProgramIo, part: string, name: string): Promise<void> {
  const own = entryPath(io, name);
  const there = lstatSync(own, { throwIfNoEntry: false });
  // a name with a trailing slash is a directory; otherwise the .part file could not have been created in it
  if (name.endsWith("/") || there?.isDirectory() === true) throw new Error("file exists");
  await rename(part, there?.isSymbolicLink() === true ? own : io.path(name));
}

/** Passes the arguments after `snapshot NAME`, including flags, to etcdutl. */
function offline(name: "status" | "restore", short: string, flags: Command["flags"]): Command {
  return {
    use: `${name} <filename>`,
    short,
    hidden: true,
    flags: flags ?? [],
    async run(parsed, io) {
      io.stderr.write(`Deprecated: Use \`etcdutl snapshot ${name}\` instead.\n\n`);
      const words: string[] = [];
      for (const flag of flags ?? []) {
        if (!parsed.changed(flag.name)) continue;
        const value =
          flag.kind === "bool"
            ? parsed.bool(flag.name)
            : flag.kind === "uint" || flag.kind === "int"
              ? parsed.big(flag.name)
              : parsed.string(flag.name);
        words.push(`--${flag.name}=${String(value)}`);
      }
      if (parsed.changed("write-out")) words.push(`--write-out=${parsed.string("write-out")}`);
      const { etcdutl } = await import("../../etcdutl/index.ts");
      return etcdutl({ ...io, argv: ["snapshot", name, ...words, "--", ...parsed.args] });
    },
  };
}

const restoreFlags: Command["flags"] = [
  { name: "data-dir", kind: "string", default: "", usage: "Path to the output data directory" },
  { name: "wal-dir", kind: "string", default: "", usage: "Path to the WAL directory (use --data-dir if none given)" },
  {
    name: "initial-cluster",
    kind: "string",
    default: "default=http://localhost:2380",
    usage: "Initial cluster configuration for restore bootstrap",
  },
  {
    name: "initial-cluster-token",
    kind: "string",
    default: "etcd-cluster",
    usage: "Initial cluster token for the etcd cluster during restore bootstrap",
  },
  {
    name: "initial-advertise-peer-urls",
    kind: "string",
    default: "http://localhost:2380",
    usage: "List of this member's peer URLs to advertise to the rest of the cluster",
  },
  { name: "name", kind: "string", default: "default", usage: "Human-readable name for this member" },
  {
    name: "skip-hash-check",
    kind: "bool",
    default: "false",
    usage: "Ignore snapshot integrity hash value (required if copied from data directory)",
  },
];

export const snapshotCommand: Command = {
  use: "snapshot <subcommand>",
  short: "Manages etcd node snapshots",
  example: EXAMPLE,
  commands: [
    save,
    offline("status", "Gets backend snapshot status of a given file", []),
    offline("restore", "Restores an etcd member snapshot to an etcd directory", restoreFlags),
  ],
};

/** A server error on the stream is printed raw, because etcd's client does not translate it here. */
function textOf(error: Error): string {
  return error instanceof StatusError && error.code !== Code.Unavailable ? goStatusText(error) : error.message;
}
