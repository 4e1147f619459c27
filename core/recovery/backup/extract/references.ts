/** Notes the objects that the exported ones name, and that are not in the file. */
import type { BackupObjectName } from "../../../contract/backups.ts";
import { nameOf } from "../../findings/index.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { leftOutByName } from "./left-out.ts";
import { checklist, inNamespace, type Notes, type Topic } from "./notes.ts";
import type { Timeline } from "./timeline.ts";
import { fieldsIn } from "./walk.ts";

/** The resource that a field names, in built-in kinds and by convention in custom ones. */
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
  [/^serviceAccountName$/, "serviceaccounts"],
  [/^claimName$/, "persistentvolumeclaims"],
  [/^service(Name)?$/, "services"],
];
const IN_EVERY_CLUSTER =
  /^priorityclasses.*\/system-|^clusterroles.*\/(system:.*|cluster-admin|admin|edit|view)$|^serviceaccounts\/default$|^namespaces\/(default|kube-system)$/;

const NEEDED: Topic = (_, names) => `Not exported, but needed in the cluster: ${checklist(names)}.`;

type Reference = Omit<BackupObjectName, "key">;

const textOf = (reference: Reference): string => inNamespace(nameOf(reference), reference.namespace);

export class References {
  private readonly needed = new Set<string>();

  constructor(private readonly timeline: Timeline) {}

  /** @param object cleaned, so that only what is applied counts */
  collect({ namespace }: BackupObjectName, object: KubeObject): void {
    this.add({ resource: "namespaces", namespace: "", name: namespace });
    for (const [field, value] of fieldsIn(object)) {
      const name = typeof value === "string" ? value : textAt(value, "name");
      if (name === "") continue;
      const isClusterRole = field === "roleRef" && textAt(value, "kind") === "ClusterRole";
      const resource = isClusterRole ? "clusterroles.rbac.authorization.k8s.io" : CLASSES.get(field);
      if (resource !== undefined) this.add({ resource, namespace: "", name });
      else this.addIfStored(field, value, textAt(value, "namespace") || namespace, name);
    }
  }

  note(exported: readonly BackupObjectName[], notes: Notes): void {
    for (const object of exported) this.needed.delete(textOf(object));
    for (const text of [...this.needed].sort()) notes.about(NEEDED, text);
  }

  /** The field's name is only a hint, so the backup must have the object. That also keeps values out of the notes. */
  private addIfStored(field: string, value: unknown, namespace: string, name: string): void {
    const { lookup, revision } = this.timeline;
    const resource = NAMESPACED.find(([pattern]) => pattern.test(field))?.[1];
    const entry =
      resource === undefined
        ? lookup.findByKind(value, namespace, name, revision)
        : lookup.find(resource, namespace, name, revision);
    if (entry !== undefined && leftOutByName(entry) === undefined) this.add(entry);
  }

  private add(reference: Reference): void {
    if (reference.name !== "" && !IN_EVERY_CLUSTER.test(nameOf(reference))) this.needed.add(textOf(reference));
  }
}
