/** Two namespaces with the same application, its own definition, and volumes whose data is a directory. */
import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { vi } from "vitest";
import { PATIENCE } from "../real-cluster.ts";
import type { PatchType, UndoCluster } from "./cluster.ts";

/** Stands for the namespace's name, in objects and in the names of cluster-scoped objects. */
export const NS = "xnsx";
const RBAC = "rbac.authorization.k8s.io";

/** Of any shape, as JSON.parse returns it. */
export type Json = ReturnType<typeof JSON.parse>;
/** By ID, which is TYPE/NAME as a plan prints it. */
export type Objects = Record<string, Json>;

export const SETTINGS = "configmaps/settings";
export const LOGIN = "secrets/login";
export const WEB = "deployments.apps/web";
export const STORE = "statefulsets.apps/store";
export const SERVICE = "services/web";
export const ROLE = `roles.${RBAC}/reader`;
export const BINDING = `rolebindings.${RBAC}/team`;
export const DEFINITION = `customresourcedefinitions.apiextensions.k8s.io/dbs.${NS}.example.com`;
export const [DB, OTHER_DB] = ["a", "b"].map((name) => `dbs.${NS}.example.com/${name}`) as [string, string];
export const CLAIM = "persistentvolumeclaims/files";
export const VOLUME = `persistentvolumes/${NS}-files`;
export const NAMESPACE = `namespaces/${NS}`;

const CLUSTER_SCOPED = /^(namespaces|persistentvolumes|customresourcedefinitions)\b/;
const TYPES = [SETTINGS, LOGIN, WEB, STORE, SERVICE, ROLE, BINDING, DB, CLAIM].map((id) => id.split("/")[0]!);
const VOLUMES = { files: "files", "store-0": "data-store-0", "store-1": "data-store-1" };
const CLUSTER_OBJECTS = [
  NAMESPACE,
  DEFINITION,
  ...Object.keys(VOLUMES).map((name) => `persistentvolumes/${NS}-${name}`),
];

export const base64 = (text: string): string => Buffer.from(text).toString("base64");
export const subject = (name: string) => ({ apiGroup: RBAC, kind: "User", name });
export const claimSpec = {
  storageClassName: "",
  accessModes: ["ReadWriteOnce"],
  resources: { requests: { storage: "1Gi" } },
};

/** What the team keeps in its repository. */
export function teamManifests(whenScaled: string): Objects {
  const workload = (name: string, containers: object[]) => ({
    selector: { matchLabels: { app: name } },
    template: { metadata: { labels: { app: name } }, spec: { containers } },
  });
  const env = ["A", "B", "C"].map((name) => ({ name, value: name.toLowerCase() }));
  const text = { type: "string" };
  const users = { type: "array", items: { type: "object", properties: { name: text, role: text } } };
  const spec = { type: "object", properties: { size: text, engine: text, backup: text, spare: text, users } };
  const schema = { openAPIV3Schema: { type: "object", properties: { spec } } };
  const db = () => ({
    apiVersion: `${NS}.example.com/v1`,
    kind: "Db",
    spec: { size: "s", engine: "e", backup: "b", users: [{ name: "u", role: "r" }] },
  });
  const objects: Objects = {
    [DEFINITION]: {
      apiVersion: "apiextensions.k8s.io/v1",
      kind: "CustomResourceDefinition",
      spec: {
        group: `${NS}.example.com`,
        scope: "Namespaced",
        names: { plural: "dbs", singular: "db", kind: "Db" },
        versions: [{ name: "v1", served: true, storage: true, schema }],
      },
    },
    [SETTINGS]: { apiVersion: "v1", kind: "ConfigMap", data: { a: "1", b: "<b> & 'é' 😀", "c.conf": "x\ny\n" } },
    [LOGIN]: { apiVersion: "v1", kind: "Secret", data: { a: base64("1"), b: base64("2"), "c.conf": base64("3") } },
    [WEB]: {
      apiVersion: "apps/v1",
      kind: "Deployment",
      spec: workload("web", [
        { name: "web", image: "web:1", env, args: ["--a=1", "--b=1", "--c=1"] },
        { name: "proxy", image: "proxy:1" },
      ]),
    },
    [STORE]: {
      apiVersion: "apps/v1",
      kind: "StatefulSet",
      spec: {
        ...workload("store", [{ name: "store", image: "store:1" }]),
        podManagementPolicy: "Parallel",
        persistentVolumeClaimRetentionPolicy: { whenScaled },
        volumeClaimTemplates: [{ metadata: { name: "data" }, spec: claimSpec }],
      },
    },
    [SERVICE]: {
      apiVersion: "v1",
      kind: "Service",
      spec: { selector: { app: "web" }, ports: [{ name: "http", port: 80 }] },
    },
    [ROLE]: {
      apiVersion: `${RBAC}/v1`,
      kind: "Role",
      rules: ["pods", "services"].map((name) => ({ apiGroups: [""], resources: [name], verbs: ["get"] })),
    },
    [BINDING]: {
      apiVersion: `${RBAC}/v1`,
      kind: "RoleBinding",
      roleRef: { apiGroup: RBAC, kind: "Role", name: "reader" },
      subjects: [subject("alice"), subject("bob")],
    },
    [DB]: db(),
    [OTHER_DB]: db(),
  };
  for (const [id, object] of Object.entries(objects))
    object.metadata = { name: id.split("/")[1], labels: { team: "t" } };
  return objects;
}

export class Twin {
  constructor(
    readonly cluster: UndoCluster,
    readonly namespace: string,
  ) {}

  async setUp(manifests: Objects, how: Apply, reclaimPolicy: string): Promise<void> {
    await this.create("namespaces", { metadata: { name: NS } });
    for (const [name, claim] of Object.entries(VOLUMES)) {
      const path = join(this.cluster.directory, `${NS}-${name}`);
      mkdirSync(this.real(path));
      writeFileSync(join(this.real(path), "data"), "orders");
      await this.create("persistentvolumes", {
        // With this annotation, the controller manager deletes the directory of a released volume.
        metadata: {
          name: `${NS}-${name}`,
          annotations: { "pv.kubernetes.io/provisioned-by": "kubernetes.io/host-path" },
        },
        spec: {
          capacity: { storage: "1Gi" },
          accessModes: ["ReadWriteOnce"],
          persistentVolumeReclaimPolicy: reclaimPolicy,
          hostPath: { path },
          claimRef: { namespace: NS, name: claim },
        },
      });
    }
    for (const name of [...Object.values(VOLUMES), "data-store-2"])
      await this.create("persistentvolumeclaims", { metadata: { name }, spec: claimSpec });
    const { [DEFINITION]: definition, ...others } = manifests;
    await this.must(this.apply({ [DEFINITION]: definition }, how));
    await vi.waitUntil(async () => (await this.cluster.send("GET", this.url(DB.split("/")[0]!))).ok, PATIENCE);
    await vi.waitFor(() => this.must(this.apply(others, how)), PATIENCE);
    const { apiVersion, kind, metadata } = await this.get(DB);
    const ownerReferences = [{ apiVersion, kind, name: metadata.name, uid: metadata.uid, controller: true }];
    await this.create("secrets", { metadata: { name: "generated", ownerReferences }, data: { key: base64("k") } });
    for (const claim of Object.values(VOLUMES)) await this.bound(claim);
  }

  bound(claim: string): Promise<unknown> {
    return vi.waitUntil(
      async () => (await this.get(`persistentvolumeclaims/${claim}`))?.status.phase === "Bound",
      PATIENCE,
    );
  }

  /** The volumes whose directories still have their data. */
  get volumesWithData(): string[] {
    return Object.keys(VOLUMES).filter((name) =>
      existsSync(join(this.cluster.directory, `${this.namespace}-${name}`, "data")),
    );
  }

  async get(id: string): Promise<Json> {
    const { ok, body } = await this.cluster.send("GET", this.url(id));
    return ok ? body : undefined;
  }

  async create(type: string, object: object): Promise<void> {
    const { ok, body } = await this.cluster.send("POST", this.url(type), this.real(object));
    if (!ok) throw new Error(body.message);
  }

  async patch(id: string, type: PatchType, body: unknown): Promise<boolean> {
    return (await this.cluster.send(type, this.url(id), this.real(body))).ok;
  }

  /** Waits until it is gone. */
  async delete(id: string): Promise<boolean> {
    const { ok } = await this.cluster.send("DELETE", this.url(id));
    await vi.waitUntil(async () => (await this.get(id)) === undefined, PATIENCE);
    return ok;
  }

  /** @returns the IDs of the objects that were refused */
  async apply(objects: Objects, { manager, force = false }: Apply): Promise<string[]> {
    if (manager !== undefined) {
      const refused: string[] = [];
      for (const [id, object] of Object.entries(objects))
        if (!(await this.patch(`${id}?fieldManager=${manager}&force=${force}`, "apply", object))) refused.push(id);
      return refused;
    }
    const input = Object.values(objects)
      .map((object) => JSON.stringify(this.real(object)))
      .join("\n");
    const args = ["-n", this.namespace, "apply", "--validate=false", "--openapi-patch=false", "-o", "name", "-f", "-"];
    const { stdout } = await this.cluster.kubectl(args, { input }).catch((failure: { stdout: string }) => failure);
    const isApplied = ([id, { kind }]: [string, Json]): boolean =>
      new RegExp(`^${kind.toLowerCase()}\\b.*/${this.real(id.split("/")[1]!)}$`, "m").test(stdout);
    return Object.entries(objects).flatMap((entry) => (isApplied(entry) ? [] : entry[0]));
  }

  /** Everything that people have made, without what differs between any two namespaces. */
  async contents(types = TYPES, others = CLUSTER_OBJECTS): Promise<Objects> {
    const found: Objects = {};
    for (const type of types)
      for (const item of (await this.cluster.send("GET", this.url(type))).body.items ?? [])
        found[`${type}/${item.metadata.name}`] = item;
    for (const id of others) found[id] = await this.get(id);
    delete found["configmaps/kube-root-ca.crt"];
    const text = JSON.stringify(found, (field, value) => (ASSIGNED.test(field) ? undefined : value));
    return JSON.parse(text.replaceAll(this.namespace, NS));
  }

  real<T>(value: T): T {
    return JSON.parse(JSON.stringify(value).replaceAll(NS, this.namespace));
  }

  private async must(refused: Promise<string[]>): Promise<void> {
    if ((await refused).length > 0) throw new Error(`refused: ${(await refused).join()}`);
  }

  private url(id: string): string {
    const [type, ...name] = this.real(id).split("/") as [string, ...string[]];
    const [plural, ...group] = type.split(".");
    const root = group.length === 0 ? "/api/v1" : `/apis/${group.join(".")}/v1`;
    return [root, ...(CLUSTER_SCOPED.test(type) ? [] : ["namespaces", this.namespace]), plural, ...name].join("/");
  }
}

/** Without a manager, it is kubectl's client-side apply. */
export interface Apply {
  readonly manager?: string | undefined;
  readonly force?: boolean;
}

/** The last-applied annotation and the managers are compared by their effect on the next apply. */
const ASSIGNED =
  /^(status|uid|resourceVersion|generation|creationTimestamp|managedFields|clusterIPs?|deployment\.kubernetes\.io\/revision|kubectl\.kubernetes\.io\/last-applied-configuration|pv\.kubernetes\.io\/bound-by-controller)$/;
