/** Finds the objects that an object names, in built-in kinds and by convention in custom kinds. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { isPlainObject, listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { Lookup } from "../extract/lookup.ts";
import { fieldsIn } from "../extract/walk.ts";
import type { ObjectEntry } from "../objects/object-store.ts";

const CLASSES = new Map([
  ["priorityClassName", "priorityclasses.scheduling.k8s.io"],
  ["runtimeClassName", "runtimeclasses.node.k8s.io"],
  ["storageClassName", "storageclasses.storage.k8s.io"],
  ["volumeAttributesClassName", "volumeattributesclasses.storage.k8s.io"],
  ["ingressClassName", "ingressclasses.networking.k8s.io"],
  ["deviceClassName", "deviceclasses.resource.k8s.io"],
  ["gatewayClassName", "gatewayclasses.gateway.networking.k8s.io"],
]);
const NAMESPACED: readonly (readonly [field: RegExp, resource: string])[] = [
  [/secret(s|Name|Ref|KeyRef)?$/i, "secrets"],
  [/configMap(Name|Ref|KeyRef)?$/i, "configmaps"],
  [/^serviceAccount(Name)?$/, "serviceaccounts"],
  [/^claimName$/, "persistentvolumeclaims"],
  [/^service(Name)?$/, "services"],
];

export interface Reference {
  /** the name of the field, and its value */
  readonly field: string;
  readonly value: unknown;
  readonly object: Omit<BackupObjectName, "key">;
  /** Also a deleted object. Only a class or a ClusterRole is reported although the backup lacks it. */
  readonly entry: ObjectEntry | undefined;
}

/** @param namespace of `object` */
export function* referencesIn(
  object: KubeObject,
  namespace: string,
  lookup: Lookup,
  revision: number,
): Generator<Reference> {
  for (const [field, value] of fieldsIn(object)) {
    const name = typeof value === "string" ? value : textAt(value, "name") || textAt(value, "secretName");
    if (name === "") continue;
    const isClusterRole = field === "roleRef" && textAt(value, "kind") === "ClusterRole";
    const resource = isClusterRole ? "clusterroles.rbac.authorization.k8s.io" : CLASSES.get(field);
    if (resource !== undefined) {
      yield {
        field,
        value,
        object: { resource, namespace: "", name },
        entry: lookup.find(resource, "", name, revision),
      };
      continue;
    }
    // The field's name is only a hint, so the backup must have the object. That also keeps values out of reports.
    const scope = textAt(value, "namespace") || namespace;
    const hinted = NAMESPACED.find(([pattern]) => pattern.test(field))?.[1];
    const entry =
      hinted === undefined
        ? lookup.findByKind(value, scope, name, revision)
        : lookup.find(hinted, scope, name, revision);
    if (entry !== undefined) yield { field, value, object: entry, entry };
  }
}

const hasKeys = (resource: string): boolean => resource === "configmaps" || resource === "secrets";
export const keyText = (key: string): string => `the key ${key}`;
const portsAt = (holder: unknown, ...paths: readonly string[]): string[] =>
  paths.flatMap((path) => textAt(holder, path) || []).map((port) => `the port ${port}`);

/** The keys of a ConfigMap or a Secret, or the port of a Service, that a reference needs, such as "the key url". */
export function partsNamedBy({ object: { resource }, value }: Reference): string[] {
  if (resource === "services") return portsAt(value, "port", "port.number", "port.name");
  return hasKeys(resource)
    ? [value, ...listAt(value, "items")].flatMap((one) => textAt(one, "key") || []).map(keyText)
    : [];
}

/** The parts that the object has, in the words of `partsNamedBy`. */
export function partsOf(resource: string, object: KubeObject): string[] {
  if (resource === "services") return listAt(object, "spec.ports").flatMap((one) => portsAt(one, "port", "name"));
  return keysOf(resource, object).map(keyText);
}

export function keysOf(resource: string, { data, binaryData }: KubeObject): string[] {
  return hasKeys(resource) ? [data, binaryData].filter(isPlainObject).flatMap((map) => Object.keys(map)) : [];
}
