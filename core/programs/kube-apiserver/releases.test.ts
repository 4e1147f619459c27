/** Tests that the API server and its controllers behave as their Kubernetes release does. */
import { afterEach, beforeEach, describe, expect, it } from "vitest";
import { seededRandom } from "../../base/platform/random.ts";
import { nodeClock } from "../../base/platform/node/clock.ts";
import { clusterRolesOf } from "../../kubernetes/controllers/bootstrap-policy.ts";
import { CACHED_RESOURCES, Cluster } from "../../kubernetes/controllers/cluster.ts";
import { syncEndpoints } from "../../kubernetes/controllers/endpoints.ts";
import { InProcessApiAccess } from "../../kubernetes/controllers/in-process-access.ts";
import { decide } from "../../kubernetes/controllers/scheduling/decision.ts";
import { SimulatedNode } from "../../kubernetes/controllers/simulated/node.ts";
import { SimulatedPods } from "../../kubernetes/controllers/simulated/pods.ts";
import type { KubeObject } from "../../kubernetes/schema/index.ts";
import type { Api } from "../../kubernetes/server/api.ts";
import { at, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import { columnsOf } from "../../kubernetes/server/printing/table.ts";
import { memoryApi, TESTER } from "../../kubernetes/server/testing/memory-api.ts";
import { deprecationOf } from "../../kubernetes/server/warnings/index.ts";
import { kinds } from "./kinds.ts";

const MACHINE = { name: "m1", address: "127.0.0.1" };
const containers = [{ name: "app", image: "nginx" }];

describe.each([
  { release: "v1.32.4", isOld: true },
  { release: "v1.36.7", isOld: false },
])("Kubernetes $release", ({ release, isOld }) => {
  let api: Api;
  let cluster: Cluster;
  const create = (plural: string, name: string, spec: object, group = ""): Promise<KubeObject> =>
    api.named(group, plural)!.writes.create("default", { metadata: { name }, spec }, TESTER);
  const accepts = (...what: Parameters<typeof create>): Promise<boolean> =>
    create(...what).then(
      () => true,
      (error: { code: number }) => (error.code === 422 ? false : Promise.reject(error as unknown as Error)),
    );

  beforeEach(async () => {
    api = memoryApi(nodeClock, kinds, { release, plugins: new Set() });
    const access = new InProcessApiAccess(api);
    cluster = new Cluster({
      api: access,
      release,
      mirrored: CACHED_RESOURCES,
      clock: nodeClock,
      draw: seededRandom(1).float,
      log: () => undefined,
    });
    await api.named("", "namespaces")!.writes.create("", { metadata: { name: "default" } }, TESTER);
  });
  afterEach(async () => {
    await cluster.close();
    api.close();
  });

  it("reports the release on a simulated node, and generations in a pod", async () => {
    await create("pods", "web", { containers, nodeName: MACHINE.name });
    const [node, pods] = [new SimulatedNode(cluster, MACHINE), new SimulatedPods(cluster, MACHINE)];
    cluster.start();
    cluster.repeat(async () => Math.min(await node.sync(), await pods.sync()));
    const pod = (): KubeObject | undefined => cluster.get("pods", "default", "web");
    await expect.poll(() => textAt(pod(), "status.podIP"), { timeout: 20_000 }).not.toBe("");
    const generation = isOld ? undefined : 1;
    expect([at(pod(), "metadata.generation"), at(pod(), "status.observedGeneration")]).toEqual([
      generation,
      generation,
    ]);
    expect(at(cluster.get("nodes", "", MACHINE.name), "status.nodeInfo")).toMatchObject({
      kubeletVersion: release,
      kubeProxyVersion: isOld ? release : "",
    });
  }, 60_000);

  it("labels and deprecates Endpoints", async () => {
    await create("services", "web", { selector: { app: "web" }, ports: [{ port: 80 }] });
    cluster.start();
    cluster.repeat(() => syncEndpoints(cluster, new Set()).then(() => 10_000));
    await expect.poll(() => cluster.all("endpoints"), { timeout: 20_000 }).toHaveLength(1);
    expect(cluster.all("endpoints")[0]!.metadata.labels).toEqual(
      isOld ? undefined : { "endpoints.kubernetes.io/managed-by": "endpoint-controller" },
    );
    expect(deprecationOf(api.named("", "endpoints")!.type, release)).toHaveLength(isOld ? 0 : 1);
  }, 60_000);

  it("validates by its own rules", async () => {
    const labels = { app: "db" };
    const set = { selector: { matchLabels: labels }, template: { metadata: { labels }, spec: { containers } } };
    const ingress = [{ from: [{ ipBlock: { cidr: "192.0.2.5/24" } }] }];
    expect([
      await accepts("networkpolicies", "a", { ingress }, "networking.k8s.io"),
      await accepts("statefulsets", "a", { ...set, serviceName: "A" }, "apps"),
      await accepts("statefulsets", "b", { ...set, volumeClaimTemplates: [{ metadata: { name: "a" } }] }, "apps"),
    ]).toEqual([isOld, isOld, isOld]);
    expect(await accepts("services", "1st", { clusterIP: "None" })).toBe(!isOld);
  });

  it("prints its own columns", () => {
    const columns = (plural: string): string =>
      columnsOf(api.named("", plural)!.type, release)
        .map(({ name }) => name)
        .join(" ");
    expect([columns("serviceaccounts"), columns("resourcequotas")]).toEqual(
      isOld ? ["Name Secrets Age", "Name Age Request Limit"] : ["Name Age", "Name Request Limit Age"],
    );
  });

  it("has its own default roles", () => {
    const [, rules] = clusterRolesOf(release).find(([name]) => name === "system:monitoring")!;
    expect(JSON.stringify(rules).includes("/statusz")).toBe(!isOld);
  });

  it("explains a pending pod in its own words", async () => {
    const node = await create("nodes", "m1", {});
    const { why } = decide(await create("pods", "web", { containers }), [{ node, pods: [] }], [], release) as {
      why: string;
    };
    expect(why).toContain(
      isOld
        ? "untolerated taint {node.kubernetes.io/not-ready: }. preemption:"
        : "untolerated taint(s). no new claims to deallocate, preemption:",
    );
  });
});
