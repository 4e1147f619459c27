/** An API server in one zone, with its etcd in a second zone and a webhook in a third. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { PLAIN_SHAPE } from "../../core/contract/labs/state.ts";
import { createLab, type Lab, spawnNodeMember } from "../../core/lab/index.ts";
import { labPrograms } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import { outputOf } from "../captured-output.ts";
import { isBuilt } from "./empty-hosts.ts";

const WAIT = { timeout: 90_000, interval: 300 };

/** Nothing listens there, so the error shows whether the host was reached. */
const WEBHOOK = `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: policy}
webhooks:
- name: policy.example.com
  clientConfig: {url: "https://m3:8443/"}
  rules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [secrets]}]
  sideEffects: None
  admissionReviewVersions: [v1]`;

describe.skipIf(!isBuilt)("an API server in a zone (npm run build)", { timeout: 300_000 }, () => {
  let directory: string;
  let lab: Lab;

  async function typed(script: string, host = "m2"): Promise<string> {
    const terminal = new CapturingTerminal();
    await runScript(script, { world: lab.world, host: lab.machine(host), terminal }, new AbortController().signal);
    return outputOf(terminal);
  }
  const write = (): Promise<string> =>
    typed("kubectl --request-timeout=2s annotate --overwrite namespace default at=$RANDOM");

  beforeAll(async () => {
    directory = mkdtempSync(join(tmpdir(), "quorum-lab-zones-"));
    lab = await createLab({
      directory,
      name: "zones",
      members: 3,
      founders: 1,
      shape: { ...PLAIN_SHAPE, kubernetes: true, zones: ["etcd", "api", "webhook"] },
      version: "0",
      clock: nodeClock,
      spawnMember: spawnNodeMember,
      etcdProgram: resolve("dist/bin/etcd"),
      programs: labPrograms,
    });
    lab.machine("m1").services.setEnabled("kube-apiserver", false);
    lab.start();
    await typed(`sed -i 's|--etcd-servers=[^ ]*|--etcd-servers=http://m1:2379|' /etc/systemd/system/kube-apiserver.service
      systemctl daemon-reload; systemctl start kube-apiserver`);
    await vi.waitUntil(async () => (await typed("kubectl get --raw /readyz")) === "ok", WAIT);
  }, 120_000);
  afterAll(async () => {
    await lab.close("discard");
    rmSync(directory, { recursive: true, force: true });
  }, 60_000);

  it("labels its node with the zone", async () => {
    await expect
      .poll(() => typed("kubectl get nodes -l topology.kubernetes.io/zone=api -o name"), WAIT)
      .toBe("node/m2\n");
  });

  it("cannot call a webhook in an isolated zone", async () => {
    const create = (): Promise<string> => typed("kubectl create secret generic s --dry-run=server");
    expect(await typed(`kubectl apply -f - <<'END'\n${WEBHOOK}\nEND`)).toContain("created");
    await expect.poll(create, WAIT).toContain("connection refused");
    await typed("fault zone webhook isolate");
    await expect.poll(create, WAIT).toContain("dial tcp m3:8443: connect: no route to host");
    // The terminal is never cut off.
    expect(await typed("kubectl --server https://m2:6443 get --raw /livez/ping", "m3")).toBe("ok");
    await typed("fault undo zone-isolated:webhook");
    await expect.poll(create, WAIT).toContain("connection refused");
  });

  it("loses its etcd in an isolated zone, also after a restart, and reconnects", async () => {
    await expect.poll(write, WAIT).toContain("annotated");
    await typed("fault zone etcd isolate");
    await expect.poll(() => typed("kubectl get --raw /readyz/etcd"), WAIT).toContain("error getting data from etcd");
    expect(await write()).not.toContain("annotated");
    expect(await typed("etcdctl put key value", "m1")).toBe("OK\n");
    await typed("systemctl kill -s KILL kube-apiserver; systemctl restart kube-apiserver");
    const { pid } = lab.machine("m2").services.status("kube-apiserver");
    await expect
      .poll(() => typed(`journalctl -u kube-apiserver | grep -F '[${pid!}]'`), WAIT)
      .toContain('failed to connect to {Addr: "m1:2379", ServerName: "m1:2379", }');
    await typed("fault undo zone-isolated:etcd");
    await expect.poll(write, WAIT).toContain("annotated");
  });
});
