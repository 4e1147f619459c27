/** Turns what the user asked for into the stored states to export. */
import type { ExtractSelection } from "../../../contract/backups/report.ts";
import type { ObjectSelection } from "../../../contract/backups/selection.ts";
import { nameOf } from "../../findings/index.ts";
import { BackupError, checkpoint, type Task } from "../../etcd-files/index.ts";
import { atRevision } from "../advice.ts";
import { resolveTargets } from "../get/targets.ts";
import type { ObjectEntry, ObjectStore } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { beforeRecreation, type LastState } from "./deletion.ts";
import { helmRecords } from "./helm-records.ts";
import { laterRelease, selectRelease } from "./helm-release.ts";
import { labelFilter } from "./label-filter.ts";
import type { Notes, Topic } from "./notes.ts";
import type { Candidate, Timeline } from "./timeline.ts";

interface Selected {
  readonly candidates: readonly Candidate[];
  /** objects that match the selection, but had been deleted */
  readonly deleted: readonly Candidate[];
  /** objects that match the selection at the newest revision, but did not exist yet */
  readonly later: readonly Candidate[];
  /** the namespaces that are exported whole, or that of the Helm release */
  readonly namespaces: readonly string[];
}

const RECREATED: Topic = (list) => `Deleted and created again, and exported as the newer object: ${list}.`;
const HAS_OBJECTS: Topic = (list) =>
  `These definitions are not deleted in the backup, so they do not bring their objects: ${list}. ` +
  `To export one with all its objects, give its name as the TYPE, with -A.`;
const WITHOUT_CONTENTS: Topic = (list) =>
  `These namespaces are not deleted at this revision, so they do not bring their objects: ${list}.`;

/** Each instance serves one selection. */
export class Selector {
  private readonly objects: ObjectStore;
  private readonly candidates = new Map<string, Candidate>();
  private readonly deleted: Candidate[] = [];
  private readonly later: Candidate[] = [];
  private readonly namespaces: string[] = [];

  constructor(
    private readonly timeline: Timeline,
    private readonly notes: Notes,
    private readonly task: Task,
  ) {
    this.objects = timeline.backup.objects;
  }

  /** @throws BackupError if what it names is not in the backup */
  async select(selection: ExtractSelection): Promise<Selected> {
    const { summary } = this.timeline.backup;
    if ("keys" in selection) {
      await this.addKeys(selection.keys, selection.labels, selection.areMatches !== true);
      await this.addContents();
    } else if (summary.prefixes.length === 0)
      throw new BackupError("not-found", `${summary.file.name} has no Kubernetes objects`);
    else if ("helmRelease" in selection) await this.addRelease(selection.namespace, selection.helmRelease);
    else await this.addObjects(selection);
    for (const { entry } of this.candidates.values())
      if (entry.resource === DEFINITIONS) await this.addCustomObjects(entry.name);
    const deleted = this.deleted.filter(({ entry }) => !this.candidates.has(entry.key));
    return { candidates: [...this.candidates.values()], deleted, later: this.later, namespaces: this.namespaces };
  }

  private async addRelease(namespace: string, name: string): Promise<void> {
    const release = await selectRelease(this.timeline, { namespace, name }, this.notes, this.task);
    for (const candidate of release.candidates) this.candidates.set(candidate.entry.key, candidate);
    this.namespaces.push(release.namespace);
    if (!this.timeline.isPast) return;
    const records = helmRecords(this.objects).filter(
      (one) => one.namespace === release.namespace && one.release === name,
    );
    await this.addLater([...records, ...laterRelease(this.timeline, records, this.notes)]);
  }

  private async addObjects(selection: ObjectSelection): Promise<void> {
    const { targets = [], labels = "" } = selection;
    const namespace = selection.allNamespaces === true ? undefined : selection.namespace;
    if (targets.length > 0) await this.addTargets(targets, namespace, labels);
    else await this.addAllTypes(namespace, labels);
    if (labels !== "" && this.candidates.size + this.deleted.length === 0)
      throw this.timeline.notFound(`objects with the labels "${labels}"`, namespace);
  }

  /** @param namespace undefined: all */
  private async addTargets(
    words: NonNullable<ObjectSelection["targets"]>,
    namespace: string | undefined,
    labels: string,
  ): Promise<void> {
    const targets = resolveTargets(
      this.objects,
      words.map(({ type, name }) => ({ type, name })),
    );
    let found = 0;
    for (const {
      type: { resource },
      name,
    } of targets) {
      if (resource.namespaced && namespace === "")
        throw new BackupError("invalid", `${resource.name} are namespaced: name the namespace with -n, or use -A`);
      const scope = resource.namespaced ? namespace : "";
      const entries = this.list(resource.storedAs, scope, name);
      found += entries.length;
      if (resource.name === "namespaces")
        this.notes.add("A Namespace object comes without its contents. To export those, name the namespace with -n.");
      if (name === undefined) {
        await this.addExisting(entries, { namespace: scope, resource: resource.name, labels });
        await this.addLater(this.listNewest(resource.storedAs, scope), labels);
      } else if (entries.length === 0) throw this.timeline.notFound(`${resource.name} "${name}"`, scope);
      else
        await this.addKeys(
          entries.map(({ key }) => key),
          labels,
        );
    }
    if (found > 0) return;
    const resources = targets.map(({ type }) => type.resource);
    const scope = resources.some(({ namespaced }) => namespaced) ? namespace : "";
    throw this.timeline.notFound(resources.map(({ name }) => name).join(", "), scope);
  }

  private async addAllTypes(namespace: string | undefined, labels: string): Promise<void> {
    if (namespace === "") throw new BackupError("invalid", "name a namespace with -n, a TYPE, or use -A");
    const { storedResources } = this.objects;
    // Without labels, the cluster-scoped objects would be the cluster itself: its nodes, roles and API services.
    const isWanted = (entry: ObjectEntry): boolean =>
      entry.namespace !== "" || entry.resource === "namespaces" || labels !== "";
    const entries: ObjectEntry[][] = [];
    for (const [index, resource] of storedResources.entries()) {
      await checkpoint(this.task, "decoding", index, storedResources.length);
      if (resource === "") continue;
      entries.push(this.list(resource, namespace).filter(isWanted));
      await this.addLater(this.listNewest(resource, namespace).filter(isWanted), labels);
    }
    await this.addExisting(entries.flat(), { namespace, resource: "", labels });
    if (labels !== "") return;
    if (namespace !== undefined) return this.addNamespace(namespace);
    for (const { entry } of this.candidates.values())
      if (entry.resource === "namespaces") this.namespaces.push(entry.name);
  }

  private addNamespace(name: string): void {
    const { revision, lookup } = this.timeline;
    const entry = lookup.find("namespaces", "", name, revision);
    this.namespaces.push(name);
    if (entry !== undefined) this.candidates.set(entry.key, { entry, revision, named: true });
    else if (this.candidates.size === 0) throw this.timeline.notFound(`the namespace "${name}"`);
    else
      this.notes.add(`The backup lacks the Namespace object of ${name}. Create the namespace before you apply this.`);
  }

  private async addCustomObjects(resource: string): Promise<void> {
    const entries = this.list(resource, undefined);
    if (this.timeline.isDefinitionDeleted(resource))
      await this.addExisting(entries, { namespace: undefined, resource, labels: "" });
    else if (entries.some(({ key, deletedAt }) => deletedAt === 0 && !this.candidates.has(key)))
      this.notes.about(HAS_OBJECTS, resource);
  }

  /** Adds those that exist, or that were deleted together with the namespace or resource that was asked for. */
  private async addExisting(
    entries: readonly ObjectEntry[],
    asked: { readonly namespace: string | undefined; readonly resource: string; readonly labels: string },
  ): Promise<void> {
    const { timeline } = this;
    const matches = labelFilter(timeline.backup, asked.labels);
    const latest = timeline.revisionOf(asked.namespace ?? "", asked.resource);
    // A deleted definition comes with all its objects, whoever owns them.
    const named = timeline.isDefinitionDeleted(asked.resource);
    this.noteRecreation("namespace", timeline.namespace(asked.namespace ?? ""));
    this.noteRecreation("definition", timeline.definition(asked.resource));
    for (const [index, { key, namespace }] of entries.entries()) {
      await checkpoint(this.task, "decoding", index, entries.length);
      const goneAt = timeline.namespace(namespace)?.entry.deletedAt || Infinity;
      const revision = goneAt <= latest ? latest : Math.min(latest, timeline.revisionOf(namespace));
      const entry = this.objects.entry(key, revision);
      if (entry === undefined || !matches(key, revision)) continue;
      if (entry.deletedAt > 0) this.deleted.push({ entry, revision, named: false });
      else if (this.candidates.get(key)?.named !== true) this.candidates.set(key, { entry, revision, named });
    }
  }

  /** @param newest entries at the newest revision */
  private async addLater(newest: readonly ObjectEntry[], labels = ""): Promise<void> {
    const { backup, revision: moment } = this.timeline;
    const { revision } = backup.summary;
    const matches = labelFilter(backup, labels);
    for (const [index, entry] of newest.entries()) {
      await checkpoint(this.task, "decoding", index, newest.length);
      const isNew = entry.deletedAt === 0 && this.objects.entry(entry.key, moment)?.deletedAt !== 0;
      if (isNew && matches(entry.key, revision)) this.later.push({ entry, revision, named: false });
    }
  }

  private async addKeys(keys: readonly string[], labels = "", named = true): Promise<void> {
    const { objects, timeline } = this;
    const matches = labelFilter(timeline.backup, labels);
    for (const [index, key] of keys.entries()) {
      await checkpoint(this.task, "decoding", index, keys.length);
      const { namespace, resource } = objects.layout.locate(key);
      const before = timeline.revisionOf(namespace, resource);
      const revision = objects.entry(key, before) === undefined ? timeline.revision : before;
      const entry = objects.entry(key, revision);
      // A search also finds what was created after the exported moment.
      if (entry === undefined && !named) await this.addLater([objects.entry(key)!], labels);
      else if (entry === undefined) throw timeline.notFound(`the key ${key}`);
      if (entry === undefined || !matches(key, revision)) continue;
      const earlier = beforeRecreation(timeline.backup, entry);
      if (earlier !== undefined)
        this.notes
          .within(namespace)
          .about(
            RECREATED,
            `${nameOf(entry)} (${timeline.backup.worded(atRevision(earlier))} exports the earlier one)`,
          );
      this.candidates.set(key, { entry, revision, named });
    }
  }

  /** As a deleted definition does, a deleted namespace comes with the objects that it took along. */
  private async addContents(): Promise<void> {
    const namespaces = [...this.candidates.values()].filter(({ entry }) => entry.resource === "namespaces");
    for (const { name } of namespaces.map(({ entry }) => entry))
      if ((this.timeline.namespace(name)?.began ?? 0) > 0) await this.addAllTypes(name, "");
      else this.notes.about(WITHOUT_CONTENTS, name);
  }

  private noteRecreation(noun: string, state: LastState | undefined): void {
    const earlier = state && beforeRecreation(this.timeline.backup, state.entry);
    if (state === undefined || earlier === undefined) return;
    this.notes.add(
      `The ${noun} ${state.entry.name} was deleted and created again, and this is the newer one. ` +
        `${this.timeline.backup.worded(atRevision(earlier))} exports the earlier one.`,
    );
  }

  private list(resource: string, namespace: string | undefined, name?: string): ObjectEntry[] {
    return this.objects.list(resource, { namespace, name, revision: this.timeline.revision, show: "all" });
  }

  private listNewest(resource: string, namespace: string | undefined): ObjectEntry[] {
    return this.timeline.isPast ? this.objects.list(resource, { namespace }) : [];
  }
}
