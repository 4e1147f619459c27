/** The evidence by which a script recognizes the cluster of the copy: the UIDs of objects that its user may be able to read. */
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import type { Draft } from "./draft.ts";
import type { Outcome } from "./outcome.ts";

/** Each costs one request, if those before it have failed. */
const OF_A_KIND_MAX = 3;

export interface Witness {
  readonly name: BackupObjectName;
  readonly object: KubeObject;
}

/** kube-system comes first. A user who may run the steps can usually read their objects, or others of their types. */
export function witnessesOf(outcomes: readonly Outcome[], { backup: { objects } }: Draft): Witness[] {
  const names = outcomes.map(({ name }) => name);
  const namespaces = [...new Set(names.map(({ namespace }) => namespace))].filter(Boolean).slice(0, OF_A_KIND_MAX);
  const types = [...new Map(names.map((name) => [`${name.resource} ${name.namespace}`, name])).values()];
  const groups = [
    objects.list("namespaces", { name: "kube-system" }),
    namespaces.flatMap((name) => objects.list("namespaces", { name })),
    names.flatMap(({ key }) => objects.entry(key) ?? []).filter(({ deletedAt }) => deletedAt === 0),
    namespaces.flatMap((namespace) => objects.list("serviceaccounts", { namespace, name: "default" })),
    ...types.slice(0, OF_A_KIND_MAX).map(({ resource, namespace }) => objects.list(resource, { namespace })),
  ];
  const entries = new Map(groups.flatMap((group) => group.slice(0, OF_A_KIND_MAX)).map((one) => [one.key, one]));
  return [...entries.values()].flatMap((name) => {
    const { object } = objects.read(name.record);
    return object?.metadata.uid ? { name, object } : [];
  });
}
