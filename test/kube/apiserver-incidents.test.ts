/**
 * How an API server behaves during incidents. The same expectations apply to ours and to the upstream one with its
 * namespace controller, which runs on real etcd 3.6.
 */
import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { listAt, textAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { isBuilt, needsRelease, newestOf } from "../peers/real-etcd/releases.ts";
import { expectLoadedHash, healthPageTests } from "./health-pages.ts";
import { EVENTUALLY, IncidentCluster } from "./incident-cluster.ts";
import { restoreTests } from "./restored-caches.ts";
import { ownProgram } from "./servers.ts";

const kubernetesOwn = process.env["PEER_KUBE_APISERVER"] ?? "";
const manager = join(dirname(kubernetesOwn), "kube-controller-manager");
const etcd = newestOf("3.6");
const realProgram = (name: string): string =>
  name === "kube-apiserver" ? kubernetesOwn : join(dirname(etcd.etcd), name);
const MAPS = "/api/v1/namespaces/default/configmaps";
const API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";

const expiredCertificate = ({ servers }: IncidentCluster) =>
  servers.issue("late", [], [], "client", new Date(Date.UTC(2001, 0, 1)));

/** A cluster for the tests of the current `describe`. */
function withCluster(isOurs: boolean): IncidentCluster {
  const cluster = new IncidentCluster(isOurs ? ownProgram : realProgram);
  beforeAll(async () => {
    await cluster.start();
    if (!isOurs)
      cluster.spawn(manager, [
        "--kubeconfig=config",
        "--controllers=namespace",
        "--leader-elect=false",
        "--secure-port=0",
      ]);
  }, 120_000);
  afterAll(() => cluster.close(), 60_000);
  return cluster;
}

for (const [title, isOurs] of [
  ["our kube-apiserver", true],
  [`Kubernetes' own kube-apiserver and kube-controller-manager (PEER_KUBE_APISERVER; ${needsRelease(etcd)})`, false],
] as const) {
  const isSkipped = !isOurs && !(kubernetesOwn !== "" && existsSync(manager) && isBuilt(etcd));
  describe.skipIf(isSkipped)(title, { timeout: 300_000 }, () => {
    const cluster = withCluster(isOurs);
    const { call, code, create, json, names, put, remove } = cluster;
    const obstacles = async (namespace: string): Promise<string[]> =>
      listAt(await json("GET", `/api/v1/namespaces/${namespace}`), "status.conditions")
        .filter((one) => textAt(one, "status") === "True")
        .map((one) => `${textAt(one, "type")} ${textAt(one, "reason")} ${textAt(one, "message")}`)
        .sort();

    it.concurrent('the "kubernetes" Service is recreated after deletion', async ({ expect: expectHere }) => {
      const path = "/api/v1/namespaces/default/services/kubernetes";
      await expectHere.poll(async () => (await call("DELETE", path)).code, EVENTUALLY).toBe(200);
      await expectHere.poll(() => code(path), EVENTUALLY).toBe(200);
    });

    it.concurrent("a namespace reports the finalizer that blocks it; objects left by a forced finalize cannot be changed", async ({
      expect: expectHere,
    }) => {
      await create("/api/v1/namespaces", "held");
      await create("/api/v1/namespaces/held/configmaps", "c", {
        metadata: { name: "c", finalizers: ["example.com/hold"] },
      });
      await call("DELETE", "/api/v1/namespaces/held");
      await expectHere
        .poll(() => obstacles("held"), EVENTUALLY)
        .toEqual([
          "NamespaceContentRemaining SomeResourcesRemain Some resources are remaining: configmaps. has 1 resource instances",
          "NamespaceFinalizersRemaining SomeFinalizersRemain Some content in the namespace has finalizers remaining: example.com/hold in 1 resource instances",
        ]);
      const label = (): Promise<unknown> =>
        json("PATCH", "/api/v1/namespaces/held/configmaps/c", { metadata: { labels: { a: "b" } } });
      expectHere(await label()).toMatchObject({ kind: "ConfigMap" });
      await call("PUT", "/api/v1/namespaces/held/finalize", {
        ...((await json("GET", "/api/v1/namespaces/held")) as object),
        spec: { finalizers: [] },
      });
      await expectHere.poll(label, EVENTUALLY).toMatchObject({ code: 404, message: 'namespaces "held" not found' });
      expectHere((await call("DELETE", "/api/v1/namespaces/held/configmaps/c")).code).toBe(200);
    });

    it("the built-in groups are local APIServices", async () => {
      expect(await json("GET", `${API_SERVICES}/v1.apps`)).toMatchObject({
        spec: { group: "apps", groupPriorityMinimum: 17_800, versionPriority: 15 },
        status: { conditions: [{ type: "Available", status: "True", reason: "Local" }] },
      });
      expect(await names(API_SERVICES)).toEqual(
        expect.arrayContaining(["v1.", "v1.batch", "v2.autoscaling", "v1.rbac.authorization.k8s.io"]),
      );
    });

    it("an unavailable APIService blocks namespace deletion until it is deleted", async () => {
      const path = `${API_SERVICES}/v1beta1.metrics.k8s.io`;
      const available = async (): Promise<unknown> => listAt(await json("GET", path), "status.conditions")[0];
      const service = { name: "gone", namespace: "kube-system" };
      const spec = {
        group: "metrics.k8s.io",
        version: "v1beta1",
        groupPriorityMinimum: 100,
        versionPriority: 100,
        insecureSkipTLSVerify: true,
        service,
      };
      await create(API_SERVICES, "v1beta1.metrics.k8s.io", { spec });
      await expect.poll(available, EVENTUALLY).toMatchObject({
        status: "False",
        reason: "ServiceNotFound",
        message: 'service/gone in "kube-system" is not present',
      });
      await expect
        .poll(() => call("GET", "/apis/metrics.k8s.io/v1beta1"), EVENTUALLY)
        .toEqual({ code: 503, text: "service unavailable\n" });
      await create("/api/v1/namespaces", "empty");
      await call("DELETE", "/api/v1/namespaces/empty");
      await expect
        .poll(() => obstacles("empty"), EVENTUALLY)
        .toEqual([
          "NamespaceDeletionDiscoveryFailure DiscoveryFailed Discovery failed for some groups, 1 failing: unable to retrieve the complete list of server APIs: " +
            "metrics.k8s.io/v1beta1: stale GroupVersion discovery: metrics.k8s.io/v1beta1",
        ]);
      await call("DELETE", path);
      await expect.poll(() => code("/api/v1/namespaces/empty"), EVENTUALLY).toBe(404);
    });

    it("logs why a client's credentials were rejected", async () => {
      expect((await call("GET", "/api", undefined, expiredCertificate(cluster))).code).toBe(401);
      expect((await call("GET", "/api", undefined, { token: "wrong" })).code).toBe(401);
      await expect
        .poll(() => cluster.log, EVENTUALLY)
        .toContain('"Unable to authenticate the request" err="invalid bearer token"');
      expect(cluster.log).toMatch(
        /"Unable to authenticate the request" err="verifying certificate SN=\d+, SKID=[\dA-F:]*, AKID=[\dA-F:]* failed: x509: certificate has expired/,
      );
    });

    it.each([
      ["k8s\0\x0e\x0e\x0e", "proto: wrong wireType = 6 for field TypeMeta"],
      ["k8s\0\x0c", "proto: Unknown: wiretype end group for non-group"],
      ["k8s\0\x0a\x20ab", "unexpected EOF"],
      ["k8s\0", "empty body"],
    ])("a value that is not an object is a decoding error: %j", async (value, message) => {
      await put("/registry/configmaps/default/damaged", value);
      const status = await json("GET", `${MAPS}/damaged`);
      await remove("/registry/configmaps/default/damaged");
      expect(status).toEqual({
        kind: "Status",
        apiVersion: "v1",
        metadata: {},
        status: "Failure",
        message,
        code: 500,
      });
    });

    healthPageTests(cluster);
  });

  describe.skipIf(isSkipped)(`${title}, with new counters`, { timeout: 300_000 }, () => {
    const cluster = withCluster(isOurs);

    it("/metrics has the size of the database, etcd's latency, the lifetimes of certificates and decoding errors", async () => {
      await cluster.create(MAPS, "counted");
      await cluster.call("GET", "/api", undefined, expiredCertificate(cluster));
      await cluster.put("/registry/configmaps/default/damaged", "k8s\0");
      await cluster.call("GET", `${MAPS}/damaged`);
      const metrics = await cluster.page("/metrics");
      expect(metrics).toMatch(/^apiserver_storage_size_bytes\{storage_cluster_id="etcd-0"\} [1-9]/m);
      expect(metrics).toMatch(
        /^etcd_request_duration_seconds_bucket\{group="",operation="create",resource="configmaps",le="\+Inf"\} [1-9]/m,
      );
      expect(metrics).toMatch(/^apiserver_client_certificate_expiration_seconds_bucket\{le="0"\} 1$/m);
      expect(metrics).toMatch(/^apiserver_storage_decode_errors_total\{group="",resource="configmaps"\} [1-9]/m);
      expect(metrics).toMatch(/^apiserver_resource_objects\{group="apps",resource="deployments"\} 0/m);
      expect(metrics).toMatch(/^apiserver_storage_objects\{resource="deployments.apps"\} 0/m);
    });
  });

  describe.skipIf(isSkipped)(`${title}, on a restored etcd`, () => restoreTests(withCluster(isOurs)));

  describe.skipIf(isSkipped)(`${title}, after a restart`, { timeout: 300_000 }, () => {
    const cluster = withCluster(isOurs);
    const { code, json, page, put, remove } = cluster;

    it("/metrics has the hash of an encryption configuration that is not reloaded", async () => {
      await cluster.kill("api");
      await cluster.startApiserver();
      await expectLoadedHash(cluster);
    });

    it("a Secret that cannot be decrypted keeps a starting server from being ready, and the log names it", async () => {
      const key = "/registry/secrets/default/locked";
      const why = "identity transformer tried to read encrypted data";
      await cluster.kill("api");
      await put(key, "k8s:enc:aescbc:v1:key1:0123456789abcdef0123456789abcdef");
      await cluster.startApiserver("/livez", "--storage-initialization-timeout=2s");
      await expect
        .poll(() => cluster.log, EVENTUALLY)
        .toContain("Deadline exceeded while waiting for storage readiness... ignoring");
      const failing = async (): Promise<unknown> => (await page("/readyz")).match(/^\[-\].*/gm);
      await expect.poll(failing, EVENTUALLY).toEqual(["[-]informer-sync failed: reason withheld"]);
      await expect
        .poll(() => page("/readyz/informer-sync"), EVENTUALLY)
        .toContain("1 informers not started yet: [*v1.Secret]");
      const line = `cacher (secrets): unexpected ListAndWatch error: failed to list *core.Secret: unable to transform key "${key}": ${why}; reinitializing...`;
      await expect.poll(() => cluster.log.split(line).length - 1, EVENTUALLY).toBeGreaterThan(2);
      expect(await json("GET", "/api/v1/secrets?limit=500")).toMatchObject({
        message: `Internal error occurred: unable to transform key "${key}": ${why}`,
      });
      expect(await json("GET", "/api/v1/namespaces/default/secrets/locked")).toMatchObject({
        message: `Internal error occurred: ${why}`,
      });
      await remove(key);
      await expect.poll(() => code("/readyz"), EVENTUALLY).toBe(200);
    });
  });
}
