/** What is detected for a vendor's procedure. */
import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { afterAll, describe, expect, it } from "vitest";
import type { ClusterProfile } from "../../contract/rehearsal/state.ts";
import { TestBackups, type Write } from "../backup/testing/backups.ts";
import { addressOf, membersBucket, mirrorPod, node } from "../backup/testing/clusters.ts";
import { tar } from "../backup/testing/containers.ts";
import { CLUSTER, put } from "../backup/testing/writes.ts";
import { detectProfile, type ProfileOptions } from "./detect-profile.ts";

const files = new TestBackups();
afterAll(() => files.close());

const CONTROL_PLANE = { "node-role.kubernetes.io/control-plane": "true" };
const snapshot = (writes: readonly Write[]): Promise<string> =>
  files.snapshot([...CLUSTER, ...writes], { buckets: { members: membersBucket(["etcd1-0a1b"]) } });
const profileOf = async (writes: readonly Write[], options: ProfileOptions = {}): Promise<ClusterProfile> =>
  detectProfile(await files.open(snapshot(writes)), options);

describe("K3s and RKE2", () => {
  const info = { kubeletVersion: "v1.33.4+rke2r1" };
  const nodes = [node("etcd1", addressOf(0), {}, info), node("cp4", addressOf(3), CONTROL_PLANE, info)];
  const mirror = mirrorPod("etcd", "etcd1", ["--config-file=/data/rke2/server/db/etcd/config"]);

  it("have their data-dir in the mirror pods, servers without etcd, and Rancher", async () => {
    const { vendor, assumptions } = await profileOf([...nodes, mirror, put("Namespace", "cattle-system")]);
    expect(vendor).toEqual({
      dataDir: "/data/rke2",
      hasRancher: true,
      controlPlaneNodes: [{ name: "cp4", address: addressOf(3) }],
    });
    expect(assumptions.join()).not.toContain("data-dir");
  });

  it("list the default data-dir as an assumption", async () => {
    const { vendor, assumptions } = await profileOf(nodes);
    expect(vendor).toMatchObject({ dataDir: "/var/lib/rancher/rke2", hasRancher: false });
    expect(assumptions.join()).toContain("data-dir is /var/lib/rancher/rke2");
  });

  it.each(['"--data-dir","/data/k3s/"', '"--data-dir=/data/k3s"'])(
    "take the data-dir from a node's options: %s",
    async (option) => {
      const metadata = { name: "s1", annotations: { "k3s.io/node-args": `["server",${option},"--token","****"]` } };
      const server: Write = ["/registry/minions/s1", JSON.stringify({ apiVersion: "v1", kind: "Node", metadata })];
      expect((await profileOf([server], { distribution: "k3s" })).vendor?.dataDir).toBe("/data/k3s");
    },
  );

  it.each([
    "data-dir: /srv/r\ntoken: made-up\n",
    "data-dir: /srv/r\n",
    '{"data-dir": "/srv/r", "server": "https://a:9345"}',
  ])("use the configuration %j, and report that the backup differs", async (text) => {
    const profile = await profileOf([...nodes, mirror], { configPaths: [files.file(text, "config.yaml")] });
    expect(profile.vendor?.dataDir).toBe("/srv/r");
    expect(profile.conflicts.join()).toMatch(/is \/srv\/r.*says \/data\/rke2/);
    expect(JSON.stringify(profile)).not.toMatch(/not used|made-up/i);
  });
});

it("reads OpenShift's release, or lists what it assumes", async () => {
  const version: Write = [
    "/registry/config.openshift.io/clusterversions/version",
    JSON.stringify({
      apiVersion: "config.openshift.io/v1",
      kind: "ClusterVersion",
      metadata: { name: "version" },
      status: { desired: { version: "4.16.20" } },
    }),
  ];
  expect((await profileOf([version], { distribution: "openshift" })).vendor).toEqual({ release: "4.16.20" });
  expect((await profileOf([], { distribution: "openshift" })).assumptions.join()).toContain("4.18 or later");
});

it.each([
  ["spec: {storage: {etcd: {peerAddress: 192.0.2.12}}}", { peerAddress: "192.0.2.12" }, false],
  ["spec: {}", {}, false],
  ["spec: {storage: {etcd: {peerAddress: -oX}}}", {}, true],
  ["spec: [", {}, true],
])("reads the k0s.yaml %j from the archive", async (text, expected, isAssumed) => {
  const archive = await tar({ "k0s.yaml": text, "etcd-snapshot.db": readFileSync(await snapshot([])) });
  const { vendor, assumptions } = await detectProfile(await files.open(files.file(gzipSync(archive))));
  expect(vendor).toEqual(expected);
  expect(assumptions.join().includes("peerAddress")).toBe(isAssumed);
});

it("lists the control-plane nodes of kOps, or says that there are none", async () => {
  const { vendor } = await profileOf([
    node("i-0abc", "192.0.2.99", { ...CONTROL_PLANE, "kops.k8s.io/instancegroup": "a" }),
  ]);
  expect(vendor).toEqual({ controlPlaneNodes: [{ name: "i-0abc", address: "192.0.2.99" }] });
  expect((await profileOf([], { distribution: "kops" })).assumptions.join()).toContain("no control-plane node");
});
