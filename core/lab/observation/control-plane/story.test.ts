import { expect, it } from "vitest";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import { NAMES_MAX } from "../../../contract/control-plane/workloads.ts";
import { Stories, type StoryRequest } from "./story.ts";
import type { Effect } from "./workloads.ts";

function newStories() {
  const effects = new Map<number, Effect>();
  const stories = new Stories({
    effectAt: (revision) => effects.get(revision),
    kindOf: (plural) => plural,
    replicationOf: () => undefined,
    isStepping: () => false,
  });
  let [now, count] = [0, 0];
  /** @param words the verb, the resource and the name */
  function send(sender: Endpoint["name"], words: string, more: Partial<StoryRequest> = {}): number {
    const [verb = "", resource = "", name = ""] = words.split(" ");
    const revision = ["get", "list"].includes(verb) || more.outcome !== undefined ? 0 : ++count;
    const path = [sender, "kube-apiserver" as const].map((program) => ({ host: "m1", name: program }));
    const detail = { namespace: "default", command: "", session: `s${now}`, controller: "", code: 200 };
    stories.add({
      ...detail,
      id: `${now}`,
      at: (now += 10),
      path,
      verb,
      resource,
      name,
      outcome: "done",
      revision,
      ...more,
    });
    return revision;
  }
  const steps = (): string[] | undefined =>
    stories
      .tell(now)
      .story?.steps.map(({ action, count: objects, kind, outcome }) =>
        `${action} ${objects} ${kind} ${outcome}`.replace(" done", ""),
      );
  return { send, steps, effects, wait: (ms: number) => (now += ms) };
}

it("merges like requests, and leaves out bookkeeping and the system's namespaces", () => {
  const { send, steps, effects } = newStories();
  send("client", "get deployments web", { outcome: "refused", code: 404, session: "apply" });
  send("client", "create deployments web", { session: "apply" });
  for (const name of ["a", "b"]) {
    send("kube-controller-manager", `create pods ${name}`);
    send("kube-controller-manager", `create events ${name}`);
    send("kube-controller-manager", "update replicasets/status web");
    send("kube-controller-manager", "create pods dns", { namespace: "kube-system" });
    effects.set(send("kube-scheduler", `create pods/binding ${name}`), { action: "bind", nodes: ["m4"] });
  }
  expect(steps()).toEqual(["create 1 deployments", "create 2 pods", "bind 2 pods"]);
});

it("counts an object once, even if its step cannot list any more names", () => {
  const { send, steps } = newStories();
  const names = Array.from({ length: NAMES_MAX + 10 }, (_, at) => `web-${at}`);
  for (const name of [...names, ...names]) send("client", `patch pods ${name}`, { session: "label" });
  expect(steps()).toEqual([`update ${names.length} pods`]);
});

it("waits for the effect of a write that the lab's watch sees late", () => {
  const { send, steps, effects } = newStories();
  const revision = send("kubelet", "patch pods/status a");
  expect(steps()).toBeUndefined();
  effects.set(revision, { action: "start" });
  expect(steps()).toEqual(["start 1 pods"]);
});

it("keeps a write's story through a read, and a refusal until the next command", () => {
  const { send, steps, wait } = newStories();
  send("client", "create deployments web");
  send("client", "list pods");
  expect(steps()).toEqual(["create 1 deployments"]);
  send("client", "delete deployments web", { outcome: "refused", code: 403 });
  wait(60_000);
  send("kube-controller-manager", "create jobs nightly");
  expect(steps()).toEqual(["delete 1 deployments refused"]);
  send("client", "list pods");
  expect(steps()).toEqual(["read 1 pods"]);
});

it("ends a waiting request in place, although its client reports the failure too", () => {
  const { send, steps, wait } = newStories();
  send("client", "create configmaps", { id: "1", outcome: "waiting" });
  expect(steps()).toEqual(["create 1 configmaps waiting"]);
  wait(5000);
  send("client", "create configmaps", { id: "", session: "", outcome: "failed" });
  send("client", "create configmaps z", { id: "1", outcome: "timed-out" });
  expect(steps()).toEqual(["create 1 configmaps timed-out"]);
});

it("begins a story of its own for what the components do much later", () => {
  const { send, steps, wait } = newStories();
  send("client", "create deployments web");
  wait(60_000);
  send("kube-controller-manager", "delete pods a");
  expect(steps()).toEqual(["delete 1 pods"]);
});
