/** Compares `get` and `serve` with the real API server that wrote a snapshot, and recovers a namespace on that server. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, describe, expect, it, onTestFinished, vi } from "vitest";
import type { KubeObject } from "../../core/kubernetes/schema/index.ts";
import { jsonValue } from "../../core/kubernetes/schema/json-text.ts";
import { at } from "../../core/kubernetes/server/objects/kube-object.ts";
import { quorumLabOrThrow, start } from "../shell/quorum-lab.ts";
import { hasRealCluster, needsRealCluster, PATIENCE, RealCluster } from "./real-cluster.ts";

interface Reply extends KubeObject {
  items: KubeObject[];
  groups: { name: string; versions: { version: string }[]; preferredVersion: { version: string } }[];
  resources: { name: string; verbs: string[] }[];
}

const here = (name: string): string => join(import.meta.dirname, name);
const idOf = ({ apiVersion, kind, metadata }: KubeObject): string =>
  `${apiVersion} ${kind} ${metadata.namespace ?? ""}/${metadata.name}`;
const byId = (objects: readonly KubeObject[]) => new Map(objects.map((object) => [idOf(object), object]));

describe.skipIf(!hasRealCluster)(`a snapshot of a real cluster (${needsRealCluster})`, { timeout: 400_000 }, () => {
  let cluster: RealCluster;
  let snapshot: { file: string; revision: number };
  /** every listable resource in every version, and its objects at the snapshot's revision */
  const truth: { path: string; type: string; preferred: boolean; objects: KubeObject[] }[] = [];
  let beforeDeletion: KubeObject[];

  const json = async (args: readonly string[], kubeconfig?: string): Promise<Reply> =>
    jsonValue((await cluster.kubectl(args, {}, kubeconfig)).stdout) as Reply;
  const backup = (verb: string, ...args: string[]) =>
    quorumLabOrThrow(["backup", verb, snapshot.file, "--encryption-config", cluster.encryptionConfig, ...args]);

  /** Through --raw, so that kubectl changes nothing. The items of a built-in list do not have their type. */
  async function list(path: string, kubeconfig?: string): Promise<KubeObject[]> {
    const { apiVersion, kind, items } = await json(["get", "--raw", path], kubeconfig);
    return items.map((item) => ({ ...item, apiVersion, kind: kind.replace(/List$/, "") }));
  }

  /** The objects of application.yaml, and the claim of its StatefulSet. */
  async function application(): Promise<KubeObject[]> {
    const { items } = await json(["get", "-f", here("application.yaml"), "-o", "json"]);
    return [...items, await json(["get", "-n", "legacy", "pvc", "data-pg-0", "-o", "json"])];
  }

  const untilRunning = () =>
    vi.waitFor(async () => {
      const { items } = await json(["get", "-n", "legacy", "pods", "-o", "json"]);
      const pods = items.map(({ metadata }: KubeObject) => metadata.name!.split("-")[0]);
      expect(pods).toEqual(["debug", "migrate", "pg", "web", "web"]);
      const claim = await json(["get", "-n", "legacy", "pvc", "data-pg-0", "-o", "json"]);
      expect([at(claim, "status.phase"), at(claim, "spec.volumeName")]).toEqual(["Bound", "pv-legacy"]);
    }, PATIENCE);

  beforeAll(async () => {
    cluster = new RealCluster();
    await cluster.start();
    // Repeated, because a custom resource needs its definition to be served, and a pod its service account.
    for (const file of [
      "cluster-objects.yaml",
      "../kube/custom-type.yaml",
      "../kube/all-types.yaml",
      "application.yaml",
    ])
      await vi.waitFor(() => cluster.kubectl(["apply", "-f", here(file)]), PATIENCE);
    await untilRunning();
    beforeDeletion = await application();
    await cluster.kubectl(["delete", "namespace", "legacy", "--timeout=3m"]);
    snapshot = await cluster.snapshot("snapshot.db");

    const { groups } = await json(["get", "--raw", "/apis"]);
    const versions = [
      { base: "/api/v1", suffix: "", preferred: true },
      ...groups.flatMap(({ name, versions, preferredVersion }) =>
        versions.map(({ version }) => ({
          base: `/apis/${name}/${version}`,
          suffix: `.${name}`,
          preferred: version === preferredVersion.version,
        })),
      ),
    ];
    for (const { base, suffix, preferred } of versions) {
      for (const { name, verbs } of (await json(["get", "--raw", base])).resources) {
        if (!verbs.includes("watch")) continue;
        const path = `${base}/${name}`;
        const objects = await list(`${path}?resourceVersion=${snapshot.revision}&resourceVersionMatch=Exact`);
        truth.push({ path, type: name + suffix, preferred, objects });
      }
    }
    expect(new Set(truth.flatMap(({ objects }) => objects.map(({ kind }) => kind))).size).toBeGreaterThan(40);
  }, 600_000);
  afterAll(() => cluster?.close());

  it("check says that it restores, and that the three encryption keys fit", async () => {
    const report = JSON.parse((await backup("check", "--json")).stdout);
    expect(report).toMatchObject({ restores: true, backup: { revision: snapshot.revision, digest: "valid" } });
    for (const cipher of ["aescbc", "aesgcm", "secretbox"]) expect(report.keep.join()).toContain(cipher);
  });

  it("get returns every object field for field as the API server did", async () => {
    const preferred = truth.filter((one) => one.preferred);
    const types = preferred.map(({ type }) => type).join(",");
    const { stdout, stderr } = await backup("get", types, "-A", "-o", "json", "--show-managed-fields");
    expect(stderr).toBe("");
    const seen = byId((jsonValue(stdout) as { items: KubeObject[] }).items);
    const expected = byId(preferred.flatMap(({ objects }) => objects));
    expect([...seen.keys()].sort()).toEqual([...expected.keys()].sort());
    for (const [id, object] of expected) expect(seen.get(id), id).toEqual(object);
  });

  it("serve returns every object in every version field for field as the API server did", async () => {
    const kubeconfig = join(cluster.directory, "served.conf");
    const args = ["backup", "serve", snapshot.file, "--encryption-config", cluster.encryptionConfig];
    const server = start([...args, "--kubeconfig", kubeconfig]);
    onTestFinished(() => server.stop());
    await vi.waitFor(async () => {
      expect(existsSync(kubeconfig)).toBe(true);
      await json(["get", "--raw", "/version"], kubeconfig);
    }, PATIENCE);
    for (const { path, objects } of truth) expect(await list(path, kubeconfig), path).toEqual(objects);
  });

  it("extract of the deleted namespace is applied by the printed commands, and its objects are back", async () => {
    await expect(cluster.kubectl(["get", "namespace", "legacy"])).rejects.toThrow("NotFound");
    await cluster.recover(snapshot.file, ["-n", "legacy"]);
    expect((await application()).map(contentOf)).toEqual(beforeDeletion.map(contentOf));
    await untilRunning();
  });
});

/** An object without what the cluster generates for each new one. */
function contentOf(object: KubeObject): unknown {
  const { metadata, status: _, ...content } = structuredClone(object);
  const generated: Record<string, readonly string[]> = {
    Service: at(object, "spec.clusterIP") === "None" ? [] : ["clusterIP", "clusterIPs"],
    PersistentVolume: ["claimRef"],
    Job: ["selector"],
  };
  for (const field of generated[object.kind] ?? []) delete (content["spec"] as Record<string, unknown>)[field];
  const text = (value: unknown): string =>
    JSON.stringify(value, (_key, one: unknown) => (typeof one === "bigint" ? `${one}n` : one));
  return JSON.parse(
    text({ name: metadata.name, labels: metadata.labels, ...content })
      .replaceAll(metadata.uid!, "<uid>")
      .replace(/kube-api-access-\w+/g, "kube-api-access"),
  );
}
