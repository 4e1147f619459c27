/** Decides at which revision objects are read: deleting a namespace or a definition deletes all of its objects. */
import { BackupError } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { type LastState, lastState, revisionBefore } from "./deletion.ts";
import { earlierHint } from "./earlier.ts";
import { Lookup } from "./lookup.ts";

export interface Candidate {
  /** its last value, which may be from during its deletion */
  readonly entry: ObjectEntry;
  /** the revision at which it and the objects that it refers to are read */
  readonly revision: number;
  /** asked for by name or key, so it is exported even if a controller would recreate it */
  readonly named: boolean;
}

export class Timeline {
  readonly lookup: Lookup;
  private readonly states = new Map<string, LastState | undefined>();

  /** @param revision the backup is read as if it had been taken at this revision */
  constructor(
    readonly backup: Backup,
    readonly revision: number,
  ) {
    this.lookup = new Lookup(backup.objects);
  }

  /** Whether the backup has later revisions. */
  get isPast(): boolean {
    return this.revision < this.backup.summary.revision;
  }

  /** Its last state before any deletion; undefined if the backup does not have it. */
  clusterScoped(resource: string, name: string): LastState | undefined {
    const id = `${resource}/${name}`;
    if (!this.states.has(id)) {
      const entry = this.lookup.find(resource, "", name, this.revision);
      this.states.set(id, entry && lastState(this.backup, entry.key, this.revision));
    }
    return this.states.get(id);
  }

  /** The same object's last state at the end of the history. */
  newest({ entry }: LastState): LastState {
    return lastState(this.backup, entry.key, this.backup.summary.revision)!;
  }

  namespace(name: string): LastState | undefined {
    return this.clusterScoped("namespaces", name);
  }

  definition(resource: string): LastState | undefined {
    return this.clusterScoped(DEFINITIONS, resource);
  }

  isDefinitionDeleted(resource: string): boolean {
    return (this.definition(resource)?.began ?? 0) > 0;
  }

  /** The last revision before the deletion of the namespace, or of the resource's definition, began. */
  revisionOf(namespace: string, resource = ""): number {
    const before = (state: LastState | undefined): number =>
      state === undefined || state.began === 0 ? this.revision : revisionBefore(this.backup, state);
    return Math.min(before(this.namespace(namespace)), before(this.definition(resource)));
  }

  notFound(subject: string, namespace = ""): BackupError {
    const where = namespace === "" ? "" : ` in the namespace "${namespace}"`;
    const when = this.isPast ? `at or before revision ${this.revision}` : "in the backup or its history";
    return new BackupError("not-found", `cannot find ${subject}${where} ${when}${earlierHint(this.backup)}`);
  }
}
