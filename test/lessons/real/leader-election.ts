/**
 * What the lesson on leader election claims, on real Kubernetes. The waits are proved by the times in the Lease, which a
 * busy computer can only lengthen. Each step looks up the holder again, because a Lease can also be lost by chance.
 */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, vi } from "vitest";
import { PATIENCE } from "../../backup/real-cluster.ts";
import type { Component, LessonCluster } from "../real-cluster/cluster.ts";
import type { RealContext, RealLesson } from "../real-cluster/real-lesson.ts";

interface LeaseWrite {
  readonly holderIdentity?: string;
  readonly renewTime: string;
  readonly acquireTime: string;
  readonly leaseDurationSeconds: number;
}

const ACQUIRED = "Successfully acquired lease";
const LOST = /Failed to renew lease[^]*Leaderelection lost/;
const LEASE_MS = 15_000;

const isRunning = ({ process }: Component): boolean => process.exitCode === null && process.signalCode === null;
const schedulers = ({ components }: LessonCluster): Component[] =>
  components.filter((component) => component.name === "kube-scheduler" && isRunning(component));
const leaders = (cluster: LessonCluster): Component[] =>
  schedulers(cluster).filter(({ log }) => log.includes(ACQUIRED));
const exitOf = (component: Component): Promise<unknown> =>
  vi.waitUntil(() => !isRunning(component), PATIENCE).then(() => component.process.exitCode);

/** The scheduler that the current step acts on, and its Lease at that time. */
let subject: Component;
let lease: { readonly holder: string; readonly version: string };
/** It runs only a controller that has nothing to do here, and is elected by a Lease of its own. */
let manager: Component;

/** Restarts schedulers, as the kubelets would, and waits until one of two is renewing the Lease. */
async function findHolder({ cluster, run }: RealContext): Promise<void> {
  const read = async (): Promise<typeof lease> => {
    const fields = "{.spec.holderIdentity} {.metadata.resourceVersion}";
    const [holder, version] = (
      await run(`kubectl get lease kube-scheduler -n kube-system -o jsonpath='${fields}'`)
    ).split(" ");
    return { holder: holder!, version: version! };
  };
  const first = await read();
  await vi.waitFor(async () => {
    while (schedulers(cluster).length < 2) cluster.startComponent("kube-scheduler", []);
    lease = await read();
    expect(lease.version).not.toBe(first.version);
    expect(leaders(cluster)).toHaveLength(1);
    for (const { log } of schedulers(cluster)) expect(log).toContain("Attempting to acquire leader lease");
  }, PATIENCE);
  subject = leaders(cluster)[0]!;
  writeFileSync(join(cluster.directory, "leader-election/holder.pid"), String(subject.process.pid));
}

/** @returns the last write that named the step's holder, and the write after it */
function handover({ run }: RealContext): Promise<[LeaseWrite, LeaseWrite]> {
  const query = `watch=1&timeoutSeconds=1&fieldSelector=metadata.name=kube-scheduler&resourceVersion=${Number(lease.version) - 1}`;
  return vi.waitFor(async () => {
    const events = await run(`kubectl get --raw '/apis/coordination.k8s.io/v1/namespaces/kube-system/leases?${query}'`);
    const writes = events.split("\n").map((line) => (JSON.parse(line) as { object: { spec: LeaseWrite } }).object.spec);
    const at = writes.findIndex(({ holderIdentity }) => holderIdentity !== lease.holder);
    expect(at).toBeGreaterThan(0);
    return [writes[at - 1]!, writes[at]!];
  }, PATIENCE);
}

async function startManager({ cluster }: RealContext, name: string): Promise<void> {
  const flags = ["--controllers=token-cleaner-controller", `--leader-elect-resource-name=${name}`];
  manager = cluster.startComponent("kube-controller-manager", flags);
  await vi.waitFor(() => expect(manager.log).toContain(ACQUIRED), PATIENCE);
}

export const real: RealLesson = {
  equivalents: [
    ["ssh $(active-scheduler) mv /etc/kubernetes/manifests/kube-scheduler.yaml /root/", "kill -TERM $(cat holder.pid)"],
    ["fault pause $(active-scheduler) kube-scheduler", "kill -STOP $(cat holder.pid)"],
    [/fault resume \S+ kube-scheduler/, "kill -CONT $(cat holder.pid)"],
    // `findHolder` restarts the schedulers. They all run on one host, and in no container.
    [/^for host in m1 m2; do ssh .*/m, "true"],
    [/^(?:active-scheduler|fault list .*|ssh \S+ crictl ps .*)$/, "echo m1"],
    // The checks delay the requests to etcd instead.
    [/^fault (?:slow-disk m1 6000|heal)$/, "true"],
  ],
  steps: {
    "Watch the Lease": {
      ready: findHolder,
      check: async ({ run }) => {
        const read = "kubectl get lease kube-scheduler -n kube-system -o yaml";
        expect(await run(read)).toMatch(/leaseDurationSeconds: 15\b/);
        const outdated = `${read} | sed 's/resourceVersion: .*/resourceVersion: "1"/' | kubectl replace -f - 2>&1`;
        expect(await run(`! ${outdated}`)).toContain("Conflict");
      },
    },
    "Stop the active scheduler": {
      ready: async (context) => {
        await startManager(context, "stopped-manager");
        await findHolder(context);
      },
      check: async (context) => {
        expect(await exitOf(subject)).toBe(0);
        expect((await handover(context))[1].holderIdentity ?? "").toBe("");
        await vi.waitFor(() => expect(leaders(context.cluster)).toHaveLength(1), PATIENCE);
        manager.process.kill("SIGTERM");
        await exitOf(manager);
        expect(await context.run("kubectl get lease stopped-manager -n kube-system -o yaml")).toMatch(
          /holderIdentity: \S+_/,
        );
      },
    },
    "Freeze the active scheduler": {
      ready: findHolder,
      check: async (context) => {
        await context.until("kubectl get pod web --ignore-not-found -o jsonpath='{.spec.nodeName}'", /^m\d$/);
        const [last, next] = await handover(context);
        expect(Date.parse(next.acquireTime) - Date.parse(last.renewTime)).toBeGreaterThanOrEqual(LEASE_MS);
        // This time is truncated to seconds.
        const boundAt = await context.run(
          "kubectl get pod web -o jsonpath='{.status.conditions[0].lastTransitionTime}'",
        );
        expect(Date.parse(boundAt) + 1000).toBeGreaterThan(Date.parse(next.acquireTime));
      },
    },
    "Wake the old leader": {
      check: async () => {
        expect(await exitOf(subject)).toBe(1);
        await vi.waitFor(() => expect(subject.log).toMatch(LOST), PATIENCE);
      },
    },
    "Slow down etcd": {
      ready: async (context) => {
        await startManager(context, "slowed-manager");
        await findHolder(context);
      },
      check: async ({ cluster }) => {
        cluster.etcdDelayMs = 6000;
        expect([await exitOf(subject), await exitOf(manager)]).toEqual([1, 1]);
        await vi.waitFor(() => expect(subject.log).toMatch(LOST), PATIENCE);
        expect(subject.log).toContain("leases/kube-scheduler?timeout=5s");
        expect(leaders(cluster)).toEqual([]);
      },
    },
    "Find the cure": {
      check: async ({ cluster }) => {
        expect(leaders(cluster)).toEqual([]);
        cluster.etcdDelayMs = 0;
        await vi.waitFor(() => expect(leaders(cluster)).toHaveLength(1), PATIENCE);
      },
    },
  },
  cleanup: "kubectl delete pod web --force --ignore-not-found",
};
