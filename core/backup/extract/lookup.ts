/** Finds objects by name, without going through all keys of their resource each time. */
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";

export class Lookup {
  /** by resource, then by namespace and name */
  private readonly keys = new Map<string, ReadonlyMap<string, string>>();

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
}
