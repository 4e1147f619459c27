/** Short excerpts that show no cause. They are rewritten from public reports. */
import { expect, it } from "vitest";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { reportOf, zap } from "../testing/logs.ts";

const journal = (program: string, text: string): string => `Mar  5 10:00:00 cp1 ${program}[1]: ${text}`;
const systemd = (unit: string, text: string): string => journal("systemd", `${unit}.service: ${text}`);
const exited = (unit: string, status: string): string[] => [
  systemd(unit, `Main process exited, code=exited, status=${status}`),
  systemd(unit, "Failed with result 'exit-code'."),
];
const ansible = (stderr: string): string =>
  `fatal: [cp1]: FAILED! => ${JSON.stringify({ changed: false, msg: "non-zero return code", rc: 1, stderr })}`;
const ELECTION = "a1a1a1a1a1a1a1a1 is starting a new election at term 812";
const CORRECT = /^Correct what the error names\. Examine /;
const K3S_LINE = journal("k3s", 'time="2026-03-05T10:00:00Z" level=info msg="containerd is now running"');

it.each<[string, string[], Platform | undefined, RegExp, RegExp]>([
  [
    "etcdctl's error in a task of Ansible",
    [ansible("client: etcd cluster is unavailable or misconfigured; endpoint https://192.0.2.7:2379 exceeded header")],
    undefined,
    /^A client's requests to etcd failed.*cluster is unavailable/,
    /^Examine 192\.0\.2\.7:/,
  ],
  ["an unknown program's error", [ansible("")], undefined, /^A program ended with this error/, /./],
  [
    "an error of K3s, which runs etcd",
    [journal("k3s", 'level=fatal msg="unexpected EOF"')],
    "k3s",
    /^K3s ended with this error/,
    /./,
  ],
  [
    "the status of a unit whose program is missing",
    ["etcd.service - etcd", "Active: activating (auto-restart)", "Main PID: 7 (code=exited, status=203/EXEC)"],
    undefined,
    /^etcd did not run.* EXEC\. The file in ExecStart=/,
    CORRECT,
  ],
  [
    "a unit whose user is missing",
    [journal("(etcd)", "etcd.service: Failed at step USER spawning /opt/etcd"), ...exited("etcd", "217/USER")],
    "systemd",
    /^etcd did not run.*User=.*spawning \/opt\/etcd/,
    CORRECT,
  ],
  ["another unit's step", exited("rke2-server", "200/CHDIR"), "rke2", /WorkingDirectory=/, CORRECT],
  ["a rare step", exited("kubelet", "209/STDOUT"), undefined, /STDOUT.*man systemd\.exec/, CORRECT],
  [
    "a unit that systemd has started since",
    [...exited("etcd", "203/EXEC"), ...exited("etcd", "1/FAILURE")],
    "systemd",
    /^etcd exited/,
    /^Examine cp1:/,
  ],
  [
    "a kubelet's exit without its error",
    [...exited("kubelet", "255/EXCEPTION"), journal("kubelet", "Flag --a has been deprecated")],
    undefined,
    /^The kubelet has failed/,
    /^Examine cp1:/,
  ],
  [
    "OpenShift 3",
    ["openshift v3.11.0+0a1b2c3-4", "pods/kube-system_etcd-cp1_0a1b"],
    undefined,
    /^No cause found/,
    /^This comes from OpenShift 3.*master-logs etcd etcd/s,
  ],
  ["etcd's log on OpenShift 3", ["openshift v3.11.0", zap(0, "a")], undefined, /^No cause/, /^List the members/],
  [
    "an election of K3s",
    ["/usr/bin/k3s server --cluster-init", `raft2026/03/05 10:00:00 INFO: ${ELECTION}`],
    "k3s",
    /election at term 812/,
    /^Examine .* the other members/,
  ],
  [
    "an election of k0s in a line that the pager cut",
    [journal("k0s", `time="2026-03-05 10:00:00" level=info msg=${JSON.stringify(zap(0, ELECTION))} compo>`)],
    "k0s",
    /election at term 812/,
    /^Examine .* the other members/,
  ],
  [
    "an election that found a leader",
    [zap(0, ELECTION), zap(1, "a1a1a1a1a1a1a1a1 became leader at term 813")],
    undefined,
    /^No cause found/,
    /./,
  ],
  ["a few lines of K3s", [K3S_LINE], "k3s", /^No cause found/, /^Examine /],
  [
    "a client's error on RKE2",
    [
      "rke2 version v1.30.1+rke2r1",
      zap(0, "retrying of unary invoker failed", { caller: "v3/retry_interceptor.go:1" }),
    ],
    "rke2",
    /^A client's requests/,
    /^Examine /,
  ],
  [
    "the health check of k0s",
    [journal("k0s", 'time="2026-03-05 10:00:00" level=error msg="health-check: Etcd might be down: cont>')],
    "k0s",
    /^k0s reports that etcd fails/,
    /^Examine cp1:/,
  ],
  [
    "Bitnami's chart without disaster recovery",
    ["==> Cluster not responding!!", "==> Disaster recovery is disabled, the cluster cannot be recovered!"],
    "bitnami",
    /does not show that data is lost\. Do not turn it on/,
    /other members.*logs --previous/s,
  ],
])("answers %s", async (_, lines, platform, verdict, next) => {
  const report = await reportOf(...lines);
  expect([report.causes, report.platform?.id]).toEqual([[], platform]);
  expect(report.verdict).toMatch(verdict);
  expect(`${report.next!.text}\n${report.next!.command}`).toMatch(next);
});
