/** Turns what the user asked for into the stored states to export. */
import { nameOf } from "../../findings/format.ts";
import { BackupError } from "../backup-error.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { BackupResource } from "../objects/resources.ts";
import { checkpoint, type Task } from "../task.ts";
import { beforeRecreation, type LastState, lastState, revisionBefore } from "./deletion.ts";
import { type Notes, type Topic } from "./notes.ts";

export type Selection =
  /** `resource` as typed for kubectl. The namespace is "" for a cluster-scoped one. */
  | { readonly namespace: string; readonly resource?: string | undefined; readonly name?: string | undefined }
  | { readonly keys: readonly string[] };

export interface Candidate {
  /** its last value, which may be from during its deletion */
  readonly entry: ObjectEntry;
  /** the revision at which it and the objects that it refers to are read */
  readonly revision: number;
  /** asked for by name or key, so it is exported even if a controller would recreate it */
  readonly named: boolean;
}

export interface Selected {
  readonly candidates: readonly Candidate[];
  /** objects that match the selection, but had been deleted */
  readonly deleted: readonly Candidate[];
}

const RECREATED: Topic = (list) => `Deleted and created again, and exported as the newer object: ${list}.`;

export class Selector {
  private readonly namespaces = new Map<string, LastState | undefined>();

  /** @param revision the backup is read as if it had been taken at this revision */
  constructor(
    private readonly backup: Backup,
    private readonly revision: number,
    private readonly notes: Notes,
    private readonly task: Task,
  ) {}

  /** @throws BackupError if what it names is not in the backup */
  async select(selection: Selection): Promise<Selected> {
    if ("keys" in selection) return { candidates: await this.byKeys([...new Set(selection.keys)]), deleted: [] };
    const { objects, summary } = this.backup;
    if (summary.prefixes.length === 0)
      throw new BackupError("not-found", `${summary.file.name} has no Kubernetes objects`);
    if (selection.resource === undefined) return this.wholeNamespace(selection.namespace);
    const resource = this.resourceOf(selection.resource, selection.namespace);
    const namespace = resource.namespaced ? selection.namespace : "";
    const { name } = selection;
    const entries = objects.list(resource.storedAs, { namespace, name, revision: this.revision, show: "all" });
    if (entries.length === 0) {
      const subject = name === undefined ? resource.name : `${resource.name} "${name}"`;
      throw this.notFound(namespace === "" ? subject : `${subject} in the namespace "${namespace}"`);
    }
    if (resource.name === "namespaces")
      this.notes.add("This has only Namespace objects. To export a namespace with its objects, name it with -n.");
    if (name === undefined) return this.among(entries, namespace);
    return { candidates: await this.byKeys(entries.map(({ key }) => key)), deleted: [] };
  }

  /** The Namespace object; undefined if the backup does not have it. */
  namespace(name: string): LastState | undefined {
    if (!this.namespaces.has(name)) {
      const [entry] = this.backup.objects.list("namespaces", { name, revision: this.revision, show: "all" });
      this.namespaces.set(name, entry && lastState(this.backup, entry.key, this.revision));
    }
    return this.namespaces.get(name);
  }

  private resourceOf(text: string, namespace: string): BackupResource {
    const resource = this.backup.objects.findResource(text);
    if (resource === undefined) throw new BackupError("not-found", `the backup has no resource type "${text}"`);
    if (resource.namespaced && namespace === "")
      throw new BackupError("invalid", `${resource.name} are namespaced: name the namespace with -n`);
    return resource;
  }

  private async wholeNamespace(namespace: string): Promise<Selected> {
    const { objects } = this.backup;
    const { storedResources } = objects;
    const entries: ObjectEntry[][] = [];
    for (const [index, resource] of storedResources.entries()) {
      await checkpoint(this.task, "decoding", index, storedResources.length);
      if (namespace !== "") entries.push(objects.list(resource, { namespace, revision: this.revision, show: "all" }));
    }
    const own = this.namespace(namespace);
    const { candidates, deleted } = await this.among(entries.flat(), namespace);
    if (own !== undefined)
      return {
        candidates: [
          { entry: objects.entry(own.entry.key, this.revision)!, revision: this.revision, named: true },
          ...candidates,
        ],
        deleted,
      };
    if (candidates.length === 0) throw this.notFound(`the namespace "${namespace}"`);
    this.notes.add(
      `The backup lacks the Namespace object of ${namespace}. Create the namespace before you apply this.`,
    );
    return { candidates, deleted };
  }

  private async among(entries: readonly ObjectEntry[], namespace: string): Promise<Selected> {
    const revision = this.revisionOf(namespace);
    const own = this.namespace(namespace);
    const earlier = own && beforeRecreation(this.backup, own.entry);
    if (earlier !== undefined)
      this.notes.add(
        `The namespace ${namespace} was deleted and created again, and this is the newer one. ` +
          `--revision ${earlier} exports the earlier one.`,
      );
    const candidates: Candidate[] = [];
    const deleted: Candidate[] = [];
    for (const [index, { key }] of entries.entries()) {
      await checkpoint(this.task, "decoding", index, entries.length);
      const entry = this.backup.objects.entry(key, revision);
      if (entry !== undefined) (entry.deletedAt === 0 ? candidates : deleted).push({ entry, revision, named: false });
    }
    return { candidates, deleted };
  }

  private async byKeys(keys: readonly string[]): Promise<Candidate[]> {
    const candidates: Candidate[] = [];
    for (const [index, key] of keys.entries()) {
      await checkpoint(this.task, "decoding", index, keys.length);
      const { objects } = this.backup;
      const before = this.revisionOf(objects.layout.locate(key).namespace);
      const revision = objects.entry(key, before) === undefined ? this.revision : before;
      const entry = objects.entry(key, revision);
      if (entry === undefined) throw this.notFound(`the key ${key}`);
      const earlier = beforeRecreation(this.backup, entry);
      if (earlier !== undefined)
        this.notes.about(RECREATED, `${nameOf(entry)} (--revision ${earlier} exports the earlier one)`);
      candidates.push({ entry, revision, named: true });
    }
    return candidates;
  }

  /** The objects of a deleted namespace are read as they were before its deletion began. */
  revisionOf(namespace: string): number {
    const own = this.namespace(namespace);
    return own === undefined || own.began === 0 ? this.revision : revisionBefore(this.backup, own);
  }

  private notFound(subject: string): BackupError {
    const { revision, compactRevision } = this.backup.summary;
    const when = this.revision === revision ? "in the backup or its history" : `at or before revision ${this.revision}`;
    const hint =
      compactRevision > 0 ? `; what was deleted up to revision ${compactRevision} needs an older backup` : "";
    return new BackupError("not-found", `cannot find ${subject} ${when}${hint}`);
  }
}
