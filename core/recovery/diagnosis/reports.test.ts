/** Inputs that are rewritten from public reports of outages, and their right answers. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import type { DiagnosisReport } from "../../contract/diagnosis/report.ts";
import { diagnose } from "./diagnose.ts";
import { at, examines, failure, idsOf, ready, reportOf, sample, sampleNames, start, zap } from "./testing/logs.ts";
import { diagnosisText } from "./text.ts";

/** The verdict and the steps are regular expressions. */
const EXPECTED = readFileSync(join(import.meta.dirname, "testing/samples/reports/expected.tsv"), "utf8")
  .trim()
  .split(/\r?\n/)
  .slice(1)
  .map((row) => row.split("\t") as [file: string, cause: string, platform: string, verdict: string, steps: string]);
const OF_KUBEADM = /kubeadm|journalctl -u etcd|\/etc\/kubernetes|\/var\/lib\/containerd/;

const stepsOf = ({ causes, next }: DiagnosisReport): string =>
  (causes[0]?.fix ?? [next!]).map(({ text, command }) => `${text} ${command}`).join(" ");

it("has an answer for every report", () => {
  const names = sampleNames().flatMap((name) => /^reports[\\/](.+)/.exec(name)?.[1] ?? []);
  expect(EXPECTED.map(([file]) => file)).toEqual(names.sort());
});

it.each(EXPECTED)("answers %s", async (file, cause, platform, verdict, steps) => {
  const report = await reportOf(sample(`reports/${file}`));
  expect([idsOf(report).join(), report.platform?.id ?? ""]).toEqual([cause, platform]);
  expect(report.verdict).toMatch(new RegExp(verdict));
  expect(stepsOf(report)).toMatch(new RegExp(steps));
  if (/k3s|rke2|microk8s|talos/.test(file)) expect(diagnosisText(report, true)).not.toMatch(OF_KUBEADM);
});

it.each([
  ["K3s or RKE2", "v3@v3.5.9-k3s1/client.go", /Examine a server of K3s or RKE2/],
  ["MicroK8s", "/var/snap/microk8s/current", /MicroK8s is not supported/],
])("prints no command of kubeadm for a cause on %s", async (_, sign, step) => {
  const swap = "F0305 10:00:00.000000 1 a.go:1] failed to run Kubelet: running with swap on is not supported";
  for (const line of [swap, failure(0, "walpb: crc mismatch")]) {
    const report = await reportOf(sign, line);
    expect([report.causes.length, stepsOf(report)]).toEqual([1, expect.stringMatching(step)]);
    expect(diagnosisText(report, true)).not.toMatch(OF_KUBEADM);
  }
});

const klog = (level: string, text: string): string => `${level}0305 10:00:00.000000       1 a.go:1] ${text}`;
const cri = (second: number, text: string): string => `${at(second)} stderr F ${text}`;
const apiServer = (uid: string): string => `pods/kube-system_kube-apiserver-cp1_${uid}/kube-apiserver/0.log`;
const ETCD = "pods/kube-system_etcd-cp1_0a/etcd/0.log";
const SERVES = klog("I", "Serving securely on [::]:6443");
const FLAG = "Error: unknown flag: --no-such-flag";
const grpc = (port: number, error: string): string =>
  klog(
    "W",
    `grpc: addrConn.createTransport failed to connect to {Addr: "127.0.0.1:${port}", }. Err: transport: ${error}`,
  );
const ofFiles = (files: Record<string, string | string[]>): Promise<DiagnosisReport> =>
  diagnose(Object.entries(files).map(([name, text]) => ({ name, text: [text].flat().join("\n") })));

it("puts a failing API server before the first start of etcd", async () => {
  const { verdict, causes, next } = await ofFiles({
    [ETCD]: sample("kubeadm/etcd-after-loss"),
    [apiServer("aaaa")]: cri(0, SERVES),
    [apiServer("bbbb")]: cri(300, FLAG),
  });
  expect([causes, verdict, next!.command]).toEqual([
    [],
    `The API server ended with an error that is not etcd's: ${FLAG}`,
    examines(),
  ]);
});

it("ends a component's failure when a later pod of it serves, but not the pod of another host", async () => {
  const failed = { [apiServer("bbbb")]: cri(0, FLAG) };
  expect((await ofFiles({ ...failed, [apiServer("aaaa")]: cri(60, SERVES) })).verdict).toMatch(/^No cause found/);
  const other = apiServer("aaaa").replace("cp1", "cp2");
  expect((await ofFiles({ ...failed, [other]: cri(60, SERVES) })).verdict).toContain(FLAG);
});

it("ends rejected certificates on both sides when the API server serves", async () => {
  const rejected = (second: number): string =>
    zap(second, "rejected connection on client endpoint", { error: "remote error: tls: bad certificate" });
  const broken = {
    [ETCD]: [start(0), ready(1), ...[10, 20, 30].map(rejected)],
    [apiServer("bbbb")]: cri(
      30,
      grpc(2379, "authentication handshake failed: x509: certificate signed by unknown authority"),
    ),
  };
  expect(idsOf(await ofFiles({ ...broken, [apiServer("aaaa")]: cri(5, SERVES) }))).toEqual(["certificate-rejected"]);
  expect(idsOf(await ofFiles({ ...broken, [apiServer("aaaa")]: cri(60, SERVES) }))).toEqual([]);
});

it("does not end an alarm when the API server serves", async () => {
  const lines = [cri(0, klog("E", "etcdserver: mvcc: database space exceeded")), cri(60, SERVES)];
  expect(idsOf(await ofFiles({ [apiServer("aaaa")]: lines }))).toEqual(["nospace"]);
});

it("does not blame etcd for the connections that an API server cancels", async () => {
  const lines = [cri(0, SERVES), cri(1, grpc(2379, "authentication handshake failed: context canceled"))];
  expect(await ofFiles({ [apiServer("aaaa")]: lines })).toMatchObject({
    verdict: expect.stringMatching(/^No cause found/),
    symptoms: [],
  });
});

it("names any port at which etcd refuses an API server", async () => {
  const refused = (port: number): string => grpc(port, `dial tcp 127.0.0.1:${port}: connect: connection refused`);
  const { verdict } = await ofFiles({ [apiServer("aaaa")]: [refused(2399), refused(4317)] });
  expect(verdict).toBe("etcd does not listen at 127.0.0.1:2399: connections are refused.");
});

it("quotes the last distinct errors of each program, without secrets, if it recognizes no cause", async () => {
  const errors = ["first", "second", "third 1", "third 2", "fourth token=hunter2"].map((text) => klog("E", text));
  const { symptoms } = await ofFiles({ [apiServer("aaaa")]: errors, "kubelet.log": klog("E", "fifth") });
  expect(symptoms.map(({ summary, count, evidence }) => `${summary} ${count} ${evidence[0]!.text}`)).toEqual([
    expect.stringMatching(/^The kubelet .* 1 .*fifth$/),
    expect.stringMatching(/^The API server .* 1 .*fourth token=\[hidden\]$/),
    expect.stringMatching(/^The API server .* 2 .*third 2$/),
    expect.stringMatching(/^The API server .* 1 .*second$/),
  ]);
});
