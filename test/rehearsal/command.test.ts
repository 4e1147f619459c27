/** `quorum-lab backup rehearse`, as built. */
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import type { Backup } from "../../core/recovery/backup/backup.ts";
import { extractObjects } from "../../core/recovery/backup/extract/index.ts";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { membersBucket } from "../../core/recovery/backup/testing/clusters.ts";
import { AlarmMember, AlarmType } from "../../core/base/proto/gen/etcdserverpb.ts";
import { PREFLIGHT_HEADING, type RehearsalReport } from "../../core/contract/rehearsal/state.ts";
import { quorumLab } from "../shell/quorum-lab.ts";
import { printedCode } from "./runbook-harness/markdown-steps.ts";
import { MockWebhook, userSnapshot } from "./user-cluster.ts";

const LONG = { timeout: 900_000 };
const files = new TestBackups();
afterAll(() => files.close());

function user(name: string) {
  const home = join(files.directory, name);
  mkdirSync(home);
  const env = { ...process.env, XDG_DATA_HOME: home };
  return {
    labs: join(home, "quorum-lab", "labs"),
    runbook: join(home, "runbook.md"),
    rehearse: (...args: string[]) => quorumLab(["backup", "rehearse", ...args], { env, limitMs: LONG.timeout }),
  };
}

function valuesOf({ database }: Backup): Map<string, string> {
  const existing = [...database.records.latest()].filter(({ deleted }) => !deleted);
  return new Map(existing.map((record) => [record.key, database.value(record).toString("base64")]));
}

it(
  "runs all scenarios on a systemd cluster, after each of which every member has the snapshot's objects",
  LONG,
  async () => {
    const webhook = new MockWebhook();
    onTestFinished(() => webhook.close());
    const names = ["etcd1", "etcd2", "it's $three"];
    const snapshot = await userSnapshot(files, names, [await webhook.listen()], { fixture: "encrypted" });
    const unit = files.file(
      "[Service]\nUser=etcd\nEnvironmentFile=/etc/etcd.env\nExecStart=/usr/bin/etcd\n",
      "etcd.service",
    );
    const environment = files.file("ETCD_NAME=etcd1\nETCD_DATA_DIR=/srv/etcd\n", "etcd.env");
    const keys = join(FIXTURES, "encryption.yaml");
    const { rehearse, labs, runbook } = user("systemd");
    const flags = ["--auto", "--keep", "--json", "--runbook", runbook, "--encryption-config", keys, "-n", "monitoring"];

    const { code, stdout, stderr } = await rehearse(snapshot, ...flags, "--config", unit, environment);

    expect([code, stderr], stdout).toEqual([0, ""]);
    const { scenarios, keptLabs } = JSON.parse(stdout) as RehearsalReport;
    expect(scenarios.map(({ scenario, points }) => [scenario, points])).toEqual([
      ["total-loss", 100],
      ["lost-quorum", 100],
      ["deleted-namespace", 100],
      ["replace-member", 100],
      ["nospace", 100],
    ]);
    const encryptionConfig = readFileSync(keys, "utf8");
    const original = await files.open(snapshot, { encryptionConfig });
    const exportOf = (backup: Backup) => extractObjects(backup, { namespace: "monitoring" }, { secrets: true });
    const exported = await exportOf(original);
    // It has a Helm release, so an equal export also shows that the runbook gave the fields back to Helm.
    expect(exported.yaml).toContain('"manager":"helm"');
    for (const [at, lab] of keptLabs.entries()) {
      expect(statSync(join(labs, lab)).mode & 0o077).toBe(0);
      for (const host of ["m1", "m2", "m3"]) {
        const restored = await files.open(join(labs, lab, "hosts", host, "srv/etcd/member/snap/db"), {
          encryptionConfig,
        });
        const [expected, actual] = [valuesOf(original), valuesOf(restored)];
        for (const key of actual.keys()) if (key.startsWith("/quorum-lab/")) actual.delete(key);
        if (scenarios[at]!.scenario === "deleted-namespace") {
          // They came back through the API server, so their UIDs and status are new.
          const withoutNotes = (yaml: string): string => yaml.slice(yaml.indexOf("\n#run "));
          expect(withoutNotes((await exportOf(restored)).yaml)).toBe(withoutNotes(exported.yaml));
          const isNew = (key: string): boolean =>
            key.includes("/monitoring/") || exported.objects.some((one) => one.key === key);
          for (const values of [expected, actual]) for (const key of values.keys()) if (isNew(key)) values.delete(key);
        }
        expect(expected.size).toBeGreaterThan(250);
        expect(actual).toEqual(expected);
      }
    }
    expect(webhook.connections).toBe(0);
    const text = readFileSync(runbook, "utf8");
    for (const part of ["https://192.0.2.12:2380", "/srv/etcd", "/etc/etcd.env", "-n monitoring"])
      expect(text).toContain(part);
    for (const part of [/secret: "([^"]+)"/.exec(encryptionConfig)![1]!, "127.0."]) expect(text).not.toContain(part);
  },
);

it(
  "restores an etcd without Kubernetes that has an alarm, skips what does not apply, and leaves no copy",
  LONG,
  async () => {
    const alarm = AlarmMember.encode(AlarmMember.create({ memberID: 160n, alarm: AlarmType.NOSPACE }));
    const buckets = { members: membersBucket(["only"]), alarm: { [Buffer.from(alarm).toString("latin1")]: "" } };
    const { rehearse, labs } = user("plain");
    const { code, stdout } = await rehearse(
      await files.snapshot([["key", "value"]], { buckets, digest: false }),
      "--auto",
    );
    expect(code, stdout).toBe(0);
    for (const line of [
      "Total loss: passed, 100 points",
      "Lost quorum: skipped, because the cluster has one member",
      "Deleted namespace: skipped, because the backup has no Kubernetes objects",
      "Replace a member: skipped, because the cluster has fewer than three members",
      "NOSPACE: passed, 100 points",
      "Expired certificates: skipped, because its procedure is for kubeadm",
      "full copy of your data",
    ])
      expect(stdout).toContain(line);
    expect(readdirSync(labs)).toEqual([]);
  },
);

it("writes the runbook without a lab, marked as not rehearsed", async () => {
  const { rehearse, labs, runbook } = user("skipped");
  const { code, stdout } = await rehearse(files.fixture("kubeadm-etcd35"), "--skip-rehearsal", "--runbook", runbook);
  expect([code, stdout]).toEqual([0, expect.stringMatching(/3 members[^]*It is marked as not rehearsed\.\n$/)]);
  expect(stdout).not.toContain("the lab");
  expect(readFileSync(runbook, "utf8")).toMatch(/This runbook was not rehearsed[^]*## Total loss/);
  expect(existsSync(labs)).toBe(false);
});

it("writes the runbook's preflight as a file, and replaces no other file", async () => {
  const { rehearse, runbook } = user("preflight");
  const preflight = join(dirname(runbook), "preflight.sh");
  const write = (...more: string[]) =>
    rehearse(files.fixture("plain"), "--skip-rehearsal", "--runbook", runbook, "--preflight", preflight, ...more);
  writeFileSync(preflight, "echo mine\n");
  expect((await write()).stderr).toContain("it exists, and is not a preflight");
  writeFileSync(preflight, `${PREFLIGHT_HEADING}\n`);
  expect((await write("--distribution", "k3s")).stderr).toContain("has no preflight");
  expect((await write()).code).toBe(0);
  expect(readFileSync(preflight, "utf8")).toBe(`${printedCode(readFileSync(runbook, "utf8"), "Preflight").at(-1)!}\n`);
});

it("writes the runbook if the lab does not start, and fails", async () => {
  const { rehearse, labs, runbook } = user("no-lab");
  mkdirSync(dirname(labs));
  writeFileSync(labs, "not a directory");
  const { code, stdout } = await rehearse(files.fixture("plain"), "--auto", "--runbook", runbook);
  expect([code, stdout]).toEqual([1, expect.stringContaining("It is marked as not rehearsed.")]);
  expect(readFileSync(runbook, "utf8")).toMatch(/This runbook was not rehearsed[^]*## Total loss/);
});

it("names the cause of bad input before it creates a lab", { timeout: 300_000 }, async () => {
  const { rehearse, labs } = user("errors");
  const plain = files.fixture("plain");
  const damaged = files.file(readFileSync(plain).subarray(0, 2_000_000));
  const keys = readFileSync(join(FIXTURES, "encryption.yaml"), "utf8");
  const wrongKey = files.file(keys.replace(/secret: "[^"]+"/, `secret: "${Buffer.alloc(32, 1).toString("base64")}"`));
  const cases: [string[], number, string][] = [
    [[plain], 2, "without a terminal, rehearse needs --auto"],
    [[plain, "--skip-rehearsal"], 2, "--skip-rehearsal needs --runbook FILE"],
    [[plain, "--auto", "--preflight", join(files.directory, "p.sh")], 2, "--preflight needs --runbook"],
    [[plain, "--skip-rehearsal", "--auto"], 2, "--auto needs a rehearsal"],
    [[plain, "--auto", "--scenario", "fire"], 2, "--scenario must be one of"],
    [[plain, "--auto", "--set", "datadir=/a"], 2, "--set datadir: no such key"],
    [[plain, "--auto", "--set", "nobody:host=a"], 2, "no such member. The members are"],
    [[plain, "--auto", "--scenario", "lost-quorum"], 1, "the cluster has one member"],
    [[plain, "--auto", "--runbook", plain], 1, "it exists, and is not a runbook"],
    [[plain, "--auto", "--runbook", join(plain, "x", "runbook.md")], 1, "cannot write the runbook"],
    [[plain, "--auto", "-n", "nope"], 1, "the backup has no namespace nope"],
    [[plain, "--auto", "--etcd", files.directory], 1, "has no etcd"],
    [[files.fixture("encrypted"), "--auto", "-n", "shop"], 1, "without the encryption configuration"],
    [[files.fixture("encrypted"), "--auto", "--encryption-config", wrongKey], 1, "does not decrypt this backup"],
    [[damaged, "--auto"], 1, "not restore"],
  ];
  for (const [args, code, text] of cases)
    expect(await rehearse(...args)).toMatchObject({ code, stderr: expect.stringContaining(text) });
  expect(existsSync(labs)).toBe(false);
});
