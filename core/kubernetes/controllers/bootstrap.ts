/**
 * Creates the initial objects of a cluster: system namespaces, the "kubernetes" Service, roles and bindings (kubernetes
 * pkg/controlplane).
 */
import { type JsonMap, listAt } from "../server/objects/kube-object.ts";
import { SYSTEM_CLASSES } from "../server/admission/pod-priority.ts";
import { CLUSTER_BINDINGS, clusterRolesOf, ROLES } from "./bootstrap-policy.ts";
import type { Cluster } from "./cluster.ts";
import { registerLocalApiServices } from "./local-api-services.ts";

export interface ApiAddress {
  /** add missing permissions to existing roles */
  readonly updatesRoles: boolean;
  readonly port: number;
  readonly serviceAddress: string;
  /** settings for extension API servers: --client-ca-file and --requestheader-*; "" if unset */
  readonly authentication: Readonly<Record<string, string>>;
}

const NAMESPACES = ["kube-system", "default", "kube-public", "kube-node-lease"];
const NAME = "kube-apiserver";
const GROUP = "rbac.authorization.k8s.io";
const VERSION = `${GROUP}/v1`;
const LABELS = { "kubernetes.io/bootstrapping": "rbac-defaults" };
const AUTOUPDATE = "rbac.authorization.kubernetes.io/autoupdate";
const ANNOTATIONS = { [AUTOUPDATE]: "true" };

/** Creates the missing objects. @throws ApiError */
export async function bootstrap(cluster: Cluster, own: ApiAddress): Promise<void> {
  for (const name of NAMESPACES)
    if ((await cluster.read("", "namespaces", "", name, NAME)) === undefined)
      await cluster.create("", "namespaces", { apiVersion: "v1", kind: "Namespace", metadata: { name } }, NAME);
  await bootstrapRoles(cluster, own.updatesRoles);
  const classes = new Set(
    (await cluster.api.list("scheduling.k8s.io", "priorityclasses", "")).map(({ metadata }) => metadata.name),
  );
  for (const [name, facts] of Object.entries(SYSTEM_CLASSES))
    if (!classes.has(name))
      await cluster.create(
        "scheduling.k8s.io",
        "priorityclasses",
        { apiVersion: "scheduling.k8s.io/v1", kind: "PriorityClass", metadata: { name }, ...facts },
        NAME,
      );
  await ensureKubernetesService(cluster, own);
  await registerLocalApiServices(cluster);
  await reportAuthentication(cluster, own.authentication);
}

/** @throws ApiError */
export async function ensureKubernetesService(cluster: Cluster, own: ApiAddress): Promise<void> {
  if ((await cluster.read("", "services", "default", "kubernetes", NAME)) === undefined) {
    const ports = [{ name: "https", port: 443, protocol: "TCP", targetPort: own.port }];
    await cluster.create(
      "",
      "services",
      {
        apiVersion: "v1",
        kind: "Service",
        metadata: {
          name: "kubernetes",
          namespace: "default",
          labels: { component: "apiserver", provider: "kubernetes" },
        },
        spec: {
          type: "ClusterIP",
          clusterIP: own.serviceAddress,
          ports,
          sessionAffinity: "None",
          ipFamilyPolicy: "SingleStack",
        },
      },
      NAME,
    );
  }
}

/** Whether the rules grant all that `wanted` does, however they are grouped. */
function covers(
  rules: readonly unknown[],
  wanted: unknown,
  fields = ["verbs", "apiGroups", "resources", "nonResourceURLs", "resourceNames"],
): boolean {
  const [field, ...rest] = fields;
  if (field === undefined) return rules.length > 0;
  const values = listAt(wanted, field);
  // an empty list matches all names
  const unnamed = field === "resourceNames" ? rules.filter((rule) => listAt(rule, field).length === 0) : undefined;
  if (values.length === 0) return covers(unnamed ?? rules, wanted, rest);
  const grants = (rule: unknown, value: unknown): boolean =>
    listAt(rule, field).includes(value) || (unnamed?.includes(rule) ?? listAt(rule, field).includes("*"));
  return values.every((value) =>
    covers(
      rules.filter((rule) => grants(rule, value)),
      wanted,
      rest,
    ),
  );
}

/** Adds missing rules to existing roles, which an earlier release may have created, unless an annotation forbids it. */
async function bootstrapRoles(cluster: Cluster, updates: boolean): Promise<void> {
  const reconcile = async (
    kind: string,
    wanted: readonly (readonly [place: string, body: JsonMap])[],
  ): Promise<void> => {
    const plural = `${kind.toLowerCase()}s`;
    const known = await cluster.api.list(GROUP, plural, "");
    const one = async ([place, body]: (typeof wanted)[number]): Promise<unknown> => {
      const [name, namespace] = place.split("/").reverse();
      const found = known.find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
      const metadata = {
        name,
        ...(namespace !== undefined && { namespace }),
        labels: LABELS,
        annotations: ANNOTATIONS,
      };
      if (found === undefined)
        return cluster.create(GROUP, plural, { apiVersion: VERSION, kind, metadata, ...body }, NAME);
      const lacking = listAt(body, "rules").filter((rule) => !covers(listAt(found, "rules"), rule));
      if (!updates || lacking.length === 0 || found.metadata.annotations?.[AUTOUPDATE] === "false") return undefined;
      return cluster.change(GROUP, plural, found, "", NAME, (now) => ({
        ...now,
        rules: [...listAt(now, "rules"), ...lacking],
      }));
    };
    await Promise.all(wanted.map(one));
  };
  const binding = (kind: string, name: string, subjects: unknown): JsonMap => ({
    roleRef: { apiGroup: GROUP, kind, name },
    subjects,
  });
  await reconcile(
    "ClusterRole",
    clusterRolesOf(cluster.release).map(([name, rules]) => [name, { rules }]),
  );
  await reconcile(
    "ClusterRoleBinding",
    Object.entries(CLUSTER_BINDINGS).map(([name, subjects]) => [name, binding("ClusterRole", name, subjects)]),
  );
  await reconcile(
    "Role",
    ROLES.map(({ namespace, name, rules }) => [`${namespace}/${name}`, { rules }]),
  );
  await reconcile(
    "RoleBinding",
    ROLES.map(({ namespace, name, subject }) => [`${namespace}/${name}`, binding("Role", name, [subject])]),
  );
}

/** The ConfigMap kube-system/extension-apiserver-authentication. */
async function reportAuthentication(cluster: Cluster, given: Readonly<Record<string, string>>): Promise<void> {
  const data = Object.fromEntries(Object.entries(given).filter(([, value]) => value !== ""));
  if (Object.keys(data).length === 0) return;
  const metadata = { name: "extension-apiserver-authentication", namespace: "kube-system" };
  const object: JsonMap = { apiVersion: "v1", kind: "ConfigMap", metadata, data };
  const found = await cluster.read("", "configmaps", metadata.namespace, metadata.name, NAME);
  if (found === undefined) await cluster.create("", "configmaps", object, NAME);
  else if (JSON.stringify(found["data"]) !== JSON.stringify(data))
    await cluster.change("", "configmaps", found, "", NAME, (current) => ({ ...current, data }));
}
