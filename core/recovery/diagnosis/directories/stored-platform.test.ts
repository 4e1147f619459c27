/** The fix for a copy of a data directory has the platform and the paths of the host, and never the copy's path. */
import { copyFileSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import type { Platform } from "../../../contract/diagnosis/platforms.ts";
import { TestBackups, type Write } from "../../backup/testing/backups.ts";
import { kubeadmConfig, kubeadmNodes, node } from "../../backup/testing/clusters.ts";
import { CLUSTER, put } from "../../backup/testing/writes.ts";
import { diagnose } from "../diagnose.ts";

const backups = new TestBackups();
afterAll(() => backups.close());

/** The copy lacks its WAL, so the fix is a restore. */
async function diagnoseCopy(writes: readonly Write[], name: string | undefined, platform?: Platform) {
  const members = { a1: JSON.stringify({ name: "cp1", peerURLs: ["https://10.0.0.1:2380"] }) };
  const path = mkdtempSync(join(backups.directory, "copy-"));
  mkdirSync(join(path, "member/snap"), { recursive: true });
  const database = await backups.snapshot([...CLUSTER, ...writes], { buckets: { members }, digest: false });
  copyFileSync(database, join(path, "member/snap/db"));
  const report = await diagnose([{ path, name }], { platform });
  const commands = report.causes[0]!.fix.map(({ command }) => command).join("\n");
  return { platform: report.platform?.id, restored: /--data-dir=(\S+)\/restored/.exec(commands)?.[1] };
}

test.each<[string | undefined, Platform | undefined, string]>([
  ["cp1-copy", "kubeadm", "/var/lib/etcd"],
  ["cp1-copy", undefined, "DATA_DIR"],
  [undefined, "systemd", "DATA_DIR"],
  ["/var/lib/etcd.bak", "systemd", "DATA_DIR"],
  ["/var/lib/etcd", "systemd", "/var/lib/etcd"],
])("the directory %s on the platform %s is restored in %s", async (name, platform, restored) => {
  expect(await diagnoseCopy([], name, platform)).toEqual({ platform, restored });
});

test("kubeadm and the host's data directory are detected from etcd's mirror pod", async () => {
  const writes = kubeadmNodes(["cp1"], "/mnt/etcd");
  expect(await diagnoseCopy(writes, "cp1-copy")).toEqual({ platform: "kubeadm", restored: "/mnt/etcd" });
  expect((await diagnoseCopy(writes, "cp1-copy", "systemd")).platform).toBe("systemd");
});

test("a vendor is detected from its nodes", async () => {
  const server = node("cp1", "10.0.0.1", {}, { kubeletVersion: "v1.34.1+k3s1" });
  expect((await diagnoseCopy([server], "cp1-copy")).platform).toBe("k3s");
});

test("kubeadm with other paths than its own is no platform", async () => {
  const writes = [
    ...kubeadmNodes(["cp1"]),
    kubeadmConfig("kubernetesVersion: v1.34.3\ncertificatesDir: /var/lib/minikube/certs\n"),
    put("ConfigMap", "kube-system/kubelet-config"),
  ];
  expect((await diagnoseCopy(writes, "cp1-copy")).platform).toBeUndefined();
});
