import { afterEach, beforeEach, expect, it } from "vitest";
import type { Clock } from "../../base/platform/clock.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import type { KubeObject } from "../schema/index.ts";
import type { Api } from "../server/api.ts";
import { conditionOf, isReady } from "../server/objects/conditions.ts";
import { memoryApi, TESTER } from "../server/testing/memory-api.ts";
import { Cluster, CACHED_RESOURCES } from "./cluster.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { SimulatedNode } from "./simulated/node.ts";
import { SimulatedPods } from "./simulated/pods.ts";
import { NodeLifecycle } from "./nodes.ts";
import { taintsOf } from "./taints.ts";

let ahead: number;
/** Timers are real, but the reported time can be advanced. */
const clock: Clock = {
  now: () => nodeClock.now() + ahead,
  monotonic: () => nodeClock.monotonic() + ahead,
  after: (ms, fire) => nodeClock.after(ms, fire),
};
let api: Api;
let cluster: Cluster;
let lifecycle: NodeLifecycle;
let kubelets: Record<string, readonly { sync(): Promise<number> }[]>;

const make = (plural: string, namespace: string, body: object): Promise<unknown> =>
  api.named("", plural)!.writes.create(namespace, { ...body }, TESTER);
const pod = (name: string): KubeObject | undefined => cluster.get("pods", "default", name);
const state = (name: string): string => {
  const one = pod(name);
  return one === undefined
    ? "gone"
    : one.metadata.deletionTimestamp !== undefined
      ? "terminating"
      : isReady(one)
        ? "ready"
        : "not ready";
};
const taints = (node: string): string[] =>
  taintsOf(cluster.get("nodes", "", node)!).map(
    ({ key, effect }) => `${String(key).split("/").at(-1)}:${String(effect)}`,
  );

/** Advances time in steps of ten seconds, while the kubelets of these nodes send heartbeats. */
async function pass(seconds: number, ...alive: string[]): Promise<void> {
  for (let left = seconds; left > 0; left -= 10) {
    ahead += 10_000;
    for (const worker of [...alive.flatMap((name) => kubelets[name]!), lifecycle]) {
      await worker.sync();
      await cluster.settle();
    }
  }
}

beforeEach(async () => {
  ahead = 0;
  api = memoryApi(clock);
  cluster = new Cluster({
    api: new InProcessApiAccess(api),
    mirrored: CACHED_RESOURCES,
    clock,
    draw: () => 0.5,
    log: () => undefined,
  });
  lifecycle = new NodeLifecycle(cluster);
  kubelets = Object.fromEntries(
    ["m1", "m2"].map((name) => [
      name,
      [SimulatedNode, SimulatedPods].map((Part) => new Part(cluster, { name, address: "127.0.0.1" })),
    ]),
  );
  for (const name of ["default", "kube-node-lease"]) await make("namespaces", "", { metadata: { name } });
  await make("serviceaccounts", "default", { metadata: { name: "default" } });
  const unreachable = { key: "node.kubernetes.io/unreachable", operator: "Exists", effect: "NoExecute" };
  const tolerations = {
    usual: [],
    hasty: [{ ...unreachable, tolerationSeconds: 20 }],
    staying: [{ operator: "Exists" }],
  };
  for (const [name, own] of Object.entries(tolerations))
    await make("pods", "default", {
      metadata: { name },
      spec: {
        nodeName: "m2",
        terminationGracePeriodSeconds: 30,
        containers: [{ name: "c", image: "nginx" }],
        tolerations: own,
      },
    });
  cluster.start();
  await expect.poll(() => cluster.filled).toBe(true);
  await pass(30, "m1", "m2");
});
afterEach(() => cluster.close());

const states = (): string[] => ["usual", "hasty", "staying"].map(state);

it("marks the pods of an unreachable node not ready, evicts them when tolerations expire, and removes them with the node", async () => {
  expect([taints("m2"), states()]).toEqual([[], ["ready", "ready", "ready"]]);
  await pass(60, "m1");
  expect([taints("m2"), states()]).toEqual([
    ["unreachable:NoSchedule", "unreachable:NoExecute"],
    ["not ready", "not ready", "not ready"],
  ]);
  await pass(40, "m1");
  expect(states()).toEqual(["not ready", "terminating", "not ready"]);
  await pass(280, "m1");
  expect(states()).toEqual(["terminating", "terminating", "not ready"]);
  await cluster.remove("", "nodes", cluster.get("nodes", "", "m2")!, "test");
  await pass(70, "m1");
  expect(states()).toEqual(["gone", "gone", "gone"]);
});

it("removes the taints of a node that recovers in time, and keeps its pods", async () => {
  await pass(200, "m1");
  await pass(200, "m1", "m2");
  expect([taints("m2"), states()]).toEqual([[], ["ready", "gone", "ready"]]);
});

it("evicts nothing while all nodes are unreachable", async () => {
  await pass(400);
  expect([taints("m2"), states()]).toEqual([["unreachable:NoSchedule"], ["not ready", "not ready", "not ready"]]);
});

it("immediately evicts pods that do not tolerate a user's taint", async () => {
  const spec = { taints: [{ key: "maintenance", effect: "NoExecute" }] };
  await cluster.change("", "nodes", cluster.get("nodes", "", "m2")!, "", "test", (found) => ({ ...found, spec }));
  await pass(20, "m1", "m2");
  expect([taints("m2"), states()]).toEqual([["maintenance:NoExecute"], ["gone", "gone", "ready"]]);
});

it("sets all conditions of an unreachable node to Unknown, and restores them when its kubelet returns", async () => {
  const statuses = (): unknown[] =>
    ["Ready", "MemoryPressure", "DiskPressure", "PIDPressure"].map(
      (type) => conditionOf(cluster.get("nodes", "", "m2")!, type)?.["status"],
    );
  await pass(60, "m1");
  expect(statuses()).toEqual(["Unknown", "Unknown", "Unknown", "Unknown"]);
  await pass(20, "m1", "m2");
  expect(statuses()).toEqual(["True", "False", "False", "False"]);
});

it("runs one pod and fails the other when two are bound at once and do not both fit", async () => {
  const containers = [{ name: "c", image: "nginx", resources: { requests: { cpu: "1500m" } } }];
  for (const name of ["one", "two"])
    await make("pods", "default", { metadata: { name }, spec: { nodeName: "m1", containers } });
  await expect.poll(() => pod("two")).toBeDefined();
  await pass(20, "m1", "m2");
  expect([state("one"), pod("two")?.["status"]]).toMatchObject(["ready", { phase: "Failed", reason: "OutOfcpu" }]);
});
