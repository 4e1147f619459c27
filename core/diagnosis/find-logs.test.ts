import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { expect, it, onTestFinished } from "vitest";
import { diagnose } from "./index.ts";
import { at } from "./testing/logs.ts";

function directoryOf(files: Record<string, string | Buffer>): string {
  const root = mkdtempSync(join(tmpdir(), "find-logs-"));
  onTestFinished(() => rmSync(root, { recursive: true }));
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), content);
  }
  return root;
}

it("offers the logs of etcd's clients to the rules, and lists only logs with a known message", async () => {
  const error = "etcdserver: request timed out";
  const klog = `E0305 10:00:00.000000       1 status.go:71] ${error}\n`;
  const clients = {
    "journal/kubelet.log": `Mar 05 10:00:00 cp1 kubelet[88]: ${klog}`,
    "patroni/patroni.log": `2026-03-05 10:00:00,119 ERROR: ${error}\n`,
    "pods/kube-system_kube-apiserver-cp1_1/kube-apiserver/0.log": `${at(0)} stderr F ${klog}`,
    "pods/kube-system_kube-apiserver-cp1_1/kube-apiserver/0.log.20260305.gz": gzipSync(`${at(0)} stderr F ${klog}`),
  };
  const path = directoryOf({ ...clients, "pods/shop_web_1/web/0.log": `${at(0)} stdout F GET /\n` });
  const { logs } = await diagnose([{ path, name: "." }]);
  expect(logs.map(({ file }) => file).sort()).toEqual(Object.keys(clients));
});
