/**
 * Runs the commands that the findings of `backup check` print, with real etcd, in the state for which they are printed.
 * PRINTED_COMMANDS=all runs every test on every release. Those for kubectl are in real-encryption.test.ts.
 */
import { mkdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { describe, expect, it, onTestFinished } from "vitest";
import { bootstrapRecord, type Checked, stored } from "../../core/recovery/backup/check/testing/checks.ts";
import type { Write } from "../../core/recovery/backup/testing/backups.ts";
import { CertificateAuthority, newPrivateKey, validity } from "../../core/base/tls/certificate-authority.ts";
import { decodeMetaPage, type Meta } from "../../core/etcd/bbolt/meta.ts";
import { REAL_VERSIONS, type RealVersion } from "../diagnosis/real-members.ts";
import { leaveToNightly } from "../nightly.ts";
import { hasRealCluster, needsRealCluster, PATIENCE } from "./real-cluster.ts";
import { commandOf, RealMember } from "./real-member.ts";

const NEWEST = REAL_VERSIONS.at(-1)!;
const IS_LONG = process.env["PRINTED_COMMANDS"] === "all";
const SOME = IS_LONG ? REAL_VERSIONS : [NEWEST];
const NAMESPACES = ["default", "kube-system"].map((name) => stored(`namespaces/${name}`, "Namespace"));
const large = (count: number): Write[] => Array.from({ length: count }, () => ["large", "x".repeat(1_500_000)]);
const put = (member: RealMember, writes: readonly Write[]): Promise<void> =>
  member.process.puts(writes as [string, string][]);
const statusOf = ({ rules }: Checked, rule: string): string | undefined => rules[rule]?.status;

async function memberOf(version: RealVersion): Promise<RealMember> {
  const member = await RealMember.create(version);
  onTestFinished(() => member.close());
  return member;
}

/** A test with a new, running member of each version. */
function withEach(
  versions: readonly RealVersion[],
  title: string,
  test: (member: RealMember, minor: string) => Promise<void>,
): void {
  for (const version of versions)
    it.skipIf(!version.installed)(`${title} (needs etcd ${version.minor})`, { timeout: 400_000 }, async () => {
      const member = await memberOf(version);
      await member.start();
      await test(member, version.minor);
    });
}

/** --config with a manifest of the member's own release. */
async function configOf(member: RealMember, ...flags: string[]): Promise<{ configPaths: string[] }> {
  const image = `etcd:${/3\.\d+\.\d+/.exec(await member.sh("etcd --version"))![0]}`;
  const pod = {
    apiVersion: "v1",
    kind: "Pod",
    spec: { containers: [{ name: "etcd", image, command: ["etcd", ...flags] }] },
  };
  return { configPaths: [member.checks.file(JSON.stringify(pod), "etcd.yaml")] };
}

if (!IS_LONG) {
  leaveToNightly(
    "verdicts",
    `the commands for digests, contents, alarms and flags, with each etcd before ${NEWEST.minor}`,
  );
  leaveToNightly("verdicts", "history and fragmentation: the commands free the space");
}

withEach(REAL_VERSIONS, "restore: a snapshot and a data directory", async (member) => {
  await put(member, NAMESPACES);
  const config = await configOf(member);
  await member.restore(await member.check(config));
  await member.process.stop("SIGTERM");
  await member.restore(await member.checks.check(member.process.dataDir, config));
  expect(await member.sh("etcdctl get --prefix /registry")).toContain("kube-system");
});

withEach(SOME, "digest: the repairs give a file that restores without --skip-hash-check", async (member) => {
  const { checks } = member;
  await put(member, [bootstrapRecord("a"), ["key", "original"]]);
  const bytes = readFileSync(await member.snapshot());
  await member.process.stop("SIGTERM");
  mkdirSync(member.path("it's a directory"));
  const altered = Buffer.from(bytes.toString("latin1").replaceAll("original", "modified"), "latin1");
  for (const input of [
    checks.file(bytes.subarray(0, -32), "repaired.db"),
    checks.file(bytes.subarray(0, -16)),
    checks.file(altered),
    dirname(checks.file(Buffer.concat([bytes, Buffer.from("\n")]), "it's a directory/a")),
    member.process.dataDir,
  ]) {
    const report = await checks.check(input);
    const restore = `rm -rf r; ${report.backup.etcdVersion === "3.4" ? "etcdctl" : "etcdutl"} snapshot restore --data-dir r`;
    await expect(member.sh(`${restore} "${join(input, report.backup.file.entry)}"`)).rejects.toThrow(
      /missing hash|expected sha256/,
    );
    const command = commandOf(report, "digest");
    const repaired = command.split(" ").at(-1)!;
    await member.sh(`${command} && ${restore} ${repaired}`);
    expect((await checks.check(member.path(repaired))).backup).toMatchObject({ keys: 2, damaged: false });
  }
});

withEach(SOME, "contents, age, file, digest and members: the commands for the live cluster", async (member) => {
  const { checks } = member;
  const path = await member.snapshot();
  const empty = await checks.check(path, { maxAgeMs: 1, now: Date.now() + 60_000 });
  expect(await member.sh(commandOf(empty, "contents"))).toContain(member.process.clientUrl);
  for (const command of [
    commandOf(empty, "age"),
    commandOf(await checks.check(checks.file(gzipSync(readFileSync(path)).subarray(0, -4))), "file"),
    commandOf(await checks.check(checks.file(readFileSync(path).subarray(0, -32))), "digest"),
  ]) {
    await member.sh(`rm -f new.db; ${command}`);
    expect(statusOf(await checks.check(member.path("new.db")), "digest")).toBe("passed");
  }
  const second = await member.join();
  expect(await member.sh(commandOf(await member.check(), "members"))).toContain(second);
});

withEach(SOME, "alarms and quota: a full cluster, and one restored from it, accept writes again", async (member) => {
  const quota = "--quota-backend-bytes=4000000";
  await member.start(quota);
  await put(member, NAMESPACES);
  await expect(put(member, large(100))).rejects.toThrow("database space exceeded");
  const report = await member.check(await configOf(member, "--quota-backend-bytes=1000000"));
  for (const isRestored of [false, true]) {
    if (isRestored) await member.restore(report, quota);
    await expect(put(member, [["a", "1"]])).rejects.toThrow("database space exceeded");
    await member.sh(commandOf(report, "alarms"));
    await put(member, large(1));
  }
  expect(await member.sh(commandOf(report, "quota"))).toContain("large");
  await member.start(...["quota", "value-size"].map((rule) => /--\S+=\d+/.exec(report.rules[rule]!.fix)![0]));
  await put(member, [["larger", "x".repeat(2_000_000)], ...large(3)]);
});

withEach(SOME, "alarms: a CORRUPT alarm is disarmed after a restore", async (member) => {
  await member.process.call("maintenance/alarm", { action: "ACTIVATE", alarm: "CORRUPT", memberID: "1" });
  const report = await member.check();
  await member.restore(report);
  await expect(put(member, [["a", "1"]])).rejects.toThrow("corrupt");
  await member.sh(commandOf(report, "alarms"));
  await put(member, [["a", "1"]]);
});

// These findings need a database of over 100 MiB.
withEach(IS_LONG ? REAL_VERSIONS : [], "history and fragmentation: the commands free the space", async (member) => {
  await put(member, large(72));
  const report = await member.check();
  await member.sh(`rm saved-*; ${commandOf(report, "history")}`);
  await member.process.said(/finished scheduled compaction/);
  await member.sh(commandOf(await member.check(), "fragmentation"));
  await member.start(/--\S+=\w+/.exec(report.rules["history"]!.fix)![0]);
  expect((await member.check()).backup.databaseBytes).toBeLessThan(5_000_000);
});

withEach(SOME, "flags: etcd starts with the advised values", async (member) => {
  const unsafe = ["--election-timeout=20", "--quota-backend-bytes=-1"];
  const report = await member.check(await configOf(member, "--heartbeat-interval=10", ...unsafe));
  await expect(member.start(...unsafe)).rejects.toThrow("5 times");
  await member.start(...report.rules["flags"]!.fix.match(/--\S+=\d+/g)!);
});

withEach(REAL_VERSIONS.slice(0, 2), "v2-keys: counts the keys that a restore loses", async (member) => {
  const { checks, process: etcd } = member;
  const v2 = async (method: string, path: string): Promise<string> =>
    (await fetch(`${etcd.clientUrl}/v2/keys/${path}`, { method, headers: { connection: "close" } })).text();
  const count = async (): Promise<number> => (await v2("GET", "?recursive=true")).split('"value"').length - 1;
  await put(member, [["/1/v3", "1"]]);
  await etcd.stop("SIGTERM");
  expect(statusOf(await checks.check(etcd.dataDir), "v2-keys")).toBe("passed");
  await member.start("--enable-v2", "--snapshot-count=25");
  await v2("PUT", "old/a?value=x");
  for (let at = 0; at < 31; at++) await v2("PUT", `service/k${at}?value=x`);
  for (const path of ["service/k0", "service/k1?prevValue=other", "old?recursive=true"]) await v2("DELETE", path);
  await v2("POST", "queue?value=x");
  expect(statusOf(await member.check(await configOf(member, "--enable-v2")), "v2-keys")).toBe("warning");
  await member.start("--enable-v2");
  expect(await count()).toBe(31);
  await etcd.stop("SIGTERM");
  const report = await checks.check(etcd.dataDir);
  expect(report.rules["v2-keys"]).toMatchObject({
    status: "warning",
    evidence: ["30 keys under /service/", "1 key under /queue/"],
  });
  expect(report.verdict).toContain("it loses the keys of the v2 API");
  await member.sh(`for file in '${etcd.dataDir}'/member/snap/*.snap; do echo broken > "$file"; done`);
  expect(statusOf(await checks.check(etcd.dataDir), "v2-keys")).toBe("not-checked");
  await member.restore(report, "--enable-v2");
  expect(await count()).toBe(0);
});

/** A database with one unused page and a freelist after its own pages. @param list 0 is that page, 1 the freelist's */
function withFreelist(database: Buffer, unused: readonly number[], list: readonly number[]): Buffer {
  const { hwm, pageSize } = decodeMetaPage(database) as Meta;
  const ids = [...unused, ...list.map((one) => hwm + one)];
  const bytes = Buffer.concat([database, Buffer.alloc(2 * pageSize)]);
  const page = bytes.subarray((hwm + 1) * pageSize);
  page.writeUInt32LE(hwm + 1);
  page.writeUInt16LE(0x10, 8);
  page.writeUInt16LE(ids.length, 10);
  for (const [at, id] of ids.entries()) page.writeUInt32LE(id, 16 + 8 * at);
  for (const meta of [bytes.subarray(16), bytes.subarray(pageSize + 16)]) {
    meta.writeBigUInt64LE(BigInt(hwm + 1), 32);
    meta.writeBigUInt64LE(BigInt(hwm + 2), 40);
    const fnv = (hash: bigint, byte: number): bigint => BigInt.asUintN(64, (hash ^ BigInt(byte)) * 0x100000001b3n);
    meta.writeBigUInt64LE(meta.subarray(0, 56).reduce(fnv, 0xcbf29ce484222325n), 56);
  }
  return bytes;
}

withEach(REAL_VERSIONS, "pages: a freelist is damaged if snapshot status fails on it", async (member, minor) => {
  await put(member, [["a", "1"]]);
  const database = readFileSync(await member.snapshot()).subarray(0, -32);
  const { hwm, root } = decodeMetaPage(database) as Meta;
  // All buckets fit into the root page.
  const unused = [...Array(hwm).keys()].filter((id) => id >= 2 && id !== root);
  for (const [list, status, restores] of [
    [[0], "passed", true],
    [[], "error", true],
    [[0, 0], "error", false],
    [[0, 1, 1], "error", false],
  ] as const) {
    const path = member.checks.file(withFreelist(database, unused, list));
    const report = await member.checks.check(path);
    const real = await member.sh(
      `${minor === "3.4" ? "etcdctl" : "etcdutl"} snapshot status '${path}' >&2 && echo passed || echo error`,
    );
    expect([real.trim(), statusOf(report, "pages"), report.restores]).toEqual([status, status, restores]);
    if (status === "error" && restores) await member.restore(report);
  }
});

describe("without a member", { timeout: PATIENCE.timeout }, () => {
  it("contents, object-counts and pages: our own commands read the same cluster", async () => {
    const member = await memberOf(NEWEST);
    const deployments = Array.from({ length: 2001 }, (_, at) =>
      stored(`deployments/busy/d${at}`, "Deployment", {}, "apps/v1"),
    );
    const path = await member.checks.cluster(
      [...NAMESPACES, ...deployments].map(([key, value]) => [`/other${String(key)}`, value]),
    );
    expect(await member.sh(commandOf(await member.checks.check(path), "contents"))).toContain("WARNING object-counts");
    const other = await member.checks.check(path, { prefix: "/other/registry" });
    expect(await member.sh(commandOf(other, "object-counts"))).toContain("deployments.apps");
    const cut = await member.checks.check(
      member.checks.file(readFileSync(member.checks.fixture("plain")).subarray(0, 2_000_000)),
    );
    await member.sh(`${commandOf(cut, "pages")}; test -s salvaged.db`);
    expect((await member.checks.check(member.path("salvaged.db"))).restores).toBe(true);
  });

  it.skipIf(!hasRealCluster)(`config-certificates: kubeadm renews an expired one (${needsRealCluster})`, async () => {
    const member = await memberOf(NEWEST);
    const { checks } = member;
    const past = new Date(Date.now() - 400 * 86_400_000);
    const [authority, { publicKey, pem }] = [CertificateAuthority.make("kubernetes", past, 3650), newPrivateKey()];
    const expired = authority.issue({
      name: "a",
      organizations: [],
      publicKey,
      hosts: [],
      usages: ["server"],
      ...validity(past, 365),
    });
    mkdirSync(member.path("etc/kubernetes/pki"), { recursive: true });
    const files = {
      "ca.crt": authority.certificate,
      "ca.key": authority.keyPem,
      "apiserver.crt": expired,
      "apiserver.key": pem,
    };
    for (const [name, content] of Object.entries(files)) checks.file(content, `etc/kubernetes/pki/${name}`);
    const check = (): Promise<Checked> =>
      checks.checkCluster([], { configPaths: [member.path("etc/kubernetes/pki")], now: Date.now() });
    // It gets the test's directory as its root, and no network. So it needs a file with an address and a version.
    const header = "apiVersion: kubeadm.k8s.io/v1beta4, kind:";
    const documents = [
      `{${header} InitConfiguration, localAPIEndpoint: {advertiseAddress: 192.0.2.1}, nodeRegistration: {name: a}}`,
      `{${header} ClusterConfiguration, kubernetesVersion: v1.36.0}`,
    ];
    checks.file(documents.map((one) => `# kubeadm\n${one}`).join("\n---\n"), "kubeadm.yaml");
    const programs = dirname(process.env["PEER_KUBE_APISERVER"]!);
    await member.sh(
      `unshare -rn '${programs}'/${commandOf(await check(), "config-certificates")} --rootfs "$PWD" --config /kubeadm.yaml`,
    );
    expect(statusOf(await check(), "config-certificates")).toBe("passed");
  });
});
