/** Revisions show the order of the controllers' writes, whatever the computer's speed. */
import { setImmediate } from "node:timers/promises";
import { afterEach, beforeEach, expect, it } from "vitest";
import { seededRandom } from "../../base/platform/random.ts";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import type { KubeObject } from "../schema/index.ts";
import type { Api } from "../server/api.ts";
import { PLAIN_DELETE } from "../server/http/delete-options.ts";
import { numberAt } from "../server/objects/kube-object.ts";
import { memoryApi, TESTER } from "../server/testing/memory-api.ts";
import { plainKinds } from "../server/testing/plain-kinds.ts";
import { BURST, CACHED_RESOURCES, Cluster } from "./cluster.ts";
import { InProcessApiAccess } from "./in-process-access.ts";
import { manage } from "./manager.ts";

const MANY = 3 * BURST;
let clock: ManualClock;
let api: Api;
let cluster: Cluster;
/** the watch events of pods and workloads, in the order of their revisions */
let events: { readonly text: string; readonly object: KubeObject }[];
let onEvent: (text: string) => void;

const count = (text: string, until = events.length): number =>
  events.slice(0, until).filter((event) => event.text === text).length;
const indexOf = (text: string): number => events.findIndex((event) => event.text === text);

async function until(isDone: () => boolean): Promise<void> {
  while (!isDone()) {
    await clock.advance(50);
    await setImmediate();
  }
}

function create(plural: string, name: string, spec: object, namespace = "default"): Promise<unknown> {
  const labels = { app: name };
  const pod = { containers: [{ name: "c", image: "nginx" }], ...(plural === "jobs" && { restartPolicy: "Never" }) };
  const selector = plural === "jobs" ? {} : { selector: { matchLabels: labels } };
  const object = {
    metadata: { name, labels },
    spec: { ...selector, template: { metadata: { labels }, spec: pod }, ...spec },
  };
  return api.named(plural === "jobs" ? "batch" : "apps", plural)!.writes.create(namespace, object, TESTER);
}

/** Creates a small Deployment at the first such event. @returns how many such events precede its ReplicaSet */
async function waitOfSmall(text: string): Promise<number> {
  onEvent = (seen) => void (seen === text && count(text) === 1 && create("deployments", "small", {}));
  await until(() => count(text) === MANY && count("ADDED ReplicaSet small") === 1);
  return count(text, indexOf("ADDED ReplicaSet small"));
}

beforeEach(async () => {
  clock = new ManualClock();
  api = memoryApi(clock, plainKinds, { draw: seededRandom(1).float });
  const access = new InProcessApiAccess(api);
  cluster = new Cluster({ api: access, mirrored: CACHED_RESOURCES, clock, draw: () => 0.5, log: () => undefined });
  for (const name of ["default", "shop"])
    await api.named("", "namespaces")!.writes.create("", { metadata: { name } }, TESTER);
  [events, onEvent] = [[], () => undefined];
  const event = (type: string, object: KubeObject): void => {
    events.push({ text: `${type} ${object.kind} ${object.metadata.labels?.["app"] ?? ""}`, object });
    onEvent(events.at(-1)!.text);
  };
  access.watch("", "pods", {}, { event, ended: () => undefined });
  access.watch("apps", "replicasets", {}, { event, ended: () => undefined });
  manage(cluster, { rootCa: "", isOn: () => true });
  cluster.start();
  await until(() => cluster.all("serviceaccounts").length === 2);
});
afterEach(() => cluster.close());

it.each([
  ["deployments", { replicas: MANY }],
  ["statefulsets", { replicas: MANY, podManagementPolicy: "Parallel" }],
  ["jobs", { parallelism: MANY, completions: MANY }],
])("reconciles another Deployment while large %s create their pods", async (plural, spec) => {
  await create(plural, "big", spec);
  expect(await waitOfSmall("ADDED Pod big")).toBe(BURST);
});

it("writes the status of a large ReplicaSet while it creates its pods", async () => {
  await create("deployments", "big", { replicas: MANY });
  const reported = (): number[] => [...new Set(events.map(({ object }) => numberAt(object, "status.replicas", 0)))];
  await until(() => reported().includes(MANY));
  expect([reported(), count("ADDED Pod big")]).toEqual([[0, BURST, 2 * BURST, MANY], MANY]);
});

it.each([
  [
    "scaled down",
    () =>
      api.named("apps", "deployments")!.writes.change("shop", "big", "", TESTER, (found) => ({
        ...found,
        spec: { ...(found["spec"] as object), replicas: 0 },
      })),
  ],
  ["deleted", () => api.named("apps", "deployments")!.writes.delete("shop", "big", PLAIN_DELETE)],
])("reconciles another Deployment while a large Deployment is %s", async (_, shrink) => {
  await create("deployments", "big", { replicas: MANY }, "shop");
  await until(() => count("ADDED Pod big") === MANY);
  await shrink();
  expect(await waitOfSmall("DELETED Pod big")).toBe(BURST);
});

it("reconciles a Deployment while the deletion of a namespace is under way", async () => {
  const remove = cluster.api.remove.bind(cluster.api);
  let release: (() => void) | undefined;
  cluster.api.remove = async (...request) => {
    cluster.api.remove = remove;
    await new Promise<void>((resolve) => (release = resolve));
    return remove(...request);
  };
  await api.named("", "namespaces")!.writes.delete("", "shop", PLAIN_DELETE);
  await until(() => release !== undefined);
  await create("deployments", "small", {});
  await until(() => count("ADDED Pod small") === 1);
  expect(cluster.get("namespaces", "", "shop")).toBeDefined();
  release!();
  await until(() => cluster.get("namespaces", "", "shop") === undefined);
});
