/** Our `etcdutl snapshot status` and `quorum-lab backup` on 100 MB and 1 GB, beside real `etcdutl snapshot status`. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { PutRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { encodeStored, type KubeObject } from "../../core/kubernetes/schema/index.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { runUntilExit, run } from "../peers/harness/run.ts";
import type { Figures } from "./figures.ts";
import { builtProgram, firstWrite, hasReal, programOf, referenceEtcd } from "./pair.ts";

const PUTS_A_TRANSACTION = 100;

/** The mix of a 1 GB snapshot with 230,000 keys: the count, and about the size of each value. */
const MIX = [
  { resource: "events", kind: "Event", count: 88_000, bytes: 470 },
  { resource: "pods", kind: "Pod", count: 88_000, bytes: 2500 },
  { resource: "secrets", kind: "Secret", count: 54_000, bytes: 9400 },
] as const;

function objectOf(kind: string, namespace: string, name: string, bytes: number): KubeObject {
  return { apiVersion: "v1", kind, metadata: { name, namespace, annotations: { filler: "x".repeat(bytes - 100) } } };
}

/** Writes the tenths of the mix from `first` up to `end`. */
async function fill(url: string, first: number, end: number): Promise<void> {
  const client = new Client(connect(url));
  for (const { resource, kind, count, bytes } of MIX) {
    for (let from = (count * first) / 10; from < (count * end) / 10; from += PUTS_A_TRANSACTION) {
      const success = Array.from({ length: PUTS_A_TRANSACTION }, (_, at) => {
        const [namespace, name] = [`team-${at % 50}`, `web-${from + at}`];
        const key = Buffer.from(`/registry/${resource}/${namespace}/${name}`);
        const value = encodeStored(objectOf(kind, namespace, name, bytes));
        return RequestOp.create({ requestPut: PutRequest.create({ key, value }) });
      });
      await client.txn({ success });
    }
  }
  client.close();
}

/** A script for Node's --require that makes a program print its peak resident memory in kB when it exits. */
function memoryReporter(directory: string): string {
  const path = join(directory, "peak-memory.cjs");
  const report = "console.error(`peak ${process.resourceUsage().maxRSS}`)";
  writeFileSync(path, `if (require("node:worker_threads").isMainThread) process.on("exit", () => ${report});`);
  return path;
}

async function measure(figures: Figures, file: string, size: string, rounds: number, reporter: string): Promise<void> {
  const timed = async (program: string, args: readonly string[]): Promise<{ ms: number; stderr: string }> => {
    const begun = performance.now();
    const env = { ...process.env, ETCDCTL_API: "3", NODE_OPTIONS: `--require ${JSON.stringify(reporter)}` };
    const { code, stdout, stderr } = await runUntilExit(program, args, { env });
    if (code !== 0) throw new Error(`${args.join(" ")} exited with ${code}\n${stdout}${stderr}`);
    return { ms: performance.now() - begun, stderr };
  };
  const commands = [
    ["snapshot status", "etcdutl", "snapshot", "status", file],
    ["backup check", "quorum-lab", "backup", "check", file],
    ["backup size", "quorum-lab", "backup", "size", file],
    ["backup get of one object", "quorum-lab", "backup", "get", file, "pod", "web-7", "-n", "team-7", "-o", "yaml"],
  ] as const;
  for (let round = 0; round < rounds; round++) {
    const status = hasReal ? await timed(referenceEtcd!.etcdutl, ["snapshot", "status", file]) : undefined;
    for (const [title, program, ...args] of commands) {
      const name = `${title}, ${size}`;
      const { ms, stderr } = await timed(builtProgram(program), args);
      figures.note(false, name, "ms", "lower", ms);
      if (status !== undefined) figures.note(true, name, "ms", "lower", status.ms);
      figures.note(false, `${name}: peak memory`, "MB", "lower", Number(/^peak (\d+)$/m.exec(stderr)?.[1]) / 1024);
    }
  }
}

export async function backups(figures: Figures, rounds: number): Promise<void> {
  const cluster = await ClusterProcesses.create();
  try {
    await cluster.startNew([programOf(hasReal)]);
    await firstWrite(cluster.endpoints);
    const url = cluster.endpoints[0]!;
    const sizes = [
      { size: "100 MB", first: 0, end: 1, file: join(cluster.directory, "small.db") },
      { size: "1 GB", first: 1, end: 10, file: join(cluster.directory, "large.db") },
    ];
    for (const { first, end, file } of sizes) {
      await fill(url, first, end);
      await run(builtProgram("etcdctl"), ["--endpoints", url, "snapshot", "save", file]);
    }
    await cluster.members[0]!.stop("SIGTERM");
    for (const { size, file } of sizes) await measure(figures, file, size, rounds, memoryReporter(cluster.directory));
  } finally {
    await cluster.end();
  }
}
