/** The rehearsal of lost hosts, as built. `test/real-hosts/runbook-lost-hosts.test.ts` has the workers and the tokens. */
import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, it, onTestFinished } from "vitest";
import { FIXTURES, TestBackups } from "../../core/recovery/backup/testing/backups.ts";
import { kubeadmNodes } from "../../core/recovery/backup/testing/clusters.ts";
import type { RehearsalReport } from "../../core/contract/rehearsal/state.ts";
import { quorumLab } from "../shell/quorum-lab.ts";
import { KUBEADM_CONFIGS, MockWebhook, userSnapshot } from "./user-cluster.ts";

const LONG = { timeout: 900_000 };
const files = new TestBackups();
afterAll(() => files.close());

it("rebuilds three control planes on empty hosts, and keeps every other object of the backup", LONG, async () => {
  const webhook = new MockWebhook();
  onTestFinished(() => webhook.close());
  const names = ["cp1", "cp2", "cp3"];
  const writes = [...kubeadmNodes(names), ...KUBEADM_CONFIGS, await webhook.listen()];
  const snapshot = await userSnapshot(files, names, writes, { fixture: "encrypted" });
  const home = join(files.directory, "home");
  mkdirSync(home);
  const runbook = join(home, "runbook.md");
  const keys = join(FIXTURES, "encryption.yaml");
  const options = ["--auto", "--scenario", "lost-hosts", "--json", "--keep", "--runbook", runbook];
  const env = { ...process.env, XDG_DATA_HOME: home };

  const { code, stdout, stderr } = await quorumLab(
    ["backup", "rehearse", snapshot, ...options, "--encryption-config", keys],
    { env, limitMs: LONG.timeout },
  );

  expect([code, stderr], stdout).toEqual([0, ""]);
  const { scenarios, keptLabs, labDifferences } = JSON.parse(stdout) as RehearsalReport;
  expect(scenarios[0]!.points).toBe(100);
  expect(scenarios[0]!.checks.find(({ id }) => id === "old-nodes")!.reason).toBe("cp1, cp2 and cp3: deleted");
  expect(labDifferences.at(-1)).toContain("It had no workers");
  expect(webhook.connections).toBe(0);
  const host = join(home, "quorum-lab", "labs", keptLabs[0]!, "hosts", "m2");
  expect(readFileSync(join(host, "var/lib/kubelet/config.yaml"), "utf8")).toContain("maxPods: 77");
  expect(readFileSync(join(host, "etc/kubernetes/manifests/kube-apiserver.yaml"), "utf8")).not.toContain("example.com");
  const text = readFileSync(runbook, "utf8");
  expect(text).toMatch(/### \d+\. Check the workers\n\n.*_Not run in the lab._/);
  expect(text).toContain("The workers connect to `api.example.com:6443`");
  for (const part of ["control-plane.lab", "lab-kubeadm", "127.0."]) expect(text).not.toContain(part);
});
