/** The commands that read a user's own snapshot, data directory or log, beside real `etcdutl`. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import type { Figures } from "./figures.ts";
import { writeLargeLog } from "./large-log.ts";
import { type LargeStore, makeLargeStore } from "./large-store.ts";
import { makeLongHistory } from "./long-history.ts";
import { builtProgram, hasReal, referenceEtcd, withCluster } from "./pair.ts";
import { type Command, Stopwatch } from "./stopwatch.ts";

/** Beside a database of 1 GB, they fill the five WAL files that etcd keeps. */
const ENTRIES_A_MEGABYTE = 520;

/** @returns the time of real etcdutl in ms, if it is installed */
const reference = async (watch: Stopwatch, ...args: string[]): Promise<number | undefined> =>
  referenceEtcd && (await watch.time({ program: referenceEtcd.etcdutl, args })).ms;

async function compare(watch: Stopwatch, name: string, command: Command, referenceMs?: number): Promise<void> {
  const { ms } = await watch.measure(name, command);
  if (referenceMs === undefined) return;
  watch.figures.note(true, name, "ms", "lower", referenceMs);
  watch.figures.note(false, `${name}: multiple of etcdutl's time`, "times", "lower", ms / referenceMs);
}

const sizeText = (megabytes: number): string => (megabytes < 1000 ? `${megabytes} MB` : `${megabytes / 1000} GB`);

async function measureReading(watch: Stopwatch, { snapshot }: LargeStore, size: string): Promise<void> {
  const get = ["backup", "get", snapshot, "pods"];
  const commands: Readonly<Record<string, Command>> = {
    "backup get of one object": { args: [...get, "pg-0", "-n", "shop", "-o", "yaml"] },
    "backup get of all pods as a table": { args: [...get, "-A"] },
    "backup get of all pods as JSON": { args: [...get, "-A", "-o", "json"] },
    "backup check": { args: ["backup", "check", snapshot] },
    "backup size": { args: ["backup", "size", snapshot] },
    "snapshot status": { program: builtProgram("etcdutl"), args: ["snapshot", "status", snapshot] },
  };
  const statusMs = await reference(watch, "snapshot", "status", snapshot);
  for (const [title, command] of Object.entries(commands)) await compare(watch, `${title}, ${size}`, command, statusMs);
}

async function timeRestore(watch: Stopwatch, { snapshot }: LargeStore): Promise<number | undefined> {
  const restored = join(watch.directory, "restored");
  const ms = await reference(watch, "snapshot", "restore", snapshot, "--data-dir", restored);
  rmSync(restored, { recursive: true, force: true });
  return ms;
}

async function measureHistory(watch: Stopwatch, store: LargeStore, size: string): Promise<void> {
  const command = { args: ["backup", "history", store.dataDirectory], prints: /changed +shop +kubectl +configmaps/ };
  await compare(watch, `backup history, ${size}`, command, await timeRestore(watch, store));
}

async function measureSalvage(watch: Stopwatch, store: LargeStore, size: string): Promise<void> {
  const salvaged = join(watch.directory, "salvaged.db");
  const restoreMs = await timeRestore(watch, store);
  const args = ["salvage", store.dataDirectory, "-o", salvaged, "--json"];
  const prints = new RegExp(`^(?=.*"complete": true).*"revision": ${store.revision}\\b`, "s");
  await compare(watch, `salvage, ${size}`, { args, prints }, restoreMs);
  rmSync(salvaged);
}

/** @param sizes of the snapshots, in MB. Each log has a tenth of that. */
export async function backups(figures: Figures, rounds: number, sizes: readonly number[]): Promise<void> {
  for (const megabytes of sizes) {
    await withCluster(hasReal, 1, async ({ cluster }) => {
      const watch = new Stopwatch(figures, cluster.directory);
      const store = await makeLargeStore(cluster.members[0]!, megabytes);
      const log = join(cluster.directory, "slow-disk.log");
      writeLargeLog(log, megabytes / 10);
      const diagnose = { args: ["diagnose", log, "--json"], exitCode: 1, prints: /"slow-disk"/ };
      for (let round = 0; round < rounds; round++) {
        await measureReading(watch, store, sizeText(megabytes));
        await watch.measure(`diagnose, ${sizeText(megabytes / 10)} of logs`, diagnose);
        await measureSalvage(watch, store, sizeText(megabytes));
      }
      await makeLongHistory(cluster, store.snapshot, megabytes * ENTRIES_A_MEGABYTE);
      for (let round = 0; round < rounds; round++) await measureHistory(watch, store, sizeText(megabytes));
    });
  }
}
