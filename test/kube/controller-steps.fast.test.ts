/** Step mode for controllers, from the shell command to the embedded components, in one process on a manual clock. */
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from "vitest";
import { seededRandom } from "../../core/base/platform/random.ts";
import { ManualClock } from "../../core/base/platform/testing/manual-clock.ts";
import { componentChannels } from "../../core/base/probe/component-channel.ts";
import { isChange } from "../../core/contract/control-plane/step-changes.ts";
import { InProcessApiAccess } from "../../core/kubernetes/controllers/in-process-access.ts";
import { Controllers } from "../../core/kubernetes/controllers/index.ts";
import { HELD_MAX } from "../../core/kubernetes/controllers/stepping/stepper.ts";
import type { Api } from "../../core/kubernetes/server/api.ts";
import { EVERYTHING } from "../../core/kubernetes/server/http/list-options.ts";
import { textAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { memoryApi, TESTER } from "../../core/kubernetes/server/testing/memory-api.ts";
import { ControllerSteps } from "../../core/lab/faults/controller-steps.ts";
import { kinds } from "../../core/programs/kube-apiserver/kinds.ts";
import type { ProgramIo } from "../../core/programs/program.ts";
import { stepControllers } from "../../core/userland/tools/step-controllers.ts";
import type { ShellWorld } from "../../core/userland/world.ts";

let clock: ManualClock;
let api: Api;
let controllers: Controllers;
let steps: ControllerSteps;
/** as the kubelet last reported them */
let running: readonly string[];

async function pass(ms: number, tickMs = 50): Promise<void> {
  for (let passed = 0; passed < ms; passed += tickMs) {
    await clock.advance(tickMs);
    await setImmediate();
  }
}

/** @returns the output, without IDs, revisions and generated names */
async function step(words: string): Promise<string> {
  let [output, isDone] = ["", false];
  const world = { faults: { stepControllers: (on: boolean) => steps.set(on) }, steps: { controllers: steps } };
  const io = { stdout: { write: (text: string) => (output += text) }, signal: new AbortController().signal };
  const done = stepControllers(world as unknown as ShellWorld, words.split(" "), io as unknown as ProgramIo);
  void done.catch(() => undefined).then(() => (isDone = true));
  while (!isDone) await pass(50);
  await done;
  return output
    .replace(/^\d+\tto | on m1| at revision \d+|default\//gm, "")
    .replace(/web-\w{6,}-\w{5}/g, "web-POD")
    .replace(/web-\w{6,}/g, "web-SET");
}

const labels = { app: "web" };
const template = (spec: object = {}): object => ({
  metadata: { labels },
  spec: { containers: [{ name: "c", image: "nginx" }], ...spec },
});
const SET = { selector: { matchLabels: labels }, template: template() };
const create = (group: string, plural: string, spec: object, name = "web"): Promise<unknown> =>
  api.named(group, plural)!.writes.create("default", { metadata: { name }, spec }, TESTER);
const phases = async (): Promise<string[]> =>
  (await api.named("", "pods")!.reads.list("default", EVERYTHING)).items.map((pod) => textAt(pod, "status.phase"));

beforeEach(async () => {
  clock = new ManualClock();
  api = memoryApi(clock, kinds, { draw: seededRandom(1).float });
  const channels = componentChannels((name, fact) => {
    if (fact.kind === "step") steps.accept("m1", name, fact);
    if (fact.kind === "pods") running = fact.pods.map((pod) => pod.name);
  });
  steps = new ControllerSteps({
    clock,
    send: (order) => Object.values(channels).forEach((channel) => channel.send(order)),
    onChange: () => undefined,
  });
  controllers = new Controllers({
    api,
    clock,
    channels,
    draw: seededRandom(1).float,
    identity: "m1_1",
    node: "m1",
    address: "127.0.1.1",
    port: 6443,
    serviceAddress: "10.96.0.1",
    authentication: {},
    rootCa: "",
    accountKey: undefined,
    work: true,
    updatesRoles: true,
    onBootstrapped: () => undefined,
    log: () => undefined,
  });
  controllers.start();
  await pass(2000);
  await step("on");
});
afterEach(() => controllers.close());

it("steps a Deployment to its running pods", async () => {
  await create("apps", "deployments", { ...SET, replicas: 2 });
  expect(await step("go all")).toMatchInlineSnapshot(`
    "kube-controller-manager: ADDED Deployment web
    	deployment-controller reconciled Deployment web
    	  compared ReplicaSets with its pod template: desired 1, actual 0
    	  wrote: create ReplicaSet web-SET
    	  wrote: update Deployment web
    	  wrote: update status of Deployment web
    kube-controller-manager: ADDED ReplicaSet web-SET
    	deployment-controller reconciled Deployment web
    	  compared replicas of its ReplicaSet: desired 2, actual 2
    	  compared available pods: desired 2, actual 0
    	  wrote: update status of Deployment web
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 0
    	  compared ready pods: desired 2, actual 0
    	  wrote: create Pod web-POD
    	  wrote: create Pod web-POD
    	  wrote: update status of ReplicaSet web-SET
    kube-controller-manager: ADDED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared own writes seen in its cache: desired 2, actual 1
    	  wrote nothing
    kube-scheduler: ADDED Pod web-POD
    	default-scheduler reconciled Pod web-POD
    	  compared assigned nodes: desired 1, actual 0
    	  wrote: create binding of Pod web-POD to node m1
    kube-controller-manager: ADDED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 0
    	  wrote: update status of ReplicaSet web-SET
    kube-scheduler: ADDED Pod web-POD
    	default-scheduler reconciled Pod web-POD
    	  compared assigned nodes: desired 1, actual 0
    	  wrote: create binding of Pod web-POD to node m1
    kube-controller-manager: MODIFIED ReplicaSet web-SET
    	deployment-controller reconciled Deployment web
    	  compared replicas of its ReplicaSet: desired 2, actual 2
    	  compared available pods: desired 2, actual 0
    	  wrote nothing
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 0
    	  wrote nothing
    kube-controller-manager: MODIFIED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 0
    	  wrote nothing
    kubelet: MODIFIED Pod web-POD
    	kubelet reconciled Pod web-POD
    	  compared running containers: desired 1, actual 0
    	  wrote: update status of Pod web-POD
    kube-controller-manager: MODIFIED ReplicaSet web-SET
    	deployment-controller reconciled Deployment web
    	  compared replicas of its ReplicaSet: desired 2, actual 2
    	  compared available pods: desired 2, actual 0
    	  wrote: update status of Deployment web
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 0
    	  wrote nothing
    kube-controller-manager: MODIFIED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 0
    	  wrote nothing
    kubelet: MODIFIED Pod web-POD
    	kubelet reconciled Pod web-POD
    	  compared running containers: desired 1, actual 0
    	  wrote: update status of Pod web-POD
    kube-controller-manager: MODIFIED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 1
    	  wrote: update status of ReplicaSet web-SET
    kube-controller-manager: MODIFIED Pod web-POD
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 2
    	  wrote: update status of ReplicaSet web-SET
    kube-controller-manager: MODIFIED ReplicaSet web-SET
    	deployment-controller reconciled Deployment web
    	  compared replicas of its ReplicaSet: desired 2, actual 2
    	  compared available pods: desired 2, actual 1
    	  wrote: update status of Deployment web
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 2
    	  wrote nothing
    kube-controller-manager: MODIFIED ReplicaSet web-SET
    	deployment-controller reconciled Deployment web
    	  compared replicas of its ReplicaSet: desired 2, actual 2
    	  compared available pods: desired 2, actual 2
    	  wrote: update status of Deployment web
    	replicaset-controller reconciled ReplicaSet web-SET
    	  compared pods: desired 2, actual 2
    	  compared ready pods: desired 2, actual 2
    	  wrote nothing
    no held events
    "
  `);
  expect(await phases()).toEqual(["Running", "Running"]);
});

it("stops at each creation, binding, start and deletion, and skips the bookkeeping", async () => {
  const changesUntilNoneIsLeft = async (): Promise<string[]> => {
    const stops: string[] = [];
    while (!(await step("go change")).endsWith("no held events\n")) {
      const { event, reconciliations } = steps.view().delivered.at(-1)!;
      const changes = reconciliations.flatMap(({ writes }) => writes.filter(isChange));
      const words = changes.map(({ verb, object, node, started }) =>
        started ? "start" : node === undefined ? `${verb} ${object.kind}` : `bind to ${node}`,
      );
      stops.push(`${event.to.name}: ${words.join(", ")}`);
    }
    return stops;
  };
  await create("apps", "deployments", { ...SET, replicas: 2 });
  expect(await changesUntilNoneIsLeft()).toEqual([
    "kube-controller-manager: create ReplicaSet",
    "kube-controller-manager: create Pod, create Pod",
    "kube-scheduler: bind to m1",
    "kube-scheduler: bind to m1",
    "kubelet: start",
    "kubelet: start",
  ]);
  expect(await phases()).toEqual(["Running", "Running"]);
  const scaled = { metadata: { name: "web" }, spec: { ...SET, replicas: 1 } };
  await api.named("apps", "deployments")!.writes.update("default", "web", "", scaled, TESTER);
  expect(await changesUntilNoneIsLeft()).toEqual(["kube-controller-manager: delete Pod", "kubelet: delete Pod"]);
});

it("gives up on a receiver that does not react", async () => {
  steps = new ControllerSteps({ clock, send: () => undefined, onChange: () => undefined });
  steps.set(true);
  const object = { kind: "Pod", namespace: "default", name: "web" };
  const held = [{ key: "pods/1", at: 0, type: "ADDED", object, revision: 1 }] as const;
  steps.accept("m2", "kubelet", { kind: "step", held, deliveries: [] });
  await expect(step("go change")).rejects.toThrow("the receiver of event 1 has not reacted");
});

it("does not wake the ReplicaSet controller with the event of a Deployment", async () => {
  await create("apps", "deployments", { ...SET, replicas: 1 });
  await step("go all");
  const scaled = { metadata: { name: "web" }, spec: { ...SET, replicas: 2 } };
  await api.named("apps", "deployments")!.writes.update("default", "web", "", scaled, TESTER);
  const output = await step("go next");
  expect(output).toMatch(/MODIFIED Deployment web\n\tdeployment-controller [^]*wrote: update ReplicaSet web-SET/);
  expect(output).not.toContain("replicaset-controller");
});

it("shows the comparison that follows the release of a pod, not the comparison before the event", async () => {
  await create("apps", "replicasets", { ...SET, replicas: 2 });
  await step("go all");
  const pods = api.named("", "pods")!;
  const pod = (await pods.reads.list("default", EVERYTHING)).items[0]!;
  const unlabeled = { ...pod, metadata: { ...pod.metadata, labels: {} } };
  await pods.writes.update("default", pod.metadata.name!, "", unlabeled, TESTER);
  expect(await step("go all")).toMatch(/compared pods: desired 2, actual 1\n.*\n.*wrote: update Pod/);
});

it("holds no heartbeat, and creates no pod twice while timed syncs see a stale cache", async () => {
  await pass(25_000, 1000);
  expect(await step("list")).toBe("no held events\n");
  await create("apps", "replicasets", { ...SET, replicas: 2 });
  await pass(20_000, 1000);
  expect(await phases()).toEqual([]);
  await step("go next");
  await pass(20_000, 1000);
  await step("go next");
  await pass(20_000, 1000);
  expect(await phases()).toEqual(["Pending", "Pending"]);
  await step("off");
  await pass(3000);
  expect(await phases()).toEqual(["Running", "Running"]);
});

it.each([
  ["apps", "daemonsets", SET, "nodes with a pod: desired 1, actual 0", "Running"],
  ["apps", "statefulsets", { ...SET, serviceName: "web" }, "pods: desired 1, actual 0", "Running"],
  ["batch", "jobs", { template: template({ restartPolicy: "Never" }) }, "active pods: desired 1, actual 0", ""],
])(
  "reports what the controller of %s/%s compares, and creates one pod",
  async (group, plural, spec, compared, phase) => {
    await create(group, plural, spec);
    expect(await step("go next")).toContain(`compared ${compared}`);
    await pass(20_000, 1000);
    await step("go all");
    expect(await phases()).toEqual([expect.stringContaining(phase)]);
  },
);

it("lists a write for an object that is no owner or dependent of the event's object", async () => {
  await create("", "services", { selector: labels, ports: [{ port: 80 }] });
  await create("", "pods", { containers: [{ name: "c", image: "nginx" }] }, "other");
  await create("apps", "replicasets", SET);
  const story = await step("go all");
  expect(story.match(/wrote: create EndpointSlice/g)).toHaveLength(1);
  expect(story).toMatch(
    /MODIFIED Pod web-\w+\n(\t.*\n)*\tendpoint-controller reconciled Service web\n.*ready addresses: desired 1, actual 0\n.*wrote: update Endpoints web\n/,
  );
  expect(story).toMatch(/ADDED Pod other\n\tthe cache was updated, and no controller had anything to do\n/);
});

it("delivers the earlier events of the same watch first, and lets the oldest pass when the queue is full", async () => {
  for (let count = 0; count <= HELD_MAX; count++)
    await create("apps", "replicasets", { ...SET, replicas: 0 }, `s${count}`);
  await pass(100);
  const { held } = steps.view();
  expect(held).toHaveLength(HELD_MAX);
  expect(held.map(({ object }) => object.name).slice(0, 5)).not.toContain("s0");
  await step(`go ${held[2]!.id}`);
  expect(
    steps
      .view()
      .delivered.map(({ event }) => event)
      .slice(-3),
  ).toEqual(held.slice(0, 3));
});

it("refuses an unknown event, and a delivery while step mode is off", async () => {
  await expect(step("go 99")).rejects.toThrow("no event 99 is held");
  await step("off");
  await expect(step("go next")).rejects.toThrow("step mode for controllers is off");
});

it("reports a pod that runs while the kubelet is still starting the next pod", async () => {
  await step("off");
  let release: (() => void) | undefined;
  const change = Reflect.get(InProcessApiAccess.prototype, "change");
  const spy = vi.spyOn(InProcessApiAccess.prototype, "change");
  onTestFinished(() => spy.mockRestore());
  spy.mockImplementation(async function (this: InProcessApiAccess, ...request) {
    if (request[2].metadata.name === "second" && release === undefined)
      await new Promise<void>((resolve) => (release = resolve));
    return change.apply(this, request);
  });
  for (const name of ["first", "second"])
    await create("", "pods", { nodeName: "m1", containers: [{ name: "c", image: "nginx" }] }, name);
  await pass(2000);
  const meanwhile = running;
  release!();
  await pass(500);
  expect([meanwhile, running]).toEqual([["first"], ["first", "second"]]);
});
