/**
 * How an API server behaves during incidents. The same expectations apply to ours and to the upstream one with its
 * namespace controller.
 */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { dirname, join } from "node:path";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { type Channel, Client, connectWaitForReady } from "../../core/etcd/client/index.ts";
import { plainAddressBook } from "../../core/base/platform/address-book.ts";
import { newPrivateKey } from "../../core/base/tls/certificate-authority.ts";
import { listAt, textAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { freePorts } from "../peers/harness/ports.ts";
import { run } from "../peers/harness/run.ts";
import { ownProgram, Servers } from "./servers.ts";

type Credentials = { readonly cert: string; readonly key: string } | { readonly token: string };

const kubernetesOwn = process.env["PEER_KUBE_APISERVER"] ?? "";
const MAPS = "/api/v1/namespaces/default/configmaps";
const API_SERVICES = "/apis/apiregistration.k8s.io/v1/apiservices";
const EVENTUALLY = { timeout: 90_000, interval: 200 };

for (const [title, program, isOurs] of [
  ["our kube-apiserver", ownProgram("kube-apiserver"), true],
  ["Kubernetes' own kube-apiserver and kube-controller-manager (PEER_KUBE_APISERVER)", kubernetesOwn, false],
] as const) {
  const manager = join(dirname(program), "kube-controller-manager");

  describe.skipIf(!isOurs && !(program !== "" && existsSync(manager)))(title, { timeout: 300_000 }, () => {
    let servers: Servers;
    let ports: { readonly client: number; readonly peer: number; readonly api: number };
    let admin: Credentials;
    let channel: Channel;
    let etcd: Client;
    let member: ChildProcess;
    let apiserver: ChildProcess;
    let log = "";

    function start(file: string, args: readonly string[]): ChildProcess {
      const child = spawn(file, args, { cwd: servers.directory, stdio: ["ignore", "ignore", "pipe"] });
      child.stderr.setEncoding("utf8").on("data", (part: string) => (log += part));
      servers.keep(child);
      return child;
    }

    async function kill(child: ChildProcess): Promise<void> {
      const exited = once(child, "exit");
      child.kill("SIGKILL");
      await exited;
    }

    function startMember(dataDir: string): void {
      const url = `http://127.0.0.1:${ports.client}`;
      member = start(ownProgram("etcd"), [
        `--data-dir=${dataDir}`,
        `--listen-client-urls=${url}`,
        `--advertise-client-urls=${url}`,
        `--listen-peer-urls=http://127.0.0.1:${ports.peer}`,
      ]);
    }

    async function startApiserver(readyz = "/readyz"): Promise<void> {
      apiserver = start(program, [
        ...[
          `--etcd-servers=http://127.0.0.1:${ports.client}`,
          ...servers.secure(ports.api),
          "--authorization-mode=RBAC",
        ],
        ...[
          "--service-account-issuer=https://kubernetes",
          "--service-account-key-file=sa.key",
          "--service-account-signing-key-file=sa.key",
        ],
      ]);
      await vi.waitFor(async () => expect(await code(readyz)).toBe(200), EVENTUALLY);
    }

    async function call(
      method: string,
      path: string,
      body?: object,
      as = admin,
    ): Promise<{ readonly code: number; readonly text: string }> {
      const headers = {
        "content-type": method === "PATCH" ? "application/merge-patch+json" : "application/json",
        ...("token" in as && { authorization: `Bearer ${as.token}` }),
      };
      const sent = request({
        host: "127.0.0.1",
        port: ports.api,
        method,
        path,
        headers,
        ca: servers.ca,
        agent: false,
        ...as,
      });
      const [response] = (await once(sent.end(JSON.stringify(body)), "response")) as [IncomingMessage];
      return { code: response.statusCode ?? 0, text: await text(response) };
    }

    const json = async (method: string, path: string, body?: object): Promise<unknown> =>
      JSON.parse((await call(method, path, body)).text);
    const code = async (path: string): Promise<number> => (await call("GET", path)).code;
    const create = async (path: string, name: string, more: object = {}): Promise<void> =>
      expect(await call("POST", path, { metadata: { name }, ...more })).toMatchObject({ code: 201 });
    const names = async (path: string): Promise<string[]> =>
      listAt(await json("GET", `${path}?limit=500`), "items").map((one) => textAt(one, "metadata.name"));
    const obstacles = async (namespace: string): Promise<string[]> =>
      listAt(await json("GET", `/api/v1/namespaces/${namespace}`), "status.conditions")
        .filter((one) => textAt(one, "status") === "True")
        .map((one) => `${textAt(one, "type")} ${textAt(one, "reason")} ${textAt(one, "message")}`)
        .sort();
    const put = (key: string, value: string): Promise<unknown> =>
      etcd.put({ key: Buffer.from(key), value: Buffer.from(value) });
    const remove = (key: string): Promise<unknown> => etcd.deleteRange({ key: Buffer.from(key) });

    beforeAll(async () => {
      servers = new Servers();
      const [client, peer, api] = (await freePorts(3)) as [number, number, number];
      ports = { client, peer, api };
      const pair = (admin = servers.issue("admin", ["system:masters"], [], "client"));
      const kubeconfig = {
        clusters: [{ name: "lab", cluster: { server: `https://127.0.0.1:${api}`, "certificate-authority": "ca.crt" } }],
        users: [{ name: "admin", user: { "client-certificate": "admin.crt", "client-key": "admin.key" } }],
        contexts: [{ name: "lab", context: { cluster: "lab", user: "admin" } }],
        "current-context": "lab",
      };
      const files = {
        "sa.key": newPrivateKey().pem,
        "admin.crt": pair.cert,
        "admin.key": pair.key,
        config: JSON.stringify(kubeconfig),
      };
      for (const [name, content] of Object.entries(files)) writeFileSync(join(servers.directory, name), content);
      startMember("data");
      channel = connectWaitForReady([`http://127.0.0.1:${client}`], {
        addressBook: plainAddressBook,
        dialTimeoutMs: 60_000,
      });
      etcd = new Client(channel);
      await startApiserver();
      if (!isOurs)
        start(manager, ["--kubeconfig=config", "--controllers=namespace", "--leader-elect=false", "--secure-port=0"]);
    }, 120_000);

    afterAll(async () => {
      channel.close();
      await kill(apiserver);
      await servers.close();
    }, 60_000);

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
      const expired = servers.issue("late", [], [], "client", new Date(Date.UTC(2001, 0, 1)));
      expect((await call("GET", "/api", undefined, expired)).code).toBe(401);
      expect((await call("GET", "/api", undefined, { token: "wrong" })).code).toBe(401);
      await expect
        .poll(() => log, EVENTUALLY)
        .toContain('"Unable to authenticate the request" err="invalid bearer token"');
      expect(log).toMatch(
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
      expect(status).toEqual({ kind: "Status", apiVersion: "v1", metadata: {}, status: "Failure", message, code: 500 });
    });

    it("/metrics has the size of the database, etcd's latency, the lifetimes of certificates and decoding errors", async () => {
      const metrics = (await call("GET", "/metrics")).text;
      expect(metrics).toMatch(/^apiserver_storage_size_bytes\{storage_cluster_id="etcd-0"\} [1-9]/m);
      expect(metrics).toMatch(
        /^etcd_request_duration_seconds_bucket\{operation="create",type="configmaps",le="\+Inf"\} [1-9]/m,
      );
      expect(metrics).toMatch(/^apiserver_client_certificate_expiration_seconds_bucket\{le="0"\} 1$/m);
      expect(metrics).toMatch(/^apiserver_storage_decode_errors_total\{resource="configmaps"\} [1-9]/m);
    });

    it("after a restore without a revision bump lists are stale until the API server restarts", async () => {
      // these have not been listed or watched yet
      const path = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies";
      const tool = (name: string, ...args: string[]): Promise<unknown> =>
        run(ownProgram(name), args, { cwd: servers.directory });
      await tool("etcdctl", `--endpoints=127.0.0.1:${ports.client}`, "snapshot", "save", "backup.db");
      await Promise.all(Array.from({ length: 1000 }, () => put("/filler", "x")));
      await create(path, "ghost");
      await tool("etcdutl", "snapshot", "restore", "backup.db", "--data-dir=restored");
      await expect.poll(() => code(`${path}/ghost?resourceVersion=0`), EVENTUALLY).toBe(200);
      await kill(member);
      startMember("restored");
      await expect.poll(() => code(`${path}/ghost`), EVENTUALLY).toBe(404);
      await create(path, "fresh");
      expect(await names(path)).toEqual(["ghost"]);
      await kill(apiserver);
      await startApiserver();
      expect(await names(path)).toEqual(["fresh"]);
    });

    it("a Secret that cannot be decrypted keeps a starting server from being ready, and the log names it", async () => {
      const key = "/registry/secrets/default/locked";
      const why = "identity transformer tried to read encrypted data";
      await kill(apiserver);
      await put(key, "k8s:enc:aescbc:v1:key1:0123456789abcdef0123456789abcdef");
      await startApiserver("/livez");
      const failing = async (): Promise<unknown> => (await call("GET", "/readyz")).text.match(/^\[-\].*/gm);
      await expect.poll(failing, EVENTUALLY).toEqual(["[-]informer-sync failed: reason withheld"]);
      await expect
        .poll(async () => (await call("GET", "/readyz/informer-sync")).text, EVENTUALLY)
        .toContain("1 informers not started yet: [*v1.Secret]");
      const line = `cacher (secrets): unexpected ListAndWatch error: failed to list *core.Secret: unable to transform key "${key}": ${why}; reinitializing...`;
      await expect.poll(() => log.split(line).length - 1, EVENTUALLY).toBeGreaterThan(2);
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
