/** `quorum-lab backup size`, and its estimates against real etcd's compaction and defragmentation. */
import { afterAll, describe, expect, it, onTestFinished } from "vitest";
import { join } from "node:path";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { Lease } from "../../core/base/proto/gen/leasepb.ts";
import type { SizeReport } from "../../core/contract/backups/report.ts";
import { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { run } from "../peers/harness/run.ts";
import { isBuilt, needsRelease, pinnedReleases } from "../peers/real-etcd/releases.ts";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { quorumLab } from "../shell/quorum-lab.ts";

const files = new TestBackups();
afterAll(() => files.close());
const size = (...args: string[]) => quorumLab(["backup", "size", ...args]);
const report = async (file: string): Promise<SizeReport> => JSON.parse((await size(file, "--json")).stdout);

it("splits the database into parts that add up, by kind and by namespace", async () => {
  const { backup, total, kinds, namespaces, mostWrittenKeys } = await report(files.fixture("plain"));
  expect(total.liveBytes + total.historyBytes + total.overheadBytes + total.freeBytes).toBe(backup.databaseBytes);
  for (const field of ["keys", "liveBytes", "historyBytes"] as const)
    expect(kinds.reduce((sum, kind) => sum + kind[field], 0)).toBe(total[field]);
  expect(kinds[0]).toMatchObject({ name: "events", keys: 2075 });
  expect(kinds.find(({ name }) => name === "secrets (Helm releases)")?.keys).toBe(3);
  expect(namespaces.find(({ name }) => name === "legacy")).toMatchObject({ keys: 0, liveBytes: 0 });
  expect(mostWrittenKeys[0]).toMatchObject({ name: expect.stringContaining("/registry/leases/"), writes: 44 });
});

it("ranks by bytes and not by count, groups other keys by prefix, and prints no control character", async () => {
  const many = Array.from({ length: 50 }, (_, n) => [`/small/${n}`, "x"] as const);
  const { stdout } = await size(await files.snapshot([...many, ["/large/\x1b[2J", "x".repeat(50_000)]]));
  expect(stdout).toMatch(/PREFIX .*\n\/large\/ +1 +50 kB .*\n\/small\/ +50 /);
  expect(stdout).not.toContain("\x1b");
});

it("exits with 2 for wrong usage, and with 1 for a file that it cannot read", async () => {
  expect(await size()).toMatchObject({ code: 2, stderr: expect.stringContaining("size takes one FILE") });
  expect(await size("x", "--top", "none")).toMatchObject({ code: 2 });
  const missing = await size(join(files.directory, "missing.db"), "--json");
  expect([missing.code, JSON.parse(missing.stdout).error.code]).toEqual([1, "not-found"]);
});

const real = pinnedReleases[0]!;
describe.skipIf(!isBuilt(real))(`real etcd (${needsRelease(real)})`, () => {
  it("shrinks to within 5% of both estimates", async () => {
    const cluster = await ClusterProcesses.create();
    onTestFinished(() => cluster.end());
    await cluster.startNew([real.etcd]);
    const client = new Client(connect(cluster.endpoints[0]!));
    onTestFinished(() => client.close());
    for (let first = 0; first < 3000; first += 100) {
      const put = (n: number) =>
        client.put({ key: Buffer.from(`/app/${n % 700}`), value: Buffer.alloc((n * 37) % 5000) });
      await Promise.all(Array.from({ length: 100 }, (_, n) => put(first + n)));
    }
    const etcdctl = (...args: string[]) =>
      run(real.etcdctl, ["--endpoints", cluster.endpoints[0]!, "--command-timeout=2m", ...args]);
    const save = async (name: string): Promise<SizeReport> => {
      await etcdctl("snapshot", "save", join(files.directory, name));
      return report(join(files.directory, name));
    };
    await etcdctl("compact", "1200", "--physical");
    const before = await save("before.db");
    await etcdctl("defrag");
    const defragmented = await save("defragmented.db");
    await etcdctl("compact", String(before.backup.revision), "--physical");
    await etcdctl("defrag");
    const compacted = await save("compacted.db");
    expect(before.total.freeBytes).toBeGreaterThan(1_000_000);
    expect(before.afterDefragBytes / defragmented.backup.databaseBytes).toBeCloseTo(1, 1);
    expect(before.afterCompactAndDefragBytes / compacted.backup.databaseBytes).toBeCloseTo(1, 1);
  });
});

describe("without Kubernetes", () => {
  const numbered = (count: number, key: (n: number) => string) => Array.from({ length: count }, (_, n) => key(n));
  const apisix = numbered(40, (n) => `/apisix/${n < 25 ? "routes" : "upstreams"}/${n}`);

  it.each([
    ["a common prefix", apisix, ["/apisix/routes/", "/apisix/upstreams/"]],
    [
      "a common prefix beside a stray key",
      [...apisix, "foo"],
      ["/apisix/routes/", "/apisix/upstreams/", "(no prefix)"],
    ],
    [
      "several levels",
      [...numbered(40, (n) => `by-dev/meta/${n < 25 ? "binlog" : "index"}/${n}`), "by-dev/kv/id"],
      ["by-dev/meta/binlog/", "by-dev/meta/index/", "by-dev/kv/"],
    ],
    ["no level of IDs", [...numbered(60, (n) => `/app/jobs/${n}/state`), "/app/version"], ["/app/jobs/", "/app/"]],
  ])("descends through %s", async (_, keys, prefixes) => {
    const { kinds } = await report(await files.snapshot(keys.map((key) => [key, "x"] as const)));
    expect(kinds.map(({ name }) => name)).toEqual(prefixes);
  });

  it("names leaked leases as what fills the database", async () => {
    const lease = Object.fromEntries(
      Array.from({ length: 12_000 }, (_, n) => [
        String(n).padStart(8, "0"),
        Lease.encode(Lease.create({ ID: BigInt(n + 1), TTL: 600 })),
      ]),
    );
    const file = await files.snapshot([["/app/lock", "x", 1n]], { buckets: { lease } });
    expect((await size(file)).stdout).toMatch(
      /^Leases .* 9\d% +12,000 leases with 1 key attached, so at least 11,999 /m,
    );
  });
});
