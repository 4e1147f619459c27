import { afterEach, beforeEach, expect, it } from "vitest";
import { ComponentChannel, type ComponentFact } from "../../../base/probe/component-channel.ts";
import { nodeClock as clock } from "../../../base/platform/node/clock.ts";
import type { Api } from "../../server/api.ts";
import { conditionOf } from "../../server/objects/conditions.ts";
import { PLAIN_DELETE } from "../../server/http/delete-options.ts";
import { textAt } from "../../server/objects/kube-object.ts";
import { memoryApi, TESTER } from "../../server/testing/memory-api.ts";
import { Cluster } from "../cluster.ts";
import { InProcessApiAccess } from "../in-process-access.ts";
import { SCHEDULED, Scheduler } from "./scheduler.ts";

let api: Api;
let cluster: Cluster;
let scheduler: Scheduler;
let facts: ComponentFact[];

const make = (plural: string, namespace: string, body: object): Promise<unknown> =>
  api.named("", plural)!.writes.create(namespace, { ...body }, TESTER);
const makePod = (name: string, spec: object = {}): Promise<unknown> =>
  make("pods", "default", { metadata: { name }, spec: { containers: [{ name: "c", image: "nginx" }], ...spec } });
const changeNode = (subresource: string, part: object): Promise<unknown> =>
  api.named("", "nodes")!.writes.change("", "m1", subresource, TESTER, (node) => ({ ...node, ...part }));

/** The pod's node after a scheduler sync, or the reason why it is unschedulable. */
async function fateOf(name: string): Promise<unknown> {
  await scheduler.sync();
  await cluster.settle();
  const pod = cluster.get("pods", "default", name);
  return pod && (textAt(pod, "spec.nodeName") || conditionOf(pod, "PodScheduled")?.["message"]);
}

beforeEach(async () => {
  api = memoryApi(clock);
  facts = [];
  cluster = new Cluster({
    api: new InProcessApiAccess(api),
    mirrored: SCHEDULED,
    clock,
    draw: () => 0.5,
    log: () => undefined,
    channel: new ComponentChannel("kube-scheduler", (fact) => facts.push(fact)),
  });
  scheduler = new Scheduler(cluster);
  await make("namespaces", "", { metadata: { name: "default" } });
  await make("serviceaccounts", "default", { metadata: { name: "default" } });
  await make("nodes", "", { metadata: { name: "m1" } });
  await changeNode("", { spec: {} });
  await changeNode("status", { status: { allocatable: { pods: "2" } } });
  for (const name of ["a", "b", "c"]) await makePod(name);
  cluster.start();
  await expect.poll(() => cluster.filled).toBe(true);
  expect(await fateOf("c")).toContain("1 Too many pods");
  // sync again: the pod is now recorded as unschedulable in its current version, which has that message
  expect([await fateOf("a"), await fateOf("b")]).toEqual(["m1", "m1"]);
});
afterEach(() => cluster.close());

it("reports each decision once, however often it retries a pod", () => {
  expect(facts.filter(({ kind }) => kind === "scheduling")).toMatchObject([
    { outcome: "bound", node: "m1" },
    { outcome: "bound", node: "m1" },
    { outcome: "unschedulable", nodes: [{ node: "m1", rejection: { reasons: ["Too many pods"] } }] },
  ]);
});

it("schedules an unschedulable pod when another pod is deleted", async () => {
  await api.named("", "pods")!.writes.delete("default", "a", { ...PLAIN_DELETE, grace: 0 });
  await expect.poll(() => fateOf("c")).toBe("m1");
});

it("schedules an unschedulable pod when another pod terminates", async () => {
  await api
    .named("", "pods")!
    .writes.change("default", "a", "status", TESTER, (pod) => ({ ...pod, status: { phase: "Succeeded" } }));
  await expect.poll(() => fateOf("c")).toBe("m1");
});

it("updates the reason when the node changes, and schedules the pod when the pod changes", async () => {
  await changeNode("", { spec: { taints: [{ key: "busy", effect: "NoSchedule" }] } });
  await changeNode("status", { status: { allocatable: { pods: "3" } } });
  await expect.poll(() => fateOf("c")).toContain("untolerated taint(s)");
  await expect.poll(() => textAt(cluster.get("nodes", "", "m1"), "status.allocatable.pods")).toBe("3");
  await scheduler.sync();
  await api.named("", "pods")!.writes.change("default", "c", "", TESTER, (pod) => {
    const spec = pod["spec"] as { readonly tolerations?: readonly object[] };
    return {
      ...pod,
      spec: { ...spec, tolerations: [...(spec.tolerations ?? []), { key: "busy", operator: "Exists" }] },
    };
  });
  await expect.poll(() => fateOf("c")).toBe("m1");
});
