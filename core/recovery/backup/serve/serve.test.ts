/** Tests the served API over HTTPS. test/backup/serve.e2e.test.ts has the real clients. */
import { once } from "node:events";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { afterAll, beforeAll, describe, expect, it } from "vitest";
import { readAccess } from "../../../kubernetes/client/kubeconfig.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { TestBackups, type Write } from "../testing/backups.ts";
import { type BackupServer, serveBackup } from "./index.ts";

const TABLE = "application/json;as=Table;v=v1;g=meta.k8s.io";
const METADATA = "application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;g=meta.k8s.io;v=v1";

interface Options {
  readonly server?: BackupServer;
  readonly method?: string;
  readonly accept?: string;
  readonly authorization?: string;
}

describe("a served backup", () => {
  const backups = new TestBackups();
  const servers: BackupServer[] = [];
  const failures: unknown[] = [];
  let plain: BackupServer;

  async function start(path: string | Promise<string>, revision?: number): Promise<BackupServer> {
    const onError = (_: string, error: unknown): number => failures.push(error);
    servers.push(await serveBackup(await backups.open(path), { revision, onError }));
    return servers.at(-1)!;
  }

  async function open(path: string, options: Options = {}): Promise<IncomingMessage> {
    const { server = plain, method, accept = "*/*", authorization = `Bearer ${server.token}` } = options;
    const { ca } = readAccess("config", () => server.kubeconfig);
    const sent = request(server.url + path, { ca, method, agent: false, headers: { accept, authorization } }).end();
    return ((await once(sent, "response")) as [IncomingMessage])[0];
  }

  async function ask(path: string, options?: Options): Promise<{ code: number; warning: string; body: unknown }> {
    const response = await open(path, options);
    const { statusCode, headers } = response;
    return { code: statusCode!, warning: headers.warning ?? "", body: JSON.parse(await text(response)) };
  }

  const names = ({ body }: { body: unknown }, field = "items"): string[] =>
    listAt(body, field).map((item) => textAt(item, "metadata.name") || textAt(item, "name"));

  beforeAll(async () => void (plain = await start(backups.fixture("plain"))));
  afterAll(async () => {
    for (const server of servers) await server.close();
    backups.close();
    expect(failures).toEqual([]);
  });

  it("answers nothing without the token", async () => {
    expect(plain.url).toMatch(/^https:\/\/127\.0\.0\.1:\d+$/);
    for (const authorization of ["", "Bearer ", "Bearer wrong", `Bearer ${plain.token}0`, `Basic ${plain.token}`])
      for (const path of ["/version", "/healthz", "/api/v1/secrets"])
        expect(await ask(path, { authorization })).toMatchObject({ code: 401, body: { reason: "Unauthorized" } });
  });

  it("is ready", async () => {
    expect(await text(await open("/readyz?verbose"))).toBe("[+]ping ok\nreadyz check passed\n");
  });

  it("refuses every write, and whatever needs the cluster", async () => {
    const pod = "/api/v1/namespaces/shop/pods/pg-0";
    const readOnly = { kind: "Status", message: expect.stringContaining("read-only backup") as string };
    for (const method of ["POST", "PUT", "PATCH", "DELETE"])
      expect(await ask(pod, { method })).toMatchObject({ code: 405, body: readOnly });
    for (const subresource of ["log", "exec", "proxy/metrics"])
      expect(await ask(`${pod}/${subresource}`)).toMatchObject({ code: 400, body: readOnly });
  });

  it("has discovery and the cluster's version", async () => {
    expect((await ask("/version")).body).toMatchObject({ major: "1", minor: "34", gitVersion: "v1.34.3" });
    expect((await ask("/apis/shop.example.com")).body).toMatchObject({
      preferredVersion: { version: "v1" },
      versions: [{ version: "v1" }, { version: "v1beta1" }],
    });
    const versions = listAt((await ask("/apis")).body, "groups").flatMap((group) => listAt(group, "versions"));
    expect(versions.map((one) => textAt(one, "groupVersion")).filter((one) => /alpha|beta/.test(one))).toEqual([
      "shop.example.com/v1beta1",
    ]);
    for (const path of ["/apis/metrics.k8s.io/v1beta1/pods", "/api/v1/pods/pg-0", "/api/v1/namespaces/shop/nodes"])
      expect((await ask(path)).code).toBe(404);
  });

  it("lists a removed resource only if the backup has objects of it", async () => {
    const policy = { apiVersion: "policy/v1beta1", kind: "PodSecurityPolicy", metadata: { name: "old" } };
    const namespace = { apiVersion: "v1", kind: "Namespace", metadata: { name: "default" } };
    const server = await start(
      backups.snapshot([
        ["/registry/namespaces/default", namespace],
        ["/registry/podsecuritypolicy/old", JSON.stringify(policy)],
      ]),
    );
    expect((await ask("/apis/policy/v1beta1")).code).toBe(404);
    expect(names(await ask("/apis/policy/v1beta1", { server }), "resources")).toEqual(["podsecuritypolicies"]);
    expect(names(await ask("/apis/policy/v1beta1/podsecuritypolicies", { server }))).toEqual(["old"]);
    expect((await ask("/version", { server })).body).toMatchObject({ gitVersion: "v0.0.0-unknown" });
  });

  it("lists in pages, with selectors", async () => {
    for (const selector of ["", "labelSelector=app%3Dweb&fieldSelector=metadata.namespace!%3Dshop"]) {
      const paged: string[] = [];
      let next = "";
      do {
        const page = await ask(`/api/v1/pods?${selector}&limit=5&continue=${next}`);
        expect(names(page).length).toBeLessThanOrEqual(5);
        paged.push(...names(page));
        next = textAt(page.body, "metadata.continue");
      } while (next !== "");
      expect(paged).toEqual(names(await ask(`/api/v1/pods?${selector}`)));
      expect(paged.length).toBeGreaterThan(5);
      expect(paged.includes("pg-0")).toBe(selector === "");
    }
    expect((await ask("/api/v1/pods?fieldSelector=spec.color%3Dred")).code).toBe(400);
    expect((await ask("/api/v1/pods?resourceVersion=5&resourceVersionMatch=Exact")).code).toBe(410);
  });

  it("answers in JSON when protobuf is preferred", async () => {
    const accept = "application/vnd.kubernetes.protobuf, application/json";
    expect((await ask("/api/v1/nodes/worker-1", { accept })).body).toMatchObject({ kind: "Node" });
    expect((await ask("/api/v1/nodes?limit=1", { accept: METADATA })).body).toMatchObject({
      kind: "PartialObjectMetadataList",
      metadata: { remainingItemCount: 2 },
      items: [{ kind: "PartialObjectMetadata", metadata: { name: "worker-1" } }],
    });
  });

  it("sends a watch its initial events, and keeps it open until its timeout", async () => {
    const query = "watch=true&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true";
    const response = await open(`/api/v1/nodes?${query}`);
    const events: unknown[] = [];
    for await (const line of createInterface(response)) if (events.push(JSON.parse(line)) === 4) break;
    expect(events.map((event) => at(event, "type"))).toEqual(["ADDED", "ADDED", "ADDED", "BOOKMARK"]);
    expect(at(events[3], "object.metadata.annotations")).toEqual({ "k8s.io/initial-events-end": "true" });
    expect(response.complete).toBe(false);
    response.destroy();
    expect(await text(await open(`/api/v1/nodes?watch=1&resourceVersion=${plain.revision}&timeoutSeconds=1`))).toBe("");
    expect((await ask("/api/v1/nodes?watch=1&resourceVersion=5")).body).toMatchObject({ object: { code: 410 } });
  });

  it("serves an earlier revision", async () => {
    const path = backups.fixture("plain");
    const [deleted] = (await backups.open(path)).objects.list("configmaps", { namespace: "shop", show: "deleted" });
    const flags = "/api/v1/namespaces/shop/configmaps/feature-flags";
    expect((await ask(flags)).code).toBe(404);
    expect((await ask(flags, { server: await start(path, deleted!.deletedAt - 1) })).code).toBe(200);
    expect(names(await ask("/apis", { server: await start(path, 100) }), "groups")).not.toContain("shop.example.com");
  });

  it("names what it cannot decrypt in a warning, and never sends it as an empty object", async () => {
    const server = await start(backups.fixture("encrypted"));
    const secrets = "/api/v1/namespaces/shop/secrets";
    const warning = expect.stringMatching(/^299 - ".*shop\/db-password.* encrypted with/) as string;
    expect(await ask(secrets, { server })).toMatchObject({ warning, body: { items: [] } });
    expect(await ask(`${secrets}/db-password`, { server })).toMatchObject({ code: 500 });
    expect(await ask(`${secrets}/db-password`, { server, accept: TABLE })).toMatchObject({
      warning,
      body: { rows: [{ cells: ["db-password", "<encrypted>", "<encrypted>", "<encrypted>"] }] },
    });
  });

  it("streams a list that exceeds its buffer, and still warns about the last object", async () => {
    const data = { text: "x".repeat(1_000_000) };
    const writes = Array.from({ length: 20 }, (_, index): Write => {
      const object: KubeObject = { apiVersion: "v1", kind: "ConfigMap", metadata: { name: `c${index}` }, data };
      return [`/registry/configmaps/default/c${index}`, object];
    });
    const server = await start(backups.snapshot([...writes, ["/registry/configmaps/default/z", "garbage"]]));
    const { warning, body } = await ask("/api/v1/configmaps", { server });
    expect(warning).toContain("default/z");
    expect(listAt(body, "items").map((item) => textAt(item, "data.text").length)).toEqual(writes.map(() => 1_000_000));
  });

  it("refuses a database without Kubernetes, and a port that is taken", async () => {
    await expect(start(backups.snapshot([["a", "b"]]))).rejects.toThrow("has no Kubernetes objects");
    const options = { port: Number(new URL(plain.url).port), onError: () => undefined };
    await expect(serveBackup(await backups.open(backups.fixture("plain")), options)).rejects.toThrow(/cannot listen/);
  });
});
