/** What a backup serves at one revision: its types, and the keys of their objects. */
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { backupType, type BackupType } from "../get/served-type.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { type BackupResource, DEFINITIONS } from "../objects/resources.ts";

export class Catalog {
  readonly types: readonly BackupType[];
  /** the CustomResourceDefinitions of the custom types */
  readonly definitions: readonly KubeObject[];
  /** resources that have objects but cannot be served, because none of them can be read to find out their kind */
  readonly unserved: readonly string[];
  /** Kept, because a client reads a long list in hundreds of pages. */
  private readonly lists = new Map<string, readonly ObjectEntry[]>();

  constructor(
    readonly objects: ObjectStore,
    readonly revision: number,
  ) {
    const resources = objects.resources();
    const served = resources.map((resource) => this.versionsOf(resource).map((one) => backupType(resource, one)));
    this.types = served.flat();
    this.definitions = served.flatMap(([type]) => type?.resource.definition ?? []);
    this.unserved = resources
      .filter((resource, index) => served[index]!.length === 0 && this.entries(resource.storedAs).length > 0)
      .map(({ name }) => name);
  }

  type(group: string, version: string, plural: string): BackupType | undefined {
    return this.types.find((type) => type.plural === plural && type.version === version && type.group === group);
  }

  /** In key order. @param resource the name under which it is stored */
  entries(resource: string): readonly ObjectEntry[] {
    let entries = this.lists.get(resource);
    if (entries === undefined)
      this.lists.set(resource, (entries = this.objects.list(resource, { revision: this.revision })));
    return entries;
  }

  private versionsOf({ name, origin, storedAs, apiVersions, stable }: BackupResource): readonly string[] {
    // A cluster serves an alpha, beta or since removed resource only in some setups, and only objects show that it did.
    if (origin === "built-in" && stable) return apiVersions;
    const isDefined = origin === "custom" && this.entries(DEFINITIONS).some((entry) => entry.name === name);
    return isDefined || this.entries(storedAs).length > 0 ? apiVersions : [];
  }
}
