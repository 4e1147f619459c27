/** What the lab of a rehearsal takes from the user's cluster, and what it reports as different. Nothing is started. */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { checkArgs } from "../../core/contract/check.ts";
import type { ClusterProfile } from "../../core/contract/rehearsal/state.ts";
import { type LabPlan, type LabPlanInput, planLab } from "../../core/rehearsal/lab/index.ts";
import { HostPaths } from "../../core/rehearsal/lab/paths.ts";
import { tuningFor } from "../../core/rehearsal/lab/tuning-flags.ts";
import { cluster, member, openLab, SLOW } from "./lab-harness.ts";

const files = new TestBackups();
afterAll(() => files.close());
let labs = 0;

const plan = (changes: Partial<ClusterProfile>, input: Partial<LabPlanInput> = {}): LabPlan =>
  planLab({ profile: cluster(changes), databaseBytes: 0, realEtcd: undefined, encryptionConfig: undefined, ...input });
const real = (version: string): Partial<LabPlanInput> => ({ realEtcd: { directory: "/opt/etcd", hosts: [], version } });

/** @returns the lab's profile, and the texts of its first host's files by path */
async function configured(
  planned: LabPlan,
  configure = true,
): Promise<{ profile: ClusterProfile | undefined; texts: Map<string, string> }> {
  const lab = await openLab(join(files.directory, `lab-${++labs}`), { shape: planned.shape });
  try {
    const profile = configure ? planned.configure(lab) : undefined;
    const tree = lab.hosts[0]!.files;
    const paths = readdirSync(tree.root, { recursive: true, encoding: "utf8" }).map((path) => join(tree.root, path));
    const regular = paths.filter((path) => statSync(path, { throwIfNoEntry: false })?.isFile());
    return { profile, texts: new Map(regular.map((path) => [tree.shown(path), readFileSync(path, "utf8")])) };
  } finally {
    await lab.close("discard");
  }
}

it("chooses the cluster's etcd version where it can, and refuses an older one", () => {
  const versions = ["3.4", "3.5.16", "3.6", "3.7.1"].map((etcdVersion) => plan({ etcdVersion }).shape.etcd);
  expect(versions).toEqual(["3.6", "3.6", "3.6", "3.7"]);
  expect(plan({ etcdVersion: "3.5.16" }).differences[0]).toMatch(/emulates 3\.6\.\d+; the cluster runs etcd 3\.5\.16/);
  expect(plan({ etcdVersion: "3.5", controlPlane: null }, real("3.5.21")).differences).toEqual([]);
  expect(() => plan({ etcdVersion: "3.8" })).toThrow("a lab runs etcd 3.6 or 3.7");
  expect(() => plan({ etcdVersion: "3.6.4" }, real("3.5.21"))).toThrow("choose 3.6 or later");
});

it("translates tuning flags, and leaves out those that are unknown, invalid or would change the data", () => {
  const flags = {
    "experimental-initial-corrupt-check": "true",
    "feature-gates": "CompactHashCheck=true,Unknown=true",
    "watch-progress-notify-interval": "5s",
    "max-learners": "2",
    "snapshot-count": "many",
    "election-timeout": "100",
    "auto-compaction-retention": "8",
    "discovery-srv": "example.com",
    constructor: "1",
  };
  expect(tuningFor(flags, "3.7.4", 0).flags).toEqual({
    "feature-gates": "InitialCorruptCheck=true,CompactHashCheck=true",
    "watch-progress-notify-interval": "5s",
    "max-learners": "2",
  });
  const old = tuningFor(flags, "3.5.21", 0);
  expect(old.flags).toEqual({
    "experimental-initial-corrupt-check": "true",
    "experimental-compact-hash-check-enabled": "true",
    "experimental-watch-progress-notify-interval": "5s",
  });
  expect(old.differences.slice(1)).toEqual([
    "The lab runs without automatic compaction, which would delete history from the data.",
    "The lab runs without --feature-gates=Unknown, --max-learners, --snapshot-count, --discovery-srv, --constructor, --election-timeout.",
  ]);
});

it("raises the quota only if the database nearly fills it", () => {
  const GIB = 1024 ** 3;
  expect(tuningFor({}, "3.6.14", GIB)).toEqual({ flags: {}, differences: [] });
  expect(tuningFor({ "quota-backend-bytes": `${8 * GIB}` }, "3.6.14", 3 * GIB).differences).toEqual([]);
  expect(tuningFor({}, "3.6.14", 2 * GIB).flags).toEqual({ "quota-backend-bytes": `${4 * GIB}` });
});

it("does not repeat an encryption configuration that it cannot use", () => {
  const { differences } = plan({}, { encryptionConfig: "keys: [secret: c2VjcmV0" });
  expect(differences.at(-1)).toContain("cannot read encrypted objects");
  expect(differences.join()).not.toContain("c2VjcmV0");
});

it(
  "takes the nearest lab for a vendor's cluster with unusable names, and writes none of its addresses",
  SLOW,
  async () => {
    const planned = plan({
      distribution: "k3s",
      members: [
        member("m2", { dataDir: "/etc", walDir: "/proc/wal", tls: { ca: "/etc/passwd", cert: "/a", key: "/A/key" } }),
        member("m2", { dataDir: `/${"x".repeat(300)}`, tls: null }),
      ],
      service: { form: "environment", path: "/etc/hosts", unit: "kubelet", user: "a:b" },
      controlPlane: { form: "units", hosts: ["192.0.2.9"], prefix: "/registry" },
    });
    const { profile, texts } = await configured(planned);
    const tls = { ca: "/etc/etcd/pki/ca.crt", cert: "/etc/etcd/pki/client.crt", key: "/etc/etcd/pki/client.key" };
    expect(profile).toMatchObject({
      distribution: "systemd",
      service: { form: "environment", path: "/etc/default/etcd", unit: "etcd", user: "etcd" },
      members: [
        { name: "m2", host: "m1", dataDir: "/var/lib/etcd", walDir: "/var/lib/etcd-wal", tls },
        { name: "m2-lab", host: "m2", dataDir: "/var/lib/etcd", walDir: "", tls },
      ],
      controlPlane: { form: "units", hosts: ["m1", "m2"] },
    });
    for (const part of [
      "none of the tools of K3s",
      "on the hosts of the etcd members",
      "mutual TLS",
      'unit name "kubelet"',
      'data directory "/etc"',
      'member name "m2"',
    ])
      expect(planned.differences.join("\n")).toContain(part);
    expect(JSON.stringify([profile, ...texts])).not.toContain("192.0.2.");
    expect(texts.get("/etc/passwd")).toMatch(/^root:/);
  },
);

it.for(["kubeadm", "systemd"] as const)(
  "lets no path of the user replace a file of a %s host",
  SLOW,
  async (flavour) => {
    const { texts } = await configured({ ...plan({}), shape: { ...plan({}).shape, flavour } }, false);
    // Configuring a host removes the default configuration file.
    const free = [...texts.keys()].filter(
      (path) => path !== "/etc/etcd/etcd.conf.yml" && new HostPaths(flavour).claim(path),
    );
    expect(texts.size).toBeGreaterThan(30);
    expect(free).toEqual([]);
  },
);

it("cannot be requested by the UI", () => {
  const { shape } = plan({});
  expect(shape.rehearsal).toBe(true);
  expect(checkArgs("labs.create", { name: "a", shape }).shape).not.toHaveProperty("rehearsal");
});

it("keeps the cluster's identity, and leaves out its learners", async () => {
  const identity = { uid: "7d1c", memberIds: ["a0", "a1"] };
  const planned = plan({ identity, learners: [member("cp-2")] });
  expect(planned.differences).toContain("The lab leaves out the cluster's 1 learner.");
  expect((await configured(planned)).profile).toMatchObject({ identity, learners: [], members: [{ name: "cp-1" }] });
});
