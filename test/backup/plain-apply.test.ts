/** Applies an export as people do who read no note: on a real cluster that has moved on, and on one that is empty. */
import { afterAll, beforeAll, describe, expect, it, vi } from "vitest";
import { quote } from "../../core/base/text/shell-quote.ts";
import { QUORUM_LAB } from "../shell/quorum-lab.ts";
import { hasRealCluster, needsRealCluster, PATIENCE, RealCluster } from "./real-cluster.ts";

const VERBS = ["apply", "apply --server-side", "apply --server-side --force-conflicts", "create"];
const EXPORTS = {
  namespace: "-n shop",
  volume: "pv data",
  "custom objects": "dbs -n shop",
  "an object of a deleted namespace": "-n gone cm a",
  "a deleted owner": "-n shop cm owner",
};
const fileOf = (name: string): string => quote(`${name}.yaml`);

const definition = (fields: string): string => `
{apiVersion: apiextensions.k8s.io/v1, kind: CustomResourceDefinition, metadata: {name: dbs.example.com},
 spec: {group: example.com, scope: Namespaced, names: {plural: dbs, kind: Db}, versions: [{name: v1, served: true,
  storage: true, schema: {openAPIV3Schema: {type: object, properties: {spec: {type: object, properties: {${fields}}}}}}}]}}`;
const db = (namespace: string, spec: string): string =>
  `{apiVersion: example.com/v1, kind: Db, metadata: {name: a, namespace: ${namespace}}, spec: {${spec}}}`;
const claim = (namespace: string): string =>
  `{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: ${namespace}},
    spec: {volumeName: data, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}`;
const VOLUME = `{apiVersion: v1, kind: PersistentVolume, metadata: {name: data},
  spec: {accessModes: [ReadWriteOnce], capacity: {storage: 1Gi}, hostPath: {path: /data}}}`;

describe.skipIf(!hasRealCluster)(`an export on a real cluster (${needsRealCluster})`, { timeout: 300_000 }, () => {
  let cluster: RealCluster;
  const commands = new Map<string, string>();

  const out = async (script: string): Promise<string> => (await cluster.shell(script)).stdout;
  const apply = (...objects: string[]) =>
    vi.waitFor(() => cluster.kubectl(["apply", "-f", "-"], { input: `---\n${objects.join("\n---\n")}` }), PATIENCE);
  const until = (words: string, value: string) =>
    vi.waitFor(async () => expect(await out(`kubectl get ${words}`)).toBe(value), PATIENCE);
  const isBound = (namespace: string) => until(`-n ${namespace} pvc data -o 'jsonpath={.status.phase}'`, "Bound");

  beforeAll(async () => {
    cluster = new RealCluster();
    await cluster.start();
    await cluster.shell("for name in shop bank gone; do kubectl create namespace $name; done");
    await apply(definition("engine: {type: string}"), VOLUME, claim("shop"), db("shop", "engine: pg"));
    await isBound("shop");
    const uid = await out("kubectl -n shop create configmap owner -o 'jsonpath={.metadata.uid}'");
    await apply(`{apiVersion: v1, kind: Secret, stringData: {password: old}, metadata: {name: owned, namespace: shop,
      ownerReferences: [{apiVersion: v1, kind: ConfigMap, name: owner, uid: ${uid}, controller: true}]}}`);
    await cluster.shell(`
      kubectl -n gone create configmap a
      kubectl -n shop delete configmap owner --cascade=foreground
      kubectl delete namespace gone`);
    const { file } = await cluster.snapshot("old.db");
    const extract = [QUORUM_LAB, "backup", "extract", file, "--encryption-config", cluster.encryptionConfig];
    for (const [name, words] of Object.entries(EXPORTS)) {
      await cluster.shell(`${extract.map(quote).join(" ")} ${words} > ${fileOf(name)}`);
      // From the file, because it travels alone.
      commands.set(name, await out(`sed -n 's/^#   //p' ${fileOf(name)}`));
    }
  }, 600_000);
  afterAll(() => cluster?.close());

  const empty = () =>
    cluster.shell(`
      kubectl delete --ignore-not-found namespace shop bank gone
      kubectl delete --ignore-not-found crd/dbs.example.com pv/data`);

  it("changes nothing that was not selected, in a cluster that has moved on", async () => {
    await empty();
    await cluster.shell("for name in shop bank; do kubectl create namespace $name; done");
    await apply(
      definition("engine: {type: string}, backups: {type: string}"),
      db("bank", "engine: pg, backups: hourly"),
      VOLUME,
      claim("bank"),
      "{apiVersion: v1, kind: Namespace, metadata: {name: gone, labels: {team: new}}}",
      "{apiVersion: v1, kind: Secret, stringData: {password: new}, metadata: {name: owned, namespace: shop}}",
    );
    await isBound("bank");
    const unselected = () =>
      out(`kubectl -n bank get -o yaml --show-managed-fields crd/dbs.example.com pv/data ns/gone db/a pvc/data
           kubectl -n shop get -o yaml --show-managed-fields secret/owned`);
    const before = await unselected();
    for (const name of Object.keys(EXPORTS))
      for (const command of [...VERBS.map((verb) => `kubectl ${verb} -f ${fileOf(name)}`), commands.get(name)!]) {
        await cluster.shell(`${command.trim()} || true`);
        expect(await unselected(), command).toBe(before);
      }
    await cluster.shell("kubectl -n shop get db/a pvc/data configmap/owner; kubectl -n gone get configmap a");
  });

  it("creates the selected objects in an empty cluster, and its command adds what they need", async () => {
    await empty();
    for (const verb of VERBS) {
      const printed = await out(`kubectl ${verb} -f namespace.yaml 2>&1 || true`);
      expect(printed, verb).toMatch(/no matches for kind "Db"|could not find the requested resource/);
      await cluster.shell(`kubectl ${verb} -f ${fileOf("a deleted owner")}`);
      expect(await out("kubectl -n shop get secret owned -o 'jsonpath={.data.password}'"), verb).toBe(btoa("old"));
      await cluster.shell("kubectl -n shop delete pvc/data secret/owned configmap/owner");
      if (verb !== VERBS.at(-1)) await cluster.shell("kubectl delete namespace shop");
    }
    expect(await out("kubectl get crd,pv -o name")).toBe("");
    for (const command of commands.values()) await cluster.shell(command);
    await isBound("shop");
    await cluster.shell("kubectl -n shop get db/a secret/owned; kubectl -n gone get configmap a");
  });

  it("overwrites a selected object although the user's kuberc makes every apply server-side", async () => {
    await empty();
    await cluster.shell(commands.get("namespace")!);
    const kuberc = `{apiVersion: kubectl.config.k8s.io/v1beta1, kind: Preference,
      defaults: [{command: apply, options: [{name: server-side, default: "true"}]}]}`;
    await cluster.shell(`
      kubectl -n shop patch db a --type=merge -p '{"spec":{"engine":"other"}}'
      echo ${quote(`---\n${kuberc}`)} > kuberc`);
    await expect(cluster.shell("KUBERC=kuberc kubectl apply -f namespace.yaml")).rejects.toThrow("conflict");
    await cluster.shell(`export KUBERC=kuberc; ${commands.get("namespace")}`);
    expect(await out("kubectl -n shop get db a -o 'jsonpath={.spec.engine}'")).toBe("pg");
  });
});
