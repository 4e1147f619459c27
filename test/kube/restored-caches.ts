/** What a running API server answers after etcd was restored, for apiserver-incidents.test.ts. */
import { text } from "node:stream/consumers";
import { expect } from "vitest";
import { scenario } from "../scenario.ts";
import { textAt } from "../../core/kubernetes/server/objects/kube-object.ts";
import { EVENTUALLY, type IncidentCluster } from "./incident-cluster.ts";

/** No controller lists or watches these. */
const PATH = "/apis/networking.k8s.io/v1/namespaces/default/networkpolicies";
/** More than the API server writes by itself during the tests. */
const LOST_WRITES = 1000;

export function restoreTests(cluster: IncidentCluster): void {
  const { call, code, create, json, names } = cluster;
  const fill = (): Promise<unknown> =>
    Promise.all(Array.from({ length: LOST_WRITES }, () => cluster.put("/filler", "x")));
  const listField = async (query: string, field: string): Promise<string> =>
    textAt(await json("GET", `${PATH}?${query}`), `metadata.${field}`);
  const watched = async (from: string): Promise<string> =>
    cluster.page(`${PATH}?watch=1&timeoutSeconds=1&resourceVersion=${from}`);
  /** the revision of the snapshot's objects, and the last revision before the restore */
  let saved = "";
  let seen = "";
  let token = "";

  scenario("the caches after etcd is restored", 300_000, (step) => {
    step(
      "after a restore without a revision bump, a get reads etcd, and every list reads the stale cache",
      async () => {
        for (const name of ["a", "prices", "z"]) await create(PATH, name);
        saved = await listField("", "resourceVersion");
        await cluster.saveSnapshot();
        await fill();
        await create(PATH, "ghost");
        await call("DELETE", `${PATH}/prices`);
        await expect.poll(() => names(PATH, "resourceVersion=0"), EVENTUALLY).toEqual(["a", "ghost", "z"]);
        await cluster.restoreSnapshot("plain");
        await expect.poll(() => code(`${PATH}/ghost`), EVENTUALLY).toBe(404);
        expect(await code(`${PATH}/prices`)).toBe(200);
        expect(await code(`${PATH}/ghost?resourceVersion=0`)).toBe(200);
        seen = await listField("", "resourceVersion");
        const exact = (revision: string): string => `resourceVersion=${revision}&resourceVersionMatch=Exact`;
        for (const query of ["", "limit=500", "resourceVersion=0", `resourceVersion=${saved}`, exact(seen)])
          expect(await names(PATH, query), query).toEqual(["a", "ghost", "z"]);
        expect(await names(PATH, exact(saved))).toEqual(["a", "prices", "z"]);
        expect(await names(PATH, "fieldSelector=metadata.name=ghost")).toEqual(["ghost"]);
        token = await listField("limit=1", "continue");
        expect(await json("GET", `${PATH}?limit=1&continue=${token}`)).toMatchObject({
          metadata: { resourceVersion: seen, remainingItemCount: 1 },
          items: [{ metadata: { name: "ghost" } }],
        });
        await expect.poll(() => code("/readyz"), EVENTUALLY).toBe(200);
      },
    );

    step("writes then act on etcd's data, and neither lists nor watches show them", async () => {
      await create(PATH, "fresh");
      expect((await call("POST", PATH, { metadata: { name: "prices" } })).code).toBe(409);
      expect((await call("PATCH", `${PATH}/ghost`, { metadata: { labels: { a: "b" } } })).code).toBe(404);
      expect((await call("DELETE", `${PATH}/ghost`)).code).toBe(404);
      expect(await names(PATH)).toEqual(["a", "ghost", "z"]);
      expect(await watched(seen)).toBe("");
    });

    step(
      "the cache gets new writes once etcd has passed its revision, but never the writes that it missed",
      async () => {
        await fill();
        await fill();
        await create(PATH, "later");
        await expect.poll(() => names(PATH, "resourceVersion=0"), EVENTUALLY).toEqual(["a", "ghost", "later", "z"]);
        expect(await names(PATH)).toEqual(["a", "ghost", "later", "z"]);
      },
    );

    step("a restart of the API server refills the cache", async () => {
      await cluster.kill("api");
      await cluster.startApiserver();
      expect(await names(PATH)).toEqual(["a", "fresh", "later", "prices", "z"]);
    });

    step(
      "a restore with a revision bump refills the cache, closes its watches, and expires old revisions",
      async () => {
        const watch = await cluster.open(
          "GET",
          `${PATH}?watch=1&resourceVersion=${await listField("", "resourceVersion")}`,
        );
        cluster.log = "";
        await cluster.restoreSnapshot("bumped", "--bump-revision=1000000", "--mark-compacted");
        expect(await text(watch)).toBe("");
        await expect.poll(() => names(PATH, "resourceVersion=0"), EVENTUALLY).toEqual(["a", "prices", "z"]);
        expect(await names(PATH)).toEqual(["a", "prices", "z"]);
        expect(JSON.parse(await watched(seen))).toMatchObject({
          type: "ERROR",
          object: { code: 410, message: expect.stringContaining(`too old resource version: ${seen} (100`) as unknown },
        });
        expect(await code(`${PATH}?limit=1&continue=${token}`)).toBe(410);
        expect(await json("GET", `${PATH}?resourceVersion=${seen}&resourceVersionMatch=Exact`)).toMatchObject({
          code: 410,
          message: "The resourceVersion for the provided list is too old.",
        });
        for (const line of [
          "watch chan error: etcdserver: mvcc: required revision has been compacted",
          "Terminating all watchers from cacher networkpolicies.networking.k8s.io",
        ])
          await expect.poll(() => cluster.log, EVENTUALLY).toContain(line);
        expect(cluster.log).not.toContain("unexpected ListAndWatch error");
        await expect.poll(() => code("/readyz"), EVENTUALLY).toBe(200);
      },
    );
  });
}
