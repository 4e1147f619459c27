/** Finds objects by name, without going through all keys of their resource each time. */
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import type { BackupResource } from "../objects/resources.ts";

export class Lookup {
  /** by resource, then by namespace and name */
  private readonly keys = new Map<string, ReadonlyMap<string, string>>();
  private readonly kinds = new Map<string, BackupResource | undefined>();

  constructor(private readonly objects: ObjectStore) {}

  /** Also finds a deleted object. @param namespace "" for a cluster-scoped one */
  find(resource: string, namespace: string, name: string, revision: number): ObjectEntry | undefined {
    let keys = this.keys.get(resource);
    if (keys === undefined) {
      const entries = this.objects.list(resource, { show: "all" });
      this.keys.set(resource, (keys = new Map(entries.map((one) => [`${one.namespace}/${one.name}`, one.key]))));
    }
    const key = keys.get(`${namespace}/${name}`);
    return key === undefined ? undefined : this.objects.entry(key, revision);
  }

  /** @param typed an object or a reference, with its kind @param namespace ignored for a cluster-scoped kind */
  findByKind(typed: unknown, namespace: string, name: string, revision: number): ObjectEntry | undefined {
    const kind = textAt(typed, "kind");
    if (kind === "") return undefined;
    const group =
      textAt(typed, "apiVersion").split("/").at(-2) ?? (textAt(typed, "apiGroup") || textAt(typed, "group"));
    // The kinds of "extensions" have moved to other groups, but old manifests still name it.
    const type = `${kind}.${group === "extensions" ? "" : group}`;
    if (!this.kinds.has(type)) this.kinds.set(type, this.objects.findResource(type));
    const resource = this.kinds.get(type);
    return resource && this.find(resource.name, resource.namespaced ? namespace : "", name, revision);
  }
}
