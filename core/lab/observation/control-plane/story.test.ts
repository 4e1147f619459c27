import { expect, it } from "vitest";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import { NAMES_MAX } from "../../../contract/control-plane/workloads.ts";
import type { StoryRequest } from "./story-steps.ts";
import { Stories } from "./story.ts";
import { objectKey, type Write } from "./workloads.ts";

const KINDS: Readonly<Record<string, string>> = {
  deployments: "Deployment",
  replicasets: "ReplicaSet",
  jobs: "Job",
  pods: "Pod",
  nodes: "Node",
  namespaces: "Namespace",
};
const MANAGER = "kube-controller-manager";
const owned = (kind: string, name: string, more: Partial<Write> = {}): Partial<Write> => ({
  owner: objectKey(kind, "default", name),
  ...more,
});

function newStories() {
  const writes = new Map<number, Write>();
  const kindOf = (plural: string): string => KINDS[plural] ?? plural;
  const stories = new Stories({
    writeAt: (revision) => writes.get(revision),
    kindOf,
    replicationOf: () => undefined,
    isStepping: () => false,
  });
  let [now, count] = [0, 0];
  /** @param words the verb, the resource and the name @param write what the lab's watch sees; null if it is late */
  function send(
    sender: Endpoint["name"],
    words: string,
    more: Partial<StoryRequest> = {},
    write: Partial<Write> | null = {},
  ): number {
    const [verb = "", resource = "", name = ""] = words.split(" ");
    const revision = more.revision ?? (["get", "list"].includes(verb) || more.outcome !== undefined ? 0 : ++count);
    const path = [sender, "kube-apiserver" as const].map((program) => ({ host: "m1", name: program }));
    const detail = { namespace: "default", command: "", session: `s${now}`, controller: "", code: 200 };
    const object = objectKey(kindOf(resource.split("/")[0]!), more.namespace ?? "default", name);
    if (write !== null) writes.set(revision, { object, owner: "", ...write });
    const request = { id: `${now}`, at: (now += 10), path, verb, resource, name, outcome: "done", revision } as const;
    stories.add({ ...detail, ...request, ...more });
    // The lab tells the story all the time.
    stories.tell(now);
    return revision;
  }
  /** A step that no earlier step has caused begins with a bar. */
  const steps = (): string[] | undefined =>
    stories
      .tell(now)
      .story?.steps.map(({ action, count: objects, kind, outcome, beginsChain }, at) =>
        `${beginsChain && at > 0 ? "| " : ""}${action} ${objects} ${kind} ${outcome}`.replace(" done", ""),
      );
  /** What the controllers do for a new Deployment with one pod. */
  function rollOut(name: string): void {
    send(MANAGER, `create replicasets ${name}-1`, {}, owned("Deployment", name));
    send(MANAGER, `create pods ${name}-1-a`, {}, owned("ReplicaSet", `${name}-1`));
  }
  return { send, steps, writes, rollOut, wait: (ms: number) => (now += ms) };
}

it("merges like requests, and leaves out bookkeeping and the system's namespaces", () => {
  const { send, steps } = newStories();
  send("client", "get deployments web", { outcome: "refused", code: 404, session: "apply" });
  send("client", "create deployments web", { session: "apply" });
  for (const name of ["a", "b"]) {
    send("kube-controller-manager", `create pods ${name}`, {}, owned("Deployment", "web"));
    send("kube-controller-manager", `create events ${name}`);
    send("kube-controller-manager", "update replicasets/status web");
    send("kube-controller-manager", "create pods dns", { namespace: "kube-system" });
    send("kube-scheduler", `create pods/binding ${name}`, {}, { effect: { action: "bind", nodes: ["m4"] } });
  }
  expect(steps()).toEqual(["create 1 Deployment", "create 2 Pod", "bind 2 Pod"]);
});

it("counts an object once, even if its step cannot list any more names", () => {
  const { send, steps } = newStories();
  const names = Array.from({ length: NAMES_MAX + 10 }, (_, at) => `web-${at}`);
  for (const name of [...names, ...names]) send("client", `patch pods ${name}`, { session: "label" });
  expect(steps()).toEqual([`update ${names.length} Pod`]);
});

it("waits for the effect of a write that the lab's watch sees late", () => {
  const { send, steps, writes } = newStories();
  const revision = send("kubelet", "patch pods/status a", {}, null);
  expect(steps()).toBeUndefined();
  writes.set(revision, { object: objectKey("Pod", "default", "a"), owner: "", effect: { action: "start" } });
  expect(steps()).toEqual(["start 1 Pod"]);
});

it("keeps a write's story through a read, and a refusal until the next command", () => {
  const { send, steps, wait } = newStories();
  send("client", "create deployments web");
  send("client", "list pods");
  expect(steps()).toEqual(["create 1 Deployment"]);
  send("client", "delete deployments web", { outcome: "refused", code: 403 });
  wait(60_000);
  send("kube-controller-manager", "create jobs nightly");
  expect(steps()).toEqual(["delete 1 Deployment refused"]);
  send("client", "list pods");
  expect(steps()).toEqual(["read 1 Pod"]);
});

it("ends a waiting request in place, although its client reports the failure too", () => {
  const { send, steps, wait } = newStories();
  send("client", "create configmaps", { id: "1", outcome: "waiting" });
  expect(steps()).toEqual(["create 1 configmaps waiting"]);
  wait(5000);
  send("client", "create configmaps", { id: "", session: "s0", outcome: "failed" });
  expect(steps()).toEqual(["create 1 configmaps failed"]);
  send("client", "create configmaps z", { id: "1", outcome: "timed-out" });
  expect(steps()).toEqual(["create 1 configmaps timed-out"]);
});

it("begins a story of its own for what the components do much later", () => {
  const { send, steps, wait } = newStories();
  send("client", "create deployments web");
  wait(60_000);
  send("kube-controller-manager", "delete pods a");
  expect(steps()).toEqual(["delete 1 Pod"]);
});

const ROLLOUT = ["create 1 Deployment", "create 1 ReplicaSet", "create 1 Pod"];

it.each([
  ["two commands", {}],
  ["one command", { session: "apply" }],
])("lists the pods under their Deployment, although a ConfigMap came between them: %s", (_, session) => {
  const { send, steps, rollOut } = newStories();
  send("client", "create deployments api", session);
  send("client", "create configmaps cfg", session);
  rollOut("api");
  expect(steps()).toEqual([...ROLLOUT, "| create 1 configmaps"]);
});

it("keeps the pods of a Job and of a Deployment apart", () => {
  const { send, steps, rollOut } = newStories();
  send("client", "create deployments api");
  send("client", "create jobs once");
  send(MANAGER, "create pods once-a", {}, owned("Job", "once"));
  rollOut("api");
  expect(steps()).toEqual([...ROLLOUT, "| create 1 Job", "create 1 Pod"]);
});

it("leaves out an earlier command whose effects are over", () => {
  const { send, steps, rollOut } = newStories();
  send("client", "create deployments api");
  rollOut("api");
  send("client", "create configmaps cfg");
  expect(steps()).toEqual(["create 1 configmaps"]);
});

it("finds a cause that is reported after its effect", () => {
  const { send, steps } = newStories();
  send(MANAGER, "create replicasets api-1", { revision: 8 }, owned("Deployment", "api"));
  send("client", "create deployments api", { revision: 7 });
  expect(steps()).toEqual(ROLLOUT.slice(0, 2));
});

it("follows a cause however long its effect takes, but not a label that was set meanwhile", () => {
  const { send, steps, rollOut, wait } = newStories();
  send("client", "create deployments api");
  send("client", "patch deployments api", {}, { changesSpec: false });
  wait(600_000);
  rollOut("api");
  expect(steps()).toEqual(ROLLOUT);
});

it("does not credit a command with what happens after its workload was complete", () => {
  const { send, steps, rollOut } = newStories();
  send("client", "create deployments api");
  rollOut("api");
  send(MANAGER, "update replicasets/status api-1", {}, { completes: true });
  send(MANAGER, "create pods api-1-b", {}, owned("ReplicaSet", "api-1"));
  expect(steps()).toEqual([...ROLLOUT, "| create 1 Pod"]);
});

it("lists a replacement under the deletion of its predecessor", () => {
  const { send, steps, rollOut } = newStories();
  send("client", "create deployments api");
  rollOut("api");
  send("client", "delete pods api-1-a", {}, owned("ReplicaSet", "api-1"));
  send(MANAGER, "create pods api-1-b", {}, owned("ReplicaSet", "api-1"));
  expect(steps()).toEqual(["delete 1 Pod", "create 1 Pod"]);
});

it("lists an eviction under the loss of the node, and not under the pod's owner", () => {
  const { send, steps, rollOut, wait } = newStories();
  send(MANAGER, "update nodes/status m4", { namespace: "" }, { effect: { action: "lose" } });
  wait(60_000);
  send("client", "create deployments api");
  rollOut("api");
  wait(240_000);
  send(MANAGER, "delete pods api-1-a", { controller: "node-controller" }, owned("ReplicaSet", "api-1", { node: "m4" }));
  send(MANAGER, "create pods api-1-b", {}, owned("ReplicaSet", "api-1"));
  expect(steps()).toEqual(["lose 1 Node", "delete 1 Pod", "create 1 Pod"]);
});

it("lists the binding of an unschedulable pod under the change of its node", () => {
  const { send, steps } = newStories();
  send("client", "create pods a");
  send("kube-scheduler", "patch pods/status a", {}, { effect: { action: "leave" } });
  send("client", "patch nodes m4", { namespace: "" });
  send(
    "kube-scheduler",
    "create pods/binding a",
    {},
    { effect: { action: "bind" }, node: "m4", wasUnschedulable: true },
  );
  expect(steps()).toEqual(["update 1 Node", "bind 1 Pod"]);
});

it("lists the contents of a namespace under its deletion", () => {
  const { send, steps } = newStories();
  send("client", "delete namespaces shop", { namespace: "shop" });
  send(MANAGER, "delete configmaps cfg", { namespace: "shop", controller: "namespace-controller" });
  expect(steps()).toEqual(["delete 1 Namespace", "delete 1 configmaps"]);
});

it("forgets the causes that a restore has undone", () => {
  const { send, steps, wait } = newStories();
  send("client", "create deployments api", { revision: 50 });
  wait(60_000);
  send(MANAGER, "create pods a", { revision: 40 });
  send(MANAGER, "create replicasets api-1", { revision: 51 }, owned("Deployment", "api"));
  expect(steps()).toEqual(["create 1 Pod", "| create 1 ReplicaSet"]);
});

it("replaces a read with a kubectl that cannot connect", () => {
  const { send, steps } = newStories();
  send("client", "list nodes");
  for (let tries = 0; tries < 3; tries++) send("client", "get", { id: "", session: "get", outcome: "failed", code: 0 });
  expect(steps()).toEqual(["read 1  failed"]);
});

it("keeps a failed command if the read before it is reported later", () => {
  const { send, steps } = newStories();
  send("client", "get nodes", { id: "", session: "second", outcome: "failed", code: 0, at: 500 });
  send("client", "list nodes", { session: "first", at: 450 });
  expect(steps()).toEqual(["read 1 Node failed"]);
  send("client", "list nodes", { session: "third", at: 550 });
  expect(steps()).toEqual(["read 1 Node"]);
});
