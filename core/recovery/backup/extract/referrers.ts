/** Notes the cluster-scoped objects, of any kind, that refer to an exported namespace. */
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { at, isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { matchesLabels, selectorOf } from "../../../kubernetes/server/objects/selectors.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { checklist, type Notes, type Topic } from "./notes.ts";
import type { Timeline } from "./timeline.ts";
import { fieldsIn } from "./walk.ts";

/** The cluster writes these by itself, in large numbers. */
const GENERATED = new Set([
  "nodes",
  "ipaddresses.networking.k8s.io",
  "certificatesigningrequests.certificates.k8s.io",
  "ciliumidentities.cilium.io",
]);
/** A Service's DNS name, the user or group of service accounts, and NAMESPACE/NAME. */
const EMBEDDED = [/\.([a-z\d-]{1,63})\.svc\b/g, /\bsystem:serviceaccounts?:([a-z\d-]+)/g, /^([a-z\d-]+)\/[a-z\d.-]+$/g];
/** These also have the form A/B. */
const NOT_A_REFERENCE = new Set(["apiVersion", "image", "resources"]);

const BINDINGS: Topic = (_, names) =>
  `Not exported: the ClusterRoleBindings that grant permissions to this namespace's service accounts (${checklist(names)}).`;
const OTHERS: Topic = (_, names) =>
  `Not exported: these cluster-scoped objects refer to the namespace or select it: ${checklist(names)}. ` +
  `If the cluster lacks one, export it by that name.`;
const OWN_WEBHOOKS: Topic = (list) =>
  `These webhooks are served from this namespace, and reject matching objects until their Pods run: ${list}. ` +
  `If a command fails with "failed calling webhook", run the commands again once the Pods run.`;
const NOT_CHECKED: Topic = (list) =>
  `Not checked for references to the namespace, because they are unreadable: ${list}.`;

/** The labels of each, by its name. */
type Namespaces = ReadonlyMap<string, KubeObject["metadata"]["labels"]>;

export async function noteReferrers(
  timeline: Timeline,
  names: readonly string[],
  isExported: (key: string) => boolean,
  notes: Notes,
  task: Task,
): Promise<void> {
  if (names.length === 0) return;
  const { objects } = timeline.backup;
  const read = (entry: ObjectEntry | undefined): KubeObject | undefined =>
    entry && objects.readStored(entry.record).object;
  const namespaces: Namespaces = new Map(
    names.map((name) => [name, read(timeline.namespace(name)?.entry)?.metadata.labels]),
  );
  const blocks = (webhook: unknown): boolean =>
    namespaces.has(textAt(webhook, "clientConfig.service.namespace")) && textAt(webhook, "failurePolicy") !== "Ignore";
  // Deleted ones too, because whatever deleted the namespace often deleted these just before or after it.
  const entries = objects.storedResources
    .filter((resource) => resource !== "" && !GENERATED.has(resource))
    .flatMap((resource) => objects.list(resource, { namespace: "", revision: timeline.revision, show: "all" }))
    .filter(({ resource, name }) => resource !== "namespaces" || !namespaces.has(name));
  for (const [index, entry] of entries.entries()) {
    await checkpoint(task, "decoding", index, entries.length);
    const object = read(entry);
    const [exported, state] = [isExported(entry.key), entry.deletedAt > 0 ? " (deleted)" : ""];
    if ((exported || entry.deletedAt === 0) && listAt(object, "webhooks").some(blocks))
      notes.about(OWN_WEBHOOKS, entry.name);
    if (object === undefined) notes.about(NOT_CHECKED, nameOf(entry));
    else if (exported || isBootstrapped(object) || !refersTo(object, namespaces)) continue;
    else if (
      object.kind === "ClusterRoleBinding" &&
      listAt(object, "subjects").some((one) => namespaces.has(textAt(one, "namespace")))
    )
      notes.about(BINDINGS, entry.name + state);
    else notes.about(OTHERS, nameOf(entry) + state);
  }
}

/** The API server creates these again. */
function isBootstrapped({ metadata }: KubeObject): boolean {
  return (
    metadata.labels?.["kubernetes.io/bootstrapping"] === "rbac-defaults" ||
    metadata.annotations?.["apf.kubernetes.io/autoupdate-spec"] === "true"
  );
}

function refersTo(object: KubeObject, namespaces: Namespaces): boolean {
  for (const [field, value] of fieldsIn(object)) {
    if (namesIn(field, value).some((name) => namespaces.has(name))) return true;
    if (/namespaceSelectors?$/i.test(field) && singlesOut(value, namespaces)) return true;
  }
  return false;
}

/** What could be the name of a namespace. */
function namesIn(field: string, value: unknown): string[] {
  if (at(value, "kind") === "Namespace") return [textAt(value, "name")];
  if (listAt(value, "resources").includes("namespaces"))
    return listAt(value, "resourceNames").filter((name) => typeof name === "string");
  if (typeof value !== "string" || NOT_A_REFERENCE.has(field)) return [];
  if (/namespaces?$|^matchNames$/i.test(field)) return value.split(",").map((name) => name.trim());
  // the string literals of a CEL expression
  const literals = field === "expression" && /namespace/i.test(value) ? [/["']([a-z\d-]{1,63})["']/g] : [];
  return [...EMBEDDED, ...literals].flatMap((pattern) => [...value.matchAll(pattern)].map((match) => match[1]!));
}

/** Whether the selector treats one of the namespaces differently from a namespace without labels. */
function singlesOut(value: unknown, namespaces: Namespaces): boolean {
  const isValid = (one: unknown): boolean => isPlainObject(one) && Array.isArray(one["values"] ?? []);
  const selector = listAt(value, "matchExpressions").every(isValid) ? selectorOf(value) : undefined;
  if (selector === undefined) return false;
  const others = matchesLabels(selector, {});
  return [...namespaces].some(
    ([name, labels]) => matchesLabels(selector, { ...labels, "kubernetes.io/metadata.name": name }) !== others,
  );
}
