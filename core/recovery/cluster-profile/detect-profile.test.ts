/** What is detected about a cluster, from its backup and its configuration files. */
import { afterAll, describe, expect, it } from "vitest";
import { addressOf, kubeadmConfig, kubeadmNodes, mirrorPod, node } from "../backup/testing/clusters.ts";
import { TestProfiles } from "../backup/testing/profiles.ts";
import { CLUSTER } from "../backup/testing/writes.ts";
import { detectProfile } from "./detect-profile.ts";

const files = new TestProfiles();
const { profileOf } = files;
afterAll(() => files.close());

describe("a kubeadm cluster", () => {
  it("is described by its mirror pods, with paths as they are on the host, and nothing is assumed", async () => {
    const names = ["cp-a", "cp-b", "cp-c"];
    const profile = await profileOf([...CLUSTER, ...kubeadmNodes(names, "/mnt/etcd/")], names);
    expect(profile).toMatchObject({
      distribution: "kubeadm",
      etcdVersion: "3.6.4",
      service: { form: "manifest", path: "/etc/kubernetes/manifests/etcd.yaml" },
      flags: { "snapshot-count": "5000" },
      controlPlane: { form: "static-pods", hosts: names, prefix: "/registry" },
      assumptions: [],
    });
    const pki = "/etc/kubernetes/pki/etcd";
    expect(profile.members[1]).toEqual({
      name: "cp-b",
      host: "cp-b",
      peerUrls: ["https://192.0.2.12:2380"],
      clientUrl: "https://192.0.2.12:2379",
      dataDir: "/mnt/etcd",
      walDir: "",
      tls: { ca: `${pki}/ca.crt`, cert: `${pki}/healthcheck-client.crt`, key: `${pki}/healthcheck-client.key` },
    });
  });

  it.each([
    ["a map", "{quota-backend-bytes: 8589934592}"],
    ["a list", '[{name: quota-backend-bytes, value: "8589934592"}]'],
  ])("is described by kubeadm-config without mirror pods, with extraArgs as %s", async (_, args) => {
    const config = kubeadmConfig(`etcd: {local: {dataDir: /data/etcd, imageTag: 3.6.5-0, extraArgs: ${args}}}`);
    const profile = await profileOf([...CLUSTER, config, node("cp-a", addressOf(0))], ["first"]);
    expect(profile).toMatchObject({
      distribution: "kubeadm",
      etcdVersion: "3.6.5",
      flags: { "quota-backend-bytes": "8589934592" },
      members: [{ name: "first", host: "cp-a", dataDir: "/data/etcd" }],
    });
    expect(profile.assumptions).toContain("etcd is the static pod /etc/kubernetes/manifests/etcd.yaml.");
  });

  it("has its API servers on other hosts than an external etcd", async () => {
    const writes = [...CLUSTER, kubeadmConfig("etcd: {external: {}}"), mirrorPod("kube-apiserver", "cp-a", [])];
    expect(await profileOf(writes, ["etcd1"])).toMatchObject({
      distribution: "systemd",
      members: [{ host: addressOf(0) }],
      controlPlane: { form: "static-pods", hosts: ["cp-a"] },
    });
  });

  it("of etcd 3.5 leaves out a listed member without a mirror pod", async () => {
    const old = { cluster: { clusterVersion: "3.5.0" }, meta: {} };
    const profile = await profileOf([...CLUSTER, ...kubeadmNodes(["cp-a"])], ["cp-a", "gone"], {}, old);
    expect([profile.etcdVersion, profile.members.map(({ name }) => name)]).toEqual(["3.5", ["cp-a"]]);
    expect(profile.conflicts).toEqual([
      expect.stringMatching(/gone at .*no mirror pod. It is left out/),
      expect.stringContaining("images have the version 3.6.4, and the backup is of etcd 3.5"),
    ]);
  });
});

describe("etcd under systemd", () => {
  const unit = (lines: string): string => files.file(`[Service]\n${lines}\n`, "etcd.service");

  it("with an environment file, as Kubespray writes it, names the other members' files by analogy", async () => {
    const ssl = "/etc/ssl/etcd/ssl";
    const environment = files.file(
      `\ufeffETCD_NAME=etcd1\r\nETCD_DATA_DIR=/srv/etcd\r\nETCD_TRUSTED_CA_FILE=${ssl}/ca.pem\r\nETCD_CERT_FILE=${ssl}/member-etcd1.pem\r\nETCD_KEY_FILE=${ssl}/member-etcd1-key.pem\r\nETCD_ELECTION_TIMEOUT=5000\r\nETCD_INITIAL_CLUSTER_TOKEN=hush\r\n`,
      "etcd.env",
    );
    const configPaths = [unit("User=etcd\nEnvironmentFile=-/etc/etcd.env\nExecStart=/usr/local/bin/etcd"), environment];
    const profile = await profileOf([], ["etcd1", "etcd2"], { configPaths });
    expect(profile).toMatchObject({
      distribution: "systemd",
      service: { form: "environment", path: "/etc/etcd.env", unit: "etcd", user: "etcd" },
      controlPlane: null,
    });
    expect(profile.flags).toEqual({ "election-timeout": "5000" });
    expect(profile.members[1]).toMatchObject({ dataDir: "/srv/etcd", tls: { cert: `${ssl}/member-etcd2.pem` } });
    expect(JSON.stringify(profile)).not.toContain("hush");
  });

  it("with flags or a configuration file, names the file to edit", async () => {
    const withFlags = unit("ExecStart=/usr/bin/etcd --name a --wal-dir /fast/wal --initial-cluster a=http://a:2380");
    expect(await profileOf([], ["a"], { configPaths: [withFlags] })).toMatchObject({
      service: { form: "flags", path: "/etc/systemd/system/etcd.service" },
      members: [{ walDir: "/fast/wal" }],
    });
    const yaml = files.file("name: a\ndata-dir: /data/a\ninitial-cluster: a=http://a:2380\n", "etcd.yml");
    const configPaths = [unit("ExecStart=/usr/bin/etcd --config-file=/opt/etcd/etcd.yml"), yaml];
    expect(await profileOf([], ["a"], { configPaths })).toMatchObject({
      service: { form: "yaml", path: "/opt/etcd/etcd.yml" },
      members: [{ dataDir: "/data/a" }],
    });
  });

  it("with only Environment= lines, expands specifiers and asks for an environment file", async () => {
    const configPaths = [unit("Environment=ETCD_NAME=%H ETCD_DATA_DIR=/var/lib/%p/%H.etcd\nExecStart=/usr/bin/etcd")];
    const { members, service, assumptions } = await profileOf([], ["a", "b"], { configPaths });
    expect(members.map(({ dataDir }) => dataDir)).toEqual(["/var/lib/etcd/a.etcd", "/var/lib/etcd/b.etcd"]);
    expect(service).toMatchObject({ form: "environment", path: "/etc/default/etcd" });
    expect(assumptions).toContainEqual(expect.stringContaining("add EnvironmentFile=/etc/default/etcd"));
  });

  it("says when the configuration contradicts the backup", async () => {
    const text = "ETCD_NAME=etcd1\nETCD_DATA_DIR=/srv/etcd1/data\nETCD_ADVERTISE_CLIENT_URLS=https://192.0.2.99:2379\n";
    const { members, conflicts } = await profileOf([], ["etcd1", "etcd2"], { configPaths: [files.file(text)] });
    expect(members[1]!.dataDir).toBe("/srv/etcd2/data");
    expect(conflicts).toEqual([expect.stringContaining("says https://192.0.2.99:2379. --set etcd1:client-url=")]);
  });

  it("without any file, lists what it assumes", async () => {
    const { assumptions } = await detectProfile(await files.open(files.fixture("plain")));
    expect(assumptions).toEqual(
      expect.arrayContaining(["The data directory is /var/lib/etcd.", expect.stringContaining("etcd.service")]),
    );
  });
});

it.each([
  ["k3s", {}, { kubeletVersion: "v1.32.1+k3s1" }, ["data-dir", "no control-plane node"]],
  ["rke2", {}, { kubeletVersion: "v1.32.1+rke2r1" }, ["data-dir", "no control-plane node"]],
  ["k0s", {}, { kubeletVersion: "v1.32.1+k0s" }, ["/var/lib/k0s", "peerAddress"]],
  ["talos", {}, { osImage: "Talos (v1.11.0)" }, []],
  ["kops", { "kops.k8s.io/instancegroup": "control-plane" }, {}, ["no control-plane node"]],
])("detects %s from its nodes, unless another distribution is named", async (vendor, labels, info, assumed) => {
  const writes = [...CLUSTER, node("server-1", addressOf(0), labels, info)];
  expect(await profileOf(writes, ["server-1-5c1e"])).toMatchObject({
    distribution: vendor,
    members: [{ host: "server-1" }],
    assumptions: assumed.map((text): unknown => expect.stringContaining(text)),
  });
  expect((await profileOf(writes, ["a"], { distribution: "rke1" })).distribution).toBe("rke1");
});

it("drops what could not be used safely in a command, and says so", async () => {
  const profile = await profileOf(
    [...CLUSTER, mirrorPod("etcd", "-oProxyCommand=x", ["--name=ok", "--data-dir=/a/../", "--snapshot-count=1;x"])],
    [
      { name: "ok", peerURLs: ["https://user:hush@[2001:db8::1]:2380/path"] },
      "a,b=\n",
      { name: "socket", peerURLs: ["unix:///run/etcd"] },
      { name: "new", isLearner: true },
      "",
    ],
  );
  expect(profile.members.map(({ name, host, peerUrls, dataDir }) => [name, host, peerUrls, dataDir])).toEqual([
    ["member-a1", addressOf(1), [`https://${addressOf(1)}:2380`], "/var/lib/etcd"],
    ["ok", "2001:db8::1", ["https://[2001:db8::1]:2380"], "/var/lib/etcd"],
  ]);
  expect(profile.flags).toEqual({});
  expect(profile.assumptions.filter((one) => one.includes("is left out"))).toHaveLength(2);
  expect(profile.learners.map(({ name }) => name)).toEqual(["new"]);
  expect(JSON.stringify(profile)).not.toMatch(/hush|\\n/);
});
