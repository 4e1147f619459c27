/** snapshot restore: creates the data directory of one member of a new cluster from a snapshot file. */
import { DIGEST_BYTES } from "../../base/platform/snapshot-digest.ts";
import { computeMemberId } from "../../etcd/membership/ids.ts";
import {
  bootstrapMembers,
  InitialClusterError,
  parseInitialCluster,
  parseUrls,
} from "../../etcd/membership/initial-cluster.ts";
import type { Member } from "../../etcd/membership/member.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { programDisk } from "../../base/platform/node/disk.ts";
import { accessSync, constants, type Stats, statSync } from "../../base/platform/permissions/fs.ts";
import { readErrorText } from "../../base/platform/errno-text.ts";
import { type Command, Exit, ExitError } from "../cobra/command.ts";
import type { FlagSet } from "../cobra/flags.ts";
import { interruptibleDisk } from "../long-work.ts";
import type { ProgramIo } from "../program.ts";
import { withExitErrors } from "./failure.ts";
import { snapOf, walOf } from "./paths.ts";
import { consoleLog } from "./globals.ts";
import { restoreMember, type RestorePlan } from "./restore-member.ts";

/** etcd's initial mmap size. It only appears in the log; nothing is mapped here. */
const MAP_BYTES = 10 * 1024 ** 3;

interface RestoreCall extends RestorePlan {
  readonly name: string;
  readonly dataDir: string;
}

/** Validates --initial-cluster as a member does before bootstrapping. */
function planMembers(
  name: string,
  initialCluster: string,
  token: string,
  advertised: string,
): { members: Member[]; self: Member } {
  const cluster = parseInitialCluster(initialCluster);
  const urls = parseUrls(advertised.split(","));
  const own = cluster.get(name);
  if (own === undefined)
    throw new InitialClusterError(
      `couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`,
    );
  const missing = own.filter((url) => !urls.includes(url));
  const extra = urls.filter((url) => !own.includes(url));
  if (missing.length > 0)
    throw new InitialClusterError(
      `--initial-cluster has ${missing.map((url) => `${name}=${url}`).join(",")} but missing from --initial-advertise-peer-urls=${urls.join(",")}`,
    );
  if (extra.length > 0)
    throw new InitialClusterError(
      `--initial-advertise-peer-urls has ${extra.join(",")} but missing from --initial-cluster=${own.map((url) => `${name}=${url}`).join(",")}`,
    );
  const members = bootstrapMembers(cluster, token);
  const self = members.find((member) => member.id === computeMemberId(own, token));
  if (self === undefined)
    throw new InitialClusterError(
      `couldn't find local name ${JSON.stringify(name)} in the initial cluster configuration`,
    );
  return { members, self };
}

function planOf(flags: FlagSet, io: ProgramIo): RestoreCall {
  if (flags.args.length !== 1) throw new ExitError(Exit.BadArgs, "snapshot restore requires exactly one argument");
  const bump = flags.int("bump-revision");
  if (bump > 0 !== flags.bool("mark-compacted"))
    throw new ExitError(Exit.BadArgs, "--mark-compacted required if --revision-bump > 0");
  const name = flags.string("name");
  const dataDir = flags.string("data-dir") || `${name}.etcd`;
  const { members, self } = planMembers(
    name,
    flags.string("initial-cluster"),
    flags.string("initial-cluster-token"),
    flags.string("initial-advertise-peer-urls"),
  );
  return {
    snapshot: io.path(flags.args[0]!),
    name,
    dataDir: io.path(dataDir),
    walDir: flags.string("wal-dir") === "" ? walOf(io.path(dataDir)) : io.path(flags.string("wal-dir")),
    snapDir: snapOf(io.path(dataDir)),
    members,
    self,
    skipHashCheck: flags.bool("skip-hash-check"),
    bump,
  };
}

async function mustBeAbsentOrEmpty(path: string, shown: string): Promise<void> {
  if (!(await programDisk.exists(path))) return;
  let names: string[];
  try {
    names = await programDisk.list(path);
  } catch (error) {
    throw new ExitError(Exit.Error, `data-dir ${JSON.stringify(shown)} not empty or could not be read`, {
      cause: error,
    });
  }
  if (names.length > 0)
    throw new ExitError(Exit.Error, `data-dir ${JSON.stringify(shown)} not empty or could not be read`);
}

/** Checked before anything is created, because the leftovers of a failed restore would block the next one. */
function mustBeFile(path: string, shown: string): void {
  let stats: Stats;
  try {
    accessSync(path, constants.R_OK);
    stats = statSync(path);
  } catch (error) {
    throw new ExitError(Exit.Error, readErrorText(shown, error), { cause: error });
  }
  if (stats.isDirectory()) throw new ExitError(Exit.Error, `read ${shown}: is a directory`);
  // etcd seeks to where the digest would begin
  if (stats.size < DIGEST_BYTES) throw new ExitError(Exit.Error, `seek ${shown}: invalid argument`);
}

export const restoreCommand: Command = {
  use: "restore <filename> --data-dir {output dir} [options]",
  short: "Restores an etcd member snapshot to an etcd directory",
  flags: [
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
    {
      name: "initial-memory-map-size",
      kind: "uint",
      default: "10737418240",
      usage:
        "Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0",
    },
    {
      name: "bump-revision",
      kind: "uint",
      default: "0",
      usage: "How much to increase the latest revision after restore",
    },
    {
      name: "mark-compacted",
      kind: "bool",
      default: "false",
      usage:
        "Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > 0, disallowed otherwise)",
    },
  ],
  async run(flags, io) {
    await withExitErrors(async () => {
      const plan = planOf(flags, io);
      const shown = flags.string("data-dir") || `${plan.name}.etcd`;
      await mustBeAbsentOrEmpty(plan.dataDir, shown);
      const walShown = flags.string("wal-dir") || walOf(shown);
      if (await programDisk.exists(plan.walDir))
        throw new ExitError(Exit.Error, `wal-dir ${JSON.stringify(walShown)} exists`);
      const fields = { path: flags.args[0], "wal-dir": walShown, "data-dir": shown, "snap-dir": snapOf(shown) };
      const mapped = { "initial-memory-map-size": flags.int("initial-memory-map-size") || MAP_BYTES };
      consoleLog(io, "INFO", "restoring snapshot", { ...fields, ...mapped });
      mustBeFile(plan.snapshot, flags.args[0]!);
      await restoreMember(interruptibleDisk(programDisk, io), nodeClock, plan, (message, output) =>
        consoleLog(io, "INFO", message, output),
      );
      consoleLog(io, "INFO", "restored snapshot", { ...fields, ...mapped });
    });
    return Exit.Success;
  },
};
