/** Tests manifest parsing, a container's file system, and restart back-off. */
import { existsSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, describe, expect, it } from "vitest";
import { rejectionOf } from "../../kubernetes/controllers/simulated/admission.ts";
import { HostTree } from "../files/host-tree.ts";
import { BackOff, formatBackOff } from "./back-off.ts";
import { manifestOf } from "../../programs/kubeadm/files/manifests.ts";
import { preparedPlan } from "./prepared-plan.ts";
import { MountedTree } from "./mounted-tree.ts";
import { readManifest } from "./static-pod.ts";

const own = { host: "m1", address: "127.0.1.1", clientPort: 2379, peerPort: 2380, apiserverPort: 6443 };
const FILE = "/etc/kubernetes/manifests/etcd.yaml";
const plan = preparedPlan({
  own,
  cluster: [own],
  state: "new",
  etcd: "3.6",
  tls: true,
  flags: "3.6",
  kubernetes: "v1.36.7",
  learners: 0,
});
const etcd = manifestOf("etcd", plan);
const read = (text: string) => readManifest(text, FILE, "m1");

describe("a manifest", () => {
  it("has the UID that it has in stored labs, which therefore keep their mirror pods", () => {
    const text =
      "{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: kube-system, labels: {tier: web}}, spec: {containers: [{name: web, image: nginx}]}}";
    expect(readManifest(text, "/etc/kubernetes/manifests/web.yaml", "m1").uid).toBe("817c04d649fea76a9ec898773448340c");
  });
  it("of kubeadm is a pod that is named after its node, with its probes and mounts", () => {
    const pod = read(etcd);
    expect(pod).toMatchObject({
      name: "etcd-m1",
      namespace: "kube-system",
      graceS: 30,
      hostNetwork: true,
      restartPolicy: "Always",
    });
    expect(pod.containers[0]!.command).toContain("--listen-client-urls=https://127.0.0.1:2379,https://127.0.1.1:2379");
    expect(
      pod.containers[0]!.probes.map(({ kind, port, path, failureThreshold }) => [kind, port, path, failureThreshold]),
    ).toEqual([
      ["liveness", 2381, "/livez", 8],
      ["readiness", 2381, "/readyz", 3],
      ["startup", 2381, "/readyz", 24],
    ]);
    expect(read(manifestOf("kube-apiserver", plan)).containers[0]!.probes[0]).toMatchObject({
      scheme: "HTTPS",
      host: "127.0.1.1",
      port: 6443,
    });
  });
  it("is parsed once for each file and node", () => {
    expect(read(etcd)).toBe(read(etcd));
    expect(readManifest(etcd, FILE, "m2").name).toBe("etcd-m2");
    expect(readManifest(etcd, "/other.yaml", "m1").file).toBe("/other.yaml");
  });
  it("that is edited is a different pod; unknown fields are ignored", () => {
    expect(read(etcd.replace("path: /var/lib/etcd\n", "path: /var/lib/etcd-from-backup\n")).uid).not.toBe(
      read(etcd).uid,
    );
    expect(() => read(etcd.replace("  hostNetwork: true\n", "  hostNetwork: true\n  colour: green\n"))).not.toThrow();
  });
  it.each([
    ["bad YAML", etcd.replace("spec:\n", "spec:\n\tx: 1\n"), /couldn't parse as pod\(yaml: line \d+: /],
    [
      "an undefined alias",
      etcd.replace("tier: control-plane", "tier: *plane"),
      /couldn't parse as pod\(yaml: unknown anchor 'plane' referenced\)/,
    ],
    ["no kind", etcd.replace("kind: Pod\n", ""), /Object 'Kind' is missing in/],
    ["another kind", etcd.replace("kind: Pod", "kind: Podd"), /no kind "Podd" is registered for version "v1"/],
    [
      "a path as its namespace",
      etcd.replace("namespace: kube-system", "namespace: ../../x"),
      /^invalid pod: \[metadata.namespace: Invalid value: "..\/..\/x": a lowercase RFC 1123 label/,
    ],
    ["no name", etcd.replace("  name: etcd\n  namespace", "  namespace"), /^invalid pod: name is needed for the pod$/],
    ["no image", etcd.replace(/ {4}image: .*\n/, ""), /spec.containers\[0\].image: Required value/],
    [
      "a mount of an unknown volume",
      etcd.replace("    name: etcd-data\nstatus", "    name: etcd-dat\nstatus"),
      /volumeMounts\[0\].name: Not found: "etcd-data"/,
    ],
  ])("with %s is rejected with the kubelet's error message", (_, text, words) => {
    expect(() => read(text)).toThrow(words);
  });
});

describe("the admission of a static pod", () => {
  const node = { pods: "110", cpu: "2", memory: "4Gi" };
  const rejection = (text: string, ...others: string[]) =>
    rejectionOf(
      read(text).object,
      others.map((other) => read(other).object),
      node,
    );
  const copy = etcd.replace("  name: etcd\n  namespace", "  name: etcd-events\n  namespace");
  const withPort = (port: string): string =>
    `{apiVersion: v1, kind: Pod, metadata: {name: web}, spec: {containers: [{name: web, image: nginx, ports: [{containerPort: 80, ${port}}]}]}}`;

  it("rejects a copy of etcd's manifest until it has another containerPort", () => {
    expect(rejection(copy, etcd)).toEqual({
      reason: "NodePorts",
      message: "Predicate NodePorts failed: node(s) didn't have free ports for the requested pod ports",
    });
    expect(rejection(copy.replaceAll("2381", "12381"), etcd)).toBeUndefined();
  });
  it("admits kubeadm's four pods together", () => {
    const all = (["etcd", "kube-apiserver", "kube-controller-manager", "kube-scheduler"] as const).map((name) =>
      manifestOf(name, plan),
    );
    for (const one of all) expect(rejection(one, ...all.filter((other) => other !== one))).toBeUndefined();
  });
  it.each([
    ["name: http", "name: http", undefined],
    ["hostPort: 80", "hostPort: 80, protocol: UDP", undefined],
    ["hostPort: 80, hostIP: 127.0.0.1", "hostPort: 80, hostIP: 127.0.1.1", undefined],
    ["hostPort: 80, hostIP: 127.0.0.1", "hostPort: 80", "NodePorts"],
  ])("with {%s} beside {%s} gives the reason %s", (port, taken, reason) => {
    expect(rejection(withPort(port), withPort(taken))?.reason).toBe(reason);
  });
});

describe("a container's files", () => {
  const root = mkdtempSync(join(tmpdir(), "quorum-lab-mounts-"));
  afterAll(() => rmSync(root, { recursive: true, force: true }));
  it("are its own layer plus the mounted host volumes, and links cannot escape them", () => {
    const host = new HostTree(root);
    for (const name of ["/var/lib/etcd-from-backup/member", "/layer", "/etc"])
      mkdirSync(host.real(name), { recursive: true });
    writeFileSync(host.real("/etc/secret"), "");
    const tree = new MountedTree(
      host.real("/layer"),
      [{ path: "/var/lib/etcd", real: host.real("/var/lib/etcd-from-backup") }],
      host,
    );
    expect(tree.real("/var/lib/etcd/member")).toBe(host.real("/var/lib/etcd-from-backup/member"));
    expect(tree.shown(host.real("/var/lib/etcd-from-backup/member"))).toBe("/var/lib/etcd/member");
    expect(tree.real("/var/lib/etcd-new")).toBe(host.real("/layer/var/lib/etcd-new"));
    expect(existsSync(tree.real("/etc/secret"))).toBe(false);
    symlinkSync("/etc/secret", join(host.real("/var/lib/etcd-from-backup"), "link"));
    expect(tree.real("/var/lib/etcd/link")).toBe(host.real("/layer/etc/secret"));
    expect(tree.real("../../..", "/var/lib/etcd")).toBe(host.real("/layer"));
  });
});

describe("back-off", () => {
  it("starts at zero, then 10 s, doubles up to 5 min, and eventually resets", () => {
    const backOff = new BackOff();
    expect(backOff.left("a", 0, 0)).toBe(0);
    backOff.next("a", 0);
    expect(backOff.left("a", 1000, 2000)).toBe(9000);
    for (let at = 1; at < 9; at++) backOff.next("a", at);
    expect(formatBackOff(backOff.get("a"))).toBe("5m0s");
    expect(backOff.left("a", 700_000, 700_000)).toBe(0);
  });
});
