/** Which files of --config are used, and what they say about how etcd runs. */
import { afterAll, describe, expect, it } from "vitest";
import type { Write } from "../backup/testing/backups.ts";
import { addressOf, kubeadmConfig, kubeadmNodes, mirrorPod, node } from "../backup/testing/clusters.ts";
import { TestProfiles } from "../backup/testing/profiles.ts";
import { CLUSTER } from "../backup/testing/writes.ts";

const files = new TestProfiles();
afterAll(() => files.close());

const SSL = "/etc/ssl/etcd/ssl";
const withFiles = (texts: Record<string, string>, writes: readonly Write[] = [], ...overrides: string[]) =>
  files.profileOf(writes, ["etcd1", "etcd2"], { configPaths: files.tree(texts), overrides });
const unit = (...lines: string[]): string => ["[Service]", ...lines, ""].join("\n");
const manifest = (...flags: string[]): string =>
  JSON.stringify({
    kind: "Pod",
    spec: { containers: [{ name: "etcd", command: ["etcd", "--name=etcd1", ...flags] }] },
  });
const mentioning = (...texts: string[]): unknown[] => texts.map((text) => expect.stringContaining(text));

describe("two clusters on a host, as Kubespray installs them", () => {
  const cluster = (name: string, member: string, port: number) => ({
    [`${name}.service`]: unit(`EnvironmentFile=/etc/${name}.env`, "ExecStart=/usr/local/bin/etcd"),
    [`${name}.env`]: [
      `ETCD_NAME=${member}`,
      `ETCD_DATA_DIR=/var/lib/${name}`,
      `ETCD_INITIAL_ADVERTISE_PEER_URLS=https://${addressOf(0)}:${port}`,
      `ETCD_TRUSTED_CA_FILE=${SSL}/ca.pem`,
      `ETCD_CERT_FILE=${SSL}/member-node1.pem`,
      `ETCD_KEY_FILE=${SSL}/member-node1-key.pem`,
    ].join("\n"),
  });
  const MAIN = cluster("etcd", "etcd1", 2380);

  it.each(["etcd1-events", "etcd1"])(
    "are distinguished by the members' URLs, if the other member is %s",
    async (name) => {
      const nodes = [...CLUSTER, node("node1", addressOf(0)), node("node2", addressOf(1))];
      const { service, members, conflicts } = await withFiles(
        { ...cluster("etcd-events", name, 2382), ...MAIN },
        nodes,
      );
      expect(service).toEqual({ form: "environment", path: "/etc/etcd.env", unit: "etcd", user: "" });
      expect(members.map(({ dataDir, tls }) => [dataDir, tls!.cert])).toEqual(
        [1, 2].map((n) => ["/var/lib/etcd", `${SSL}/member-node${n}.pem`]),
      );
      expect(conflicts).toEqual([
        expect.stringMatching(
          /^Not used: .*etcd-events.service with .*etcd-events.env, .*events cluster, which this runbook does not/,
        ),
      ]);
    },
  );

  it("are not confused if only the wrong one is given", async () => {
    const { service, members, conflicts } = await withFiles(cluster("etcd-events", "etcd1-events", 2382));
    expect([service, members[0]!.dataDir]).toMatchObject([{ unit: "etcd" }, "/var/lib/etcd"]);
    expect(conflicts).toEqual(mentioning("Not used"));
  });

  it("stop the rehearsal if neither unit names a member, until --set decides", async () => {
    const units = Object.fromEntries(
      ["a", "b"].map((name) => [`${name}.service`, unit(`ExecStart=/usr/bin/etcd --data-dir=/${name}`)]),
    );
    await expect(withFiles(units)).rejects.toThrow("Choose with --set unit=a or --set unit=b");
    expect(await withFiles(units, [], "unit=b")).toMatchObject({
      service: { unit: "b" },
      members: [{ dataDir: "/b" }, { dataDir: "/b" }],
      conflicts: mentioning("a.service, because --set names the unit b"),
    });
  });

  it("are both mentioned if the backup alone shows them, and the certificates are the API server's", async () => {
    const flags = [
      `--etcd-cafile=${SSL}/ca.pem`,
      `--etcd-certfile=${SSL}/node-node2.pem`,
      `--etcd-keyfile=${SSL}/node-node2-key.pem`,
      "--etcd-servers-overrides=/events#https://a:2383;https://b:2383",
    ];
    const config = `etcd: {external: {caFile: ${SSL}/ca.pem, certFile: ${SSL}/first.pem, keyFile: ${SSL}/first-key.pem}}`;
    const writes = [...CLUSTER, node("node2", addressOf(1)), kubeadmConfig(config)];
    const profile = await withFiles({}, [...writes, mirrorPod("kube-apiserver", "node2", flags)]);
    expect(profile.members[1]!.tls).toEqual({
      ca: `${SSL}/ca.pem`,
      cert: `${SSL}/node-node2.pem`,
      key: `${SSL}/node-node2-key.pem`,
    });
    expect(profile.service).toMatchObject({ form: "environment", path: "/etc/etcd.env" });
    expect(profile.assumptions).toEqual(
      expect.arrayContaining(mentioning("events cluster at https://a:2383, https://b:2383", "members' hosts may lack")),
    );
    expect((await withFiles({}, writes)).members[0]!.tls!.cert).toBe(`${SSL}/first.pem`);
  });
});

describe("a static pod", () => {
  it("of an external etcd is named as a possibility, and is used if its manifest is given", async () => {
    const writes = [...CLUSTER, kubeadmConfig("etcd: {external: {}}")];
    expect((await withFiles({}, writes)).assumptions).toEqual(expect.arrayContaining(mentioning("--set manifest=")));
    expect((await withFiles({ "etcd-server.yaml": manifest() }, writes)).service).toEqual({
      form: "manifest",
      path: "/etc/kubernetes/manifests/etcd-server.yaml",
    });
  });

  it("wins over a unit, and its mirror pod over a manifest and kubeadm-config, each of which is reported", async () => {
    const writes = [
      ...CLUSTER,
      ...kubeadmNodes(["etcd1", "etcd2"], "/mnt"),
      kubeadmConfig("etcd: {local: {dataDir: /old}}"),
    ];
    const given = { "etcd.yaml": manifest("--data-dir=/new"), "db.service": unit("ExecStart=/bin/etcd --name etcd1") };
    expect(await withFiles(given, writes)).toMatchObject({
      distribution: "kubeadm",
      members: [{ dataDir: "/mnt" }, { dataDir: "/mnt" }],
      conflicts: mentioning("--set unit=db", "etcd.yaml says /new. --set etcd1:data-dir=", "kubeadm-config says /old"),
    });
    await expect(withFiles(given)).rejects.toThrow(/--set unit=db or --set manifest=PATH/);
  });

  it("of another cluster with the same member name is not used", async () => {
    const pod = (nodeName: string, port: number): Write =>
      mirrorPod("etcd", nodeName, ["--name=etcd1", `--initial-advertise-peer-urls=https://${addressOf(0)}:${port}`]);
    const { members, conflicts } = await withFiles({}, [...CLUSTER, pod("a", 2381), pod("b", 2380)]);
    expect([members[0]!.host, conflicts]).toEqual(["b", mentioning("Not used: the mirror pod kube-system/etcd-a")]);
  });
});

it.each([
  ["host1/etc/etcd.env", "/etc/etcd.env"],
  ["host1/etc/sysconfig/etcd", "/etc/sysconfig/etcd"],
  ["etcd.env", "/etc/etcd.env"],
  ["etcd", "/etc/default/etcd"],
  ["etcd.conf", "/etc/etcd/etcd.conf"],
])("takes the environment file %s, given without its unit, for %s", async (given, path) => {
  expect((await withFiles({ [given]: "ETCD_NAME=etcd1\n" })).service).toMatchObject({ form: "environment", path });
});

it("recognizes a configuration file by its content", async () => {
  const { service } = await withFiles({ "etcd.conf": "name: etcd1\nlisten-peer-urls: http://a:2380\n" });
  expect(service).toMatchObject({ form: "yaml", path: "/etc/etcd/etcd.conf" });
});

describe("the data directory of a unit", () => {
  const START = "ExecStart=/usr/bin/etcd --config-file /etc/etcd/etcd.yml";
  it.each([
    [
      "is relative to its working directory, behind a shell",
      unit(
        "WorkingDirectory=/var/lib/etcd/",
        "Environment=DIR=default.etcd",
        String.raw`ExecStart=/bin/bash -c "GOMAXPROCS=$(nproc) /usr/bin/etcd --data-dir=\"${"$"}{DIR}\""`,
      ),
      "/var/lib/etcd/default.etcd",
    ],
    ["is etcd's default if none is set", unit("WorkingDirectory=/srv", "ExecStart=/usr/bin/etcd"), "/srv/etcd2.etcd"],
    ["is not etcd's default if its configuration file was not given", unit(START), "/var/lib/etcd"],
    [
      "is not etcd's default if its environment file was not given",
      unit("EnvironmentFile=/e", "ExecStart=/bin/etcd"),
      "/var/lib/etcd",
    ],
    [
      "is the host's side of a container's volume",
      unit(
        "ExecStart=/usr/bin/docker run --rm --name box -v /mnt/a:/data:z example.com/etcd:v3.6.4 --data-dir /data/x",
      ),
      "/mnt/a/x",
    ],
    [
      "is the source of a container's mount",
      unit("ExecStart=/bin/podman run -e ETCD_DATA_DIR=/data --mount=type=bind,source=/mnt/b,target=/data etcd"),
      "/mnt/b",
    ],
    [
      "is unknown in a named volume",
      unit("ExecStart=/bin/docker run -v v:/data etcd --data-dir /data"),
      "/var/lib/etcd",
    ],
  ])("%s", async (_, text, dataDir) => {
    const { members, service, conflicts } = await withFiles({ "db.service": text });
    expect([members[1]!.dataDir, service, conflicts]).toMatchObject([dataDir, { unit: "db" }, []]);
  });
});

it("says that flags in a variable have to be rewritten", async () => {
  const { assumptions } = await withFiles({
    "etcd.service": unit("EnvironmentFile=-/etc/default/%p", "ExecStart=/usr/bin/etcd $DAEMON_ARGS"),
    etcd: 'DAEMON_ARGS="--initial-cluster etcd1=https://192.0.2.11:2380"\n',
  });
  expect(assumptions).toEqual(expect.arrayContaining(mentioning("as flags from a variable")));
});

it("reports each file that it did not use, also in a directory", async () => {
  const [named, inside] = files.tree({ "notes.txt": "hello\n", "more/cron.service": unit("ExecStart=/bin/cron") });
  const { assumptions } = await files.profileOf([], ["a"], {
    configPaths: [named!, inside!.slice(0, -"/cron.service".length)],
  });
  expect(assumptions.filter((one) => one.startsWith("This was not used"))).toEqual(mentioning(named!, inside!));
});

describe("a layout without commands", () => {
  const STATEFUL_SET = JSON.stringify({
    kind: "StatefulSet",
    spec: { template: { spec: { containers: [{ name: "db", image: "bitnami/etcd:3.5.21" }] } } },
  });
  const at = (host: string) => [{ name: "a", peerURLs: [`http://${host}:2380`] }];

  it.each([
    ["etcd-0.etcd-headless.apps.svc.cluster.local", "a StatefulSet"],
    ["etcd-0.etcd-headless", "a StatefulSet"],
    ["example-x7k2p.example.default.svc", "an operator's pods"],
    ["etcd-0.example.com", ""],
    ["etcd1.svc.example.com", ""],
  ])("is recognized, or not, by the peer address %s", async (host, layout) => {
    expect((await files.profileOf([], at(host))).unsupportedLayout).toBe(layout);
  });

  it.each([
    [STATEFUL_SET, "a StatefulSet"],
    ["kind: EtcdCluster\n", "an operator's pods"],
    ["services:\n  db: {image: 'quay.io/coreos/etcd:v3.5.21'}\n", "a Docker Compose service"],
  ])("is recognized by the file %s, and nothing is assumed about systemd", async (text, layout) => {
    expect(await withFiles({ "given.yaml": text })).toMatchObject({
      unsupportedLayout: layout,
      assumptions: mentioning(`given.yaml: the settings of ${layout} are not read`),
    });
  });

  it("yields to a unit that starts a member, and to --set", async () => {
    const given = { "other.json": STATEFUL_SET, "etcd.service": unit("ExecStart=/bin/etcd --name etcd1") };
    expect((await withFiles(given)).unsupportedLayout).toBe("");
    expect((await files.profileOf([], at("a-0.b.c.svc"), { overrides: ["unit=etcd"] })).unsupportedLayout).toBe("");
  });
});
