import { expect, it } from "vitest";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { diagnose } from "../diagnose.ts";
import { ready, reportOf, start, zap } from "../testing/logs.ts";

const tls = (file: string): string => zap(0, "starting with client TLS", { "tls-info": `cert = ${file}, key = k` });
const directory = (path: string, fields: object = {}): string => start(0, "m1", { "data-dir": path, ...fields });
const journal = (program: string, text: string): string => `Mar  5 10:00:00 cp1 ${program}[1]: ${text}`;
const KUBEADM = tls("/etc/kubernetes/pki/etcd/server.crt");
const UNIT = journal("systemd", "etcd.service: Main process exited");
const HEADLESS = { "initial-advertise-peer-urls": ["http://kv-0.kv-headless.demo.svc.cluster.local:2380"] };
const POD = "pods/kube-system_etcd-cp1_0a1b/etcd/0.log";

it.each<[string, string[], Platform | undefined]>([
  ["kubeadm's certificates", [KUBEADM], "kubeadm"],
  ["a start after many other lines", [...Array<string>(1500).fill("x"), KUBEADM], "kubeadm"],
  ["a unit", [start(0), UNIT], "systemd"],
  ["an external etcd with kubeadm's certificates", [KUBEADM, UNIT], "systemd"],
  ["K3s's journal", [journal("k3s", ready(0))], "k3s"],
  ["RKE2's temporary etcd", [directory("/var/lib/rancher/rke2/server/db/etcd-tmp")], "rke2"],
  ["RKE1's directory", [directory("/var/lib/rancher/etcd/")], "rke1"],
  ["k0s's directory", [directory("/var/lib/k0s/etcd")], "k0s"],
  ["Talos's certificates", [tls("/system/secrets/etcd/server.crt")], "talos"],
  ["OpenShift's certificates", [tls("/etc/kubernetes/static-pod-certs/secrets/a.crt")], "openshift"],
  ["kOps's certificates", [tls("/etc/kubernetes/pki/etcd-manager-main/a.crt")], "kops"],
  ["Bitnami's chart", [directory("/bitnami/etcd/data", HEADLESS)], "bitnami"],
  ["Bitnami's image under Compose", [`kv-1  | ${directory("/bitnami/etcd/data")}`], "compose"],
  ["Bitnami's image alone", [directory("/bitnami/etcd/data")], undefined],
  ["another chart", [directory("/data", HEADLESS)], undefined],
  ["the usual data directory", [directory("/var/lib/etcd")], undefined],
  ["a user's key", [zap(0, "apply request took too long", { request: 'key:"/var/lib/k0s/a"' })], undefined],
  ["K3s beside a unit of etcd", [journal("k3s", ready(0)), UNIT], undefined],
])("detects the platform from %s", async (_, lines, platform) => {
  expect((await reportOf(...lines)).platform?.id).toBe(platform);
});

it.each<[string, Platform | undefined]>([
  [ready(0), "kubeadm"],
  [directory("/var/lib/rancher/rke2/server/db/etcd"), "rke2"],
  [directory("/var/lib/minikube/etcd"), undefined],
])("takes a static pod for kubeadm's only if nothing shows another product: %#", async (text, platform) => {
  expect((await diagnose([{ name: POD, text }])).platform?.id).toBe(platform);
});

it("prefers the user's choice", async () => {
  const report = await diagnose([{ name: "log", text: KUBEADM }], { platform: "talos" });
  expect(report.platform).toEqual({ id: "talos", from: "" });
});

it.each([
  ["etcd cluster join failed: duplicate node name found, please use a unique name for this node", "--platform rke2"],
  [`${directory("/bitnami/etcd/data")}\npanic: walpb: crc mismatch`, "--platform bitnami"],
])("asks for the platform first if the log only narrows it down: %#", async (text, flag) => {
  const firstStep = async (platform?: Platform): Promise<string> =>
    (await diagnose([{ name: "log", text }], { platform })).causes[0]!.fix[0]!.text;
  expect(await firstStep()).toContain(flag);
  expect(await firstStep("k3s")).not.toContain("--platform");
});
