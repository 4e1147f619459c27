/** The option --set. */
import { afterAll, expect, it } from "vitest";
import { readRehearsalSource } from "./rehearsal-source/index.ts";
import { kubeadmNodes } from "../backup/testing/clusters.ts";
import { TestProfiles } from "../backup/testing/profiles.ts";
import { CLUSTER } from "../backup/testing/writes.ts";
import { OverrideError } from "./overrides.ts";

const files = new TestProfiles();
afterAll(() => files.close());

const NAMES = ["cp-a", "cp-b", "cp-c"];
const kubeadmWith = (...overrides: string[]) =>
  files.profileOf([...CLUSTER, ...kubeadmNodes(NAMES)], NAMES, { overrides });

it("decides the facts of all members or of one, and a later one wins", async () => {
  const { members, controlPlane, conflicts } = await kubeadmWith(
    "cp-a:data-dir=/lost",
    "data-dir=/data//etcd/",
    "cp-b:data-dir=/a=b:c",
    "wal-dir=/wal",
    "cp-b:wal-dir=",
    "cacert=/pki/ca",
    "cp-b:name=second",
    "cp-b:cert=/pki/cert",
    "second:key=/pki/key",
    "cp-b:peer-urls=https://[2001:db8::2]:2380,https://192.0.2.12:2390",
    "cp-b:client-url=https://b.example:2479",
    "cp-b:host=b.example",
  );
  expect(members[0]).toMatchObject({ dataDir: "/data/etcd", walDir: "/wal", tls: { ca: "/pki/ca" } });
  expect(members[1]).toEqual({
    name: "second",
    host: "b.example",
    peerUrls: ["https://[2001:db8::2]:2380", "https://192.0.2.12:2390"],
    clientUrl: "https://b.example:2479",
    dataDir: "/a=b:c",
    walDir: "",
    tls: { ca: "/pki/ca", cert: "/pki/cert", key: "/pki/key" },
  });
  expect([controlPlane!.hosts, conflicts]).toEqual([["b.example", "cp-a", "cp-c"], []]);
});

it("splits at the last colon, because a member's name can have one", async () => {
  const { members } = await files.profileOf([], ["a:1"], { overrides: ["a:1:data-dir=/one"] });
  expect(members[0]!.dataDir).toBe("/one");
});

it("keeps the facts of a renamed member when the members are then listed by their new names", async () => {
  const overrides = ["a:data-dir=/one", "a:name=b", "members=b=http://b:2380"];
  expect((await files.profileOf([], ["a"], { overrides })).members).toMatchObject([{ name: "b", dataDir: "/one" }]);
});

it("replaces the voters and the learners", async () => {
  const namesOf = async (...overrides: string[]) => {
    const { members, learners } = await files.profileOf([], ["a", "b", { name: "c", isLearner: true }], { overrides });
    return [members, learners].map((list) => list.map(({ name, host }) => `${name}@${host}`).join());
  };
  expect(await namesOf()).toEqual(["a@192.0.2.11,b@192.0.2.12", "c@192.0.2.13"]);
  expect(await namesOf("learners=")).toEqual(["a@192.0.2.11,b@192.0.2.12", ""]);
  expect(await namesOf("learners=b=https://192.0.2.12:2380")).toEqual(["a@192.0.2.11", "b@192.0.2.12"]);
  expect(await namesOf("members=x=http://x:2380", "x:host=y")).toEqual(["x@y", "c@192.0.2.13"]);
  expect(await namesOf("members=c=https://192.0.2.13:2380")).toEqual(["c@192.0.2.13", ""]);
});

it.each([
  [
    ["unit=db.service", "owner=etcd"],
    { form: "flags", path: "/etc/systemd/system/db.service", unit: "db", user: "etcd" },
  ],
  [["flags-file=/a", "owner=root"], { form: "flags", path: "/a", unit: "etcd", user: "" }],
  [["manifest=/m", "environment-file=/a"], { form: "environment", path: "/a", unit: "etcd", user: "" }],
  [["config-file=/a", "unit=db"], { form: "yaml", path: "/a", unit: "db", user: "" }],
  [["unit=db", "manifest=/pods/db.yaml"], { form: "manifest", path: "/pods/db.yaml" }],
])("decides the service with %j, although the backup has mirror pods", async (overrides, service) => {
  const profile = await kubeadmWith(...overrides);
  expect([profile.distribution, profile.service]).toEqual([
    service.form === "manifest" ? "kubeadm" : "systemd",
    service,
  ]);
});

it("decides the version and the control plane", async () => {
  expect(await kubeadmWith("etcd-version=v3.6.9", "control-plane=units", "control-plane-hosts=x,y")).toMatchObject({
    etcdVersion: "3.6.9",
    controlPlane: { form: "units", hosts: ["x", "y"] },
    conflicts: [],
  });
});

it("reports a fact that it cannot use", async () => {
  const overrides = ["manifest=/m", "owner=etcd", "control-plane=units", "client-url=http://a:1", "cert=/c"];
  const { conflicts } = await files.profileOf([], ["a"], { overrides });
  expect(conflicts).toEqual(
    ["has no TLS", "--set owner", "control plane"].map((text) => expect.stringContaining(text)),
  );
});

it.each([
  ["data-dir", "expected [MEMBER:]KEY=VALUE"],
  ["datadir=/a", "no such key. For all members, or with MEMBER: for one: data-dir, wal-dir"],
  ["constructor=a", "no such key"],
  ["cp-x:host=a", "no such member. The members are cp-a, cp-b, cp-c."],
  ["host=a", "name the member"],
  ["cp-a:unit=etcd", "applies to the whole cluster"],
  ["data-dir=var/lib", "an absolute path"],
  ["data-dir=/a/..", "an absolute path other than /"],
  ["manifest=/a\nb", "an absolute path"],
  ["cp-a:host=-oProxyCommand=x", "a host name"],
  ["cp-a:host=127.0.0.1", "not a loopback address"],
  ["cp-a:name=a,b", "without commas"],
  ["cp-a:name=cp-b", "two members have the name or a peer URL of cp-b"],
  ["cp-a:peer-urls=https://a:2380,b", "HTTP or HTTPS URLs"],
  ["client-url=unix:///run/etcd", "one HTTP or HTTPS URL"],
  ["client-url=https://root:hush@a:2379", "must not have a user name or password"],
  ["members=", "a list such as"],
  ["members=a=http://a:2380,b=http://a:2380", "each URL once"],
  [`learners=${NAMES.map((name) => `${name}=http://${name}:2380`).join()}`, "no voting member is left"],
  ["unit=a b", "a systemd service"],
  ["owner=a;b", "a user name"],
  ["etcd-version=latest", "a version such as"],
  ["control-plane=pods", "static-pods or units"],
  ["control-plane-hosts=a,,b", "separated by commas"],
])("refuses %j", async (override, message) => {
  const error: unknown = await kubeadmWith(override).catch((thrown: unknown) => thrown);
  expect(error).toBeInstanceOf(OverrideError);
  expect((error as Error).message).toContain(message);
});

it("is kept with the other options, for the command that regenerates the runbook", async () => {
  const configPaths = files.tree({ etcd: "ETCD_DATA_DIR=/a\n" });
  const options = { configPaths, distribution: "systemd", overrides: ["owner=a", "owner=b"] } as const;
  const { profileOptions } = await readRehearsalSource(await files.open(files.snapshot([["a", "b"]])), options);
  expect(profileOptions).toEqual([
    "--config",
    configPaths[0],
    "--distribution",
    "systemd",
    "--set",
    "owner=a",
    "--set",
    "owner=b",
  ]);
});
