/**
 * Our etcd as a process that crashes at a chosen point. It is the real program, except that the disk is wrapped and
 * rare operations (cutting a WAL segment, purging old files) happen sooner.
 *
 * The crash point is in the file DATA-DIR.death, which the process reads and removes at startup and on SIGHUP.
 */
import { existsSync, readFileSync, rmSync } from "node:fs";
import { run } from "../../core/programs/etcd/run.ts";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { programDisk } from "../../core/base/platform/node/disk.ts";
import { Wal } from "../../core/etcd/wal/wal.ts";
import { type CrashTrigger, CrashDisk } from "./crash-disk.ts";

const SEGMENT_BYTES = 8 * 1024;
/** the purge interval, and how long compaction of the Raft log is deferred after a snapshot was sent */
const SELDOM_MS = 30_000;
const SOON_MS = 500;

const disk = new CrashDisk({ ...programDisk });
const calls = ["open", "exists", "list", "makeDirectory", "rename", "remove", "syncDirectory", "lock"] as const;
for (const name of calls) Object.assign(programDisk, { [name]: disk[name].bind(disk) });

const { create, open } = Wal;
Wal.create = (on, directory, metadata, options) =>
  create.call(Wal, on, directory, metadata, { ...options, segmentBytes: SEGMENT_BYTES });
Wal.open = (on, directory, snapshot, options) =>
  open.call(Wal, on, directory, snapshot, { ...options, segmentBytes: SEGMENT_BYTES });
const { after } = nodeClock;
nodeClock.after = (delayMs, fire) => after(delayMs === SELDOM_MS ? SOON_MS : delayMs, fire);

const argv = process.argv.slice(2);
const file = `${argv.find((flag) => flag.startsWith("--data-dir="))!.slice("--data-dir=".length)}.death`;
function hearOfDeath(): void {
  if (!existsSync(file)) return;
  disk.meet(JSON.parse(readFileSync(file, "utf8")) as CrashTrigger);
  rmSync(file);
}
hearOfDeath();
process.on("SIGHUP", hearOfDeath);

void run(argv, process.env);
