/** `quorum-lab lab export`: which data and settings it takes, and what it refuses. */
import { copyFileSync, existsSync, lstatSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { quorumLabOrThrow, start } from "../../shell/quorum-lab.ts";
import { Labs, readYaml, repeated } from "./labs.ts";

const LIMIT_MS = 180_000;
const labs = new Labs();
afterAll(() => labs.close());

const databaseOf = (lab: string, host: string): string =>
  join(labs.library, lab, "hosts", host, "var/lib/etcd/member/snap/db");

/** Every file's size and modification time. */
const stateOf = (directory: string): string[] =>
  ["", ...readdirSync(directory, { recursive: true, encoding: "utf8" })].map((name) => {
    const { size, mtimeMs } = lstatSync(join(directory, name));
    return `${name} ${size} ${mtimeMs}`;
  });

async function summaryOf(directory: string): Promise<unknown> {
  const { stdout } = await quorumLabOrThrow(["backup", "size", join(directory, "snapshot.db"), "--json"]);
  return JSON.parse(stdout).backup;
}

it(
  "includes writes that are only in the WAL, carries the flags over, and leaves the lab unchanged",
  async () => {
    await labs.create("wal", ["--members", "1"], "etcdctl put old 1");
    const earlier = join(labs.directory, "earlier.db");
    copyFileSync(databaseOf("wal", "m1"), earlier);
    const settings = [
      "heartbeat-interval: 200",
      "election-timeout: 2000",
      'auto-compaction-retention: "8h"',
      "watch-progress-notify-interval: 5000000000",
      "unsafe-no-fsync: true",
    ];
    await labs.sh(
      "wal",
      `etcdctl put a 1; etcdctl put b 2; etcdctl del old; echo '${settings.join("\n")}' >> /etc/etcd/etcd.conf.yml`,
    );
    copyFileSync(earlier, databaseOf("wal", "m1"));
    const before = stateOf(join(labs.library, "wal"));
    const { directory, stdout } = await labs.export("wal", "compose");
    expect(stateOf(join(labs.library, "wal"))).toEqual(before);
    expect(readdirSync(labs.library).filter((name) => name.startsWith("."))).toEqual([]);
    expect(await summaryOf(directory)).toMatchObject({ digest: "valid", keys: 2, revision: 5, damaged: false });
    expect(stdout).toContain("not carried over: --unsafe-no-fsync.");
    const [project] = readYaml<{ services: { m1: { command: string[] } } }>(join(directory, "compose.yaml"));
    expect(project!.services.m1.command).toEqual([
      "start",
      "--listen-client-urls=http://0.0.0.0:2379",
      "--listen-peer-urls=http://0.0.0.0:2380",
      "--auto-compaction-retention=8h",
      "--election-timeout=2000",
      "--heartbeat-interval=200",
      "--watch-progress-notify-interval=5000000000ns",
    ]);
  },
  LIMIT_MS,
);

it(
  "exports an open lab from its most up-to-date member, and skips a damaged one",
  async () => {
    await labs.command("create", "open");
    const put = (host: string): string => repeated(`etcdctl --endpoints=${host}:2379 put ${host} 1`);
    const script = `${put("m1")}; systemctl stop etcd; ${put("m2")}; echo written; sleep 600`;
    const { child, stop } = start(["sh", "--labs", labs.library, "--lab", "open", "-c", script]);
    child.stdin.end();
    onTestFinished(() => stop(), LIMIT_MS);
    await new Promise((resolve) =>
      child.stdout.on("data", (data) => String(data).includes("written") && resolve(true)),
    );
    expect((await labs.export("open", "compose")).stdout).toMatch(/2 keys at revision \d+, from m[23]/);
    await stop();
    expect((await labs.export("open", "compose", "--host", "m1")).stdout).toMatch(/1 key at revision \d+, from m1/);

    for (const host of ["m2", "m3"]) writeFileSync(databaseOf("open", host), "x".repeat(32_768));
    expect((await labs.export("open", "compose")).stdout).toMatch(/m[23] \(.*was skipped. Writes that m1 lacks/);
    const target = join(labs.directory, "failed");
    const { code, stderr } = await labs.command("export", "open", "--to", "compose", target, "--host", "m2");
    expect([code, existsSync(target)]).toEqual([1, false]);
    expect(stderr).toContain("no member has usable data: m2");
  },
  LIMIT_MS,
);

it(
  "never overwrites a directory, and explains bad arguments",
  async () => {
    await labs.create("small", ["--members", "1"], "true");
    await labs.command("create", "unused");
    const taken = join(labs.directory, "taken");
    mkdirSync(taken);
    writeFileSync(join(taken, "snapshot.db"), "mine");
    const fresh = join(labs.directory, "fresh");
    for (const [args, code, message] of [
      [["small", "--to", "compose", taken], 1, "already exists"],
      [["small", "--to", "compose", join(taken, "snapshot.db")], 1, "already exists"],
      [["small", "--to", "helm", fresh], 2, "--to must be compose or kubernetes"],
      [["small", "--to", "compose", fresh, "--host", "m9"], 1, "no host m9"],
      [["unused", "--to", "compose", fresh], 1, "has never been started"],
      [["missing", "--to", "compose", fresh], 1, "unknown lab missing"],
    ] as const)
      expect(await labs.command("export", ...args)).toMatchObject({ code, stderr: expect.stringContaining(message) });
    expect(readFileSync(join(taken, "snapshot.db"), "utf8")).toBe("mine");
    expect(existsSync(fresh)).toBe(false);
  },
  LIMIT_MS,
);
