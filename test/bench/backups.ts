/** The commands that read a user's own snapshot, data directory or log, beside real `etcdutl`. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { devNull } from "node:os";
import { join } from "node:path";
import { runUntilExit } from "../peers/harness/run.ts";
import type { Figures } from "./figures.ts";
import { writeLargeLog } from "./large-log.ts";
import { type LargeStore, makeLargeStore } from "./large-store.ts";
import { makeLongHistory } from "./long-history.ts";
import { builtProgram, hasReal, referenceEtcd, withCluster } from "./pair.ts";

/** For Node's --require: makes a program print its peak resident memory in kB when it exits. */
const MEMORY_REPORTER = `if (require("node:worker_threads").isMainThread)
  process.on("exit", () => console.error("peak " + process.resourceUsage().maxRSS));`;

/** Beside a database of 1 GB, they fill the five WAL files that etcd keeps. */
const ENTRIES_A_MEGABYTE = 520;

interface Command {
  readonly args: readonly string[];
  /** default: quorum-lab */
  readonly program?: string;
  /** default: 0 */
  readonly exitCode?: number;
  /** Without it, the output is discarded. */
  readonly prints?: RegExp;
}

class Stopwatch {
  private readonly env: NodeJS.ProcessEnv;

  constructor(
    private readonly figures: Figures,
    readonly directory: string,
  ) {
    const reporter = join(directory, "peak-memory.cjs");
    writeFileSync(reporter, MEMORY_REPORTER);
    this.env = { ...process.env, ETCDCTL_API: "3", NODE_OPTIONS: `--require ${JSON.stringify(reporter)}` };
  }

  /** @returns the time of real etcdutl in ms, if it is installed */
  async reference(...args: string[]): Promise<number | undefined> {
    return referenceEtcd && (await this.time({ program: referenceEtcd.etcdutl, args })).ms;
  }

  async measure(name: string, command: Command, referenceMs?: number): Promise<void> {
    const { figures } = this;
    const { ms, stderr } = await this.time(command);
    figures.note(false, name, "ms", "lower", ms);
    if (referenceMs !== undefined) {
      figures.note(true, name, "ms", "lower", referenceMs);
      figures.note(false, `${name}: multiple of etcdutl's time`, "times", "lower", ms / referenceMs);
    }
    figures.note(false, `${name}: peak memory`, "MB", "lower", Number(/^peak (\d+)$/m.exec(stderr)?.[1]) / 1024);
  }

  private async time(command: Command): Promise<{ ms: number; stderr: string }> {
    const { program = builtProgram("quorum-lab"), args, exitCode = 0, prints } = command;
    // The JSON of all pods is too large for a string, so the shell redirects the output.
    const output = prints === undefined ? devNull : join(this.directory, "output.txt");
    const begun = performance.now();
    const { code, stderr } = await runUntilExit("sh", ["-c", 'exec "$@" > "$0"', output, program, ...args], {
      env: this.env,
    });
    const ms = performance.now() - begun;
    const stdout = readFileSync(output, "utf8");
    if (code !== exitCode || prints?.test(stdout) === false)
      throw new Error(`${args.join(" ")}: unexpected result, with exit code ${code}\n${stdout}${stderr}`);
    return { ms, stderr };
  }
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
  const statusMs = await watch.reference("snapshot", "status", snapshot);
  for (const [title, command] of Object.entries(commands)) await watch.measure(`${title}, ${size}`, command, statusMs);
}

async function timeRestore(watch: Stopwatch, { snapshot }: LargeStore): Promise<number | undefined> {
  const restored = join(watch.directory, "restored");
  const ms = await watch.reference("snapshot", "restore", snapshot, "--data-dir", restored);
  rmSync(restored, { recursive: true, force: true });
  return ms;
}

async function measureHistory(watch: Stopwatch, store: LargeStore, size: string): Promise<void> {
  const command = { args: ["backup", "history", store.dataDirectory], prints: /changed +shop +kubectl +configmaps/ };
  await watch.measure(`backup history, ${size}`, command, await timeRestore(watch, store));
}

async function measureSalvage(watch: Stopwatch, store: LargeStore, size: string): Promise<void> {
  const salvaged = join(watch.directory, "salvaged.db");
  const restoreMs = await timeRestore(watch, store);
  const args = ["salvage", store.dataDirectory, "-o", salvaged, "--json"];
  const prints = new RegExp(`^(?=.*"complete": true).*"revision": ${store.revision}\\b`, "s");
  await watch.measure(`salvage, ${size}`, { args, prints }, restoreMs);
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
