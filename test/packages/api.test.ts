/**
 * Tests `import { startCluster } from "quorum-lab"`: the examples in docs/reference/test-api.md, and cases that they do not cover.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:https";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { json } from "node:stream/consumers";
import { AdmissionregistrationV1Api, CoreV1Api, KubeConfig } from "@kubernetes/client-node";
import { Etcd3 } from "etcd3";
import { afterAll, afterEach, beforeAll, describe, expect, it, onTestFinished } from "vitest";
import type { Cluster, ClusterOptions, StartCluster } from "../../core/api/contract.ts";
import { selfSigned } from "../../core/base/tls/self-signed.ts";
import { install, isBuilt, linkDependency, needs, project, run } from "./npm.ts";

describe.skipIf(!isBuilt)(`a cluster for tests${needs}`, () => {
  const home = mkdtempSync(join(tmpdir(), "quorum-lab-api-"));
  let directory: string;
  let cluster: Cluster | undefined;
  let client: Etcd3 | undefined;

  const start = async (options?: ClusterOptions): Promise<Cluster> => {
    const api = createRequire(join(directory, "test.js"))("quorum-lab") as { readonly startCluster: StartCluster };
    return (cluster = await api.startCluster(options));
  };

  beforeAll(() => {
    ({ directory } = install(home));
    for (const name of ["etcd3", "vitest", "@kubernetes"]) linkDependency(name, directory);
  });
  afterEach(async () => {
    client?.close();
    await cluster?.stop();
    client = cluster = undefined;
  });
  afterAll(() => rmSync(home, { recursive: true, force: true, maxRetries: 5 }));

  const page = readFileSync(join(project, "docs/reference/test-api.md"), "utf8");
  const examples = [...page.matchAll(/^```js\n([^]*?)^```$/gm)].map(([, text = ""]) => text);
  const runners = { vitest: ["node_modules/vitest/vitest.mjs", "run"], "node:test": ["--test"], "": [] } as const;

  it.each(examples)("runs example %$ of docs/reference/test-api.md", (text) => {
    const runner = text.includes('from "vitest"') ? "vitest" : text.includes('from "node:test"') ? "node:test" : "";
    writeFileSync(join(directory, "example.test.mjs"), text);
    run(process.execPath, [...runners[runner], "example.test.mjs"], directory);
  });

  it.each(["etcd3", "@kubernetes/client-node", "vitest", "node:test"])("has an example with %s", (name) => {
    expect(examples.join("")).toContain(`from "${name}"`);
  });

  it("stays available when a member is killed, and lets it rejoin", async () => {
    const { members, endpoints } = await start();
    const first = await cluster!.leader();
    await cluster!.kill(first);
    const second = await cluster!.leader();
    expect(second).not.toBe(first);
    client = new Etcd3({ hosts: endpoints[members.indexOf(second)]! });
    await client.put("a").value("1");
    client.close();
    await cluster!.restart(first);
    client = new Etcd3({ hosts: endpoints[members.indexOf(first)]! });
    expect(await client.get("a")).toBe("1");
  });

  it("fails requests to an isolated member until the partition is healed", async () => {
    const { endpoints } = await start();
    await cluster!.cut("m3");
    client = new Etcd3({ hosts: endpoints[2]!, defaultCallOptions: () => ({ deadline: Date.now() + 1500 }) });
    await expect(client.get("a")).rejects.toThrow();
    await cluster!.heal();
    // etcd3 retries a failed member only after a backoff.
    await expect.poll(() => client!.get("a")).toBeNull();
  });

  it("emulates etcd 3.6 on request", async () => {
    const { endpoints } = await start({ members: 1, compatibleWith: "3.6" });
    expect(await (await fetch(`${endpoints[0]}/version`)).json()).toMatchObject({ etcdserver: "3.6.14" });
  });

  it("has the Kubernetes namespaces as soon as it has started", async () => {
    client = new Etcd3({ hosts: (await start({ members: 1, kubernetes: true })).endpoints });
    expect(await client.getAll().prefix("/registry/namespaces/").keys()).toContain("/registry/namespaces/default");
  });

  it("calls a webhook of the test", async () => {
    const { endpoints, kubeconfig } = await start({ members: 1, kubernetes: true });
    const host = new URL(endpoints[0]!).hostname;
    const { certificate, key } = selfSigned([host], 1, new Date());
    const webhook = createServer({ cert: certificate, key }, (request, response) => {
      void json(request).then((review) => {
        const { uid } = (review as { request: { uid: string } }).request;
        response.end(JSON.stringify({ response: { uid, allowed: false, status: { message: "denied by the test" } } }));
      });
    });
    onTestFinished(() => webhook.close().closeAllConnections());
    await once(webhook.listen(0, host), "listening");
    const config = new KubeConfig();
    config.loadFromString(kubeconfig!);
    const url = `https://${host}:${(webhook.address() as AddressInfo).port}/`;
    const rules = [{ apiGroups: [""], apiVersions: ["v1"], operations: ["CREATE"], resources: ["secrets"] }];
    const settings = { name: "a.example.com", sideEffects: "None", admissionReviewVersions: ["v1"], rules };
    await config.makeApiClient(AdmissionregistrationV1Api).createValidatingWebhookConfiguration({
      body: {
        metadata: { name: "a" },
        webhooks: [{ ...settings, clientConfig: { url, caBundle: btoa(certificate) } }],
      },
    });
    const secret = { namespace: "default", body: { metadata: { generateName: "a" } } };
    const create = (): Promise<unknown> => config.makeApiClient(CoreV1Api).createNamespacedSecret(secret).catch(String);
    await expect.poll(create, { timeout: 30_000 }).toContain("denied by the test");
  });

  it("rejects an unknown member by name", async () => {
    await expect((await start({ members: 1 })).kill("m2")).rejects.toThrow("unknown host m2");
  });

  it("rejects an invalid cluster size", async () => {
    await expect(start({ members: 10 })).rejects.toThrow("a lab must have 1 to 9 hosts");
  });

  it("stops when its process is killed, and the next cluster removes the leftover files", async () => {
    const temporary = join(home, "tmp");
    mkdirSync(temporary);
    const env = { ...process.env, TMPDIR: temporary };
    const script =
      'import { startCluster } from "quorum-lab"; const cluster = await startCluster({ members: 1 }); console.log(cluster.endpoints[0]);';
    writeFileSync(join(directory, "killed.mjs"), script);
    writeFileSync(join(directory, "next.mjs"), `${script} await cluster.stop();`);
    const child = spawn(process.execPath, ["killed.mjs"], {
      cwd: directory,
      env,
      stdio: ["ignore", "pipe", "inherit"],
    });
    const [line] = (await once(child.stdout, "data")) as [Buffer];
    const health = `${line.toString().trim()}/health`;
    expect((await fetch(health)).ok).toBe(true);
    child.kill("SIGKILL");
    await expect.poll(() => fetch(health).then(String, () => "gone")).toBe("gone");
    expect(readdirSync(temporary)).toHaveLength(1);
    run(process.execPath, ["next.mjs"], directory, { TMPDIR: temporary });
    expect(readdirSync(temporary)).toEqual([]);
  });
});
