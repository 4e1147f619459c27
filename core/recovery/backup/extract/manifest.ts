/** Collects the documents of an export, with the CustomResourceDefinitions and volumes that they need. */
import { basename } from "node:path";
import { formatBytes, plural } from "../../../base/text/numbers.ts";
import type { BackupObjectName, ExtractReport } from "../../../contract/backups/report.ts";
import { argument, nameOf } from "../../findings/index.ts";
import { type KubeObject, yamlText } from "../../../kubernetes/schema/index.ts";
import { textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { BackupError } from "../../etcd-files/index.ts";
import type { Backup } from "../backup.ts";
import { readToApply } from "../fields/versions.ts";
import type { ObjectEntry, Reading } from "../objects/object-store.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { addressesIn, noteLoadBalancer, settleAddresses } from "./addresses.ts";
import { isTooLargeToAnnotate, noteCautions, noteReleases, TOO_LARGE } from "./cautions.ts";
import { clean } from "./clean.ts";
import { applyCommand, type ExportedDocument } from "./commands.ts";
import { commentJson } from "./comment.ts";
import { isStillTerminating, type LastState, revisionBefore } from "./deletion.ts";
import { whereEarlierIs } from "./earlier.ts";
import { fieldManagersComment } from "./field-managers.ts";
import { fileOf } from "./file.ts";
import { lastAppliedComment } from "./last-applied.ts";
import { checklist, inNamespace, type Notes, someOf, spansNamespaces, type Topic } from "./notes.ts";
import { byApplyOrder } from "./order.ts";
import { References } from "./references.ts";
import type { Timeline } from "./timeline.ts";
import { undoComment } from "./undo.ts";
import { claimOf, isReassigned, mayBeReleased, NO_VOLUME, prepareVolume, reserveVolume } from "./volumes.ts";

/** The YAML is one string, and V8's longest has 512 MiB. */
const YAML_BYTES_MAX = 400_000_000;

const BEFORE_DELETION: Topic = (list) => `Exported in their last state before their deletion began: ${list}.`;
const COMPACTED: Topic = (list) =>
  `Exported in a state from during their deletion, because the earlier ones have been compacted: ${list}.`;
const TERMINATING: Topic = (list) =>
  `Still Terminating in the backup: ${list}. Apply the file only after they are gone from the cluster. ` +
  `Removing a finalizer to get there also deletes the objects that they own.`;
const ONLY_IF_MISSING: Topic = (list) =>
  `These were not selected, so they are in comments. The commands create them only if the cluster lacks them: ${list}.`;
const ONLY_IF_UNCHANGED: Topic = (list) =>
  `These were not selected, but were deleted with their owner: ${list}. Each keeps its resourceVersion, so kubectl ` +
  `creates it, but reports a conflict if the cluster has a newer one. To overwrite that, export it by name.`;
const ONLY_WHILE_OWN: Topic = (list) =>
  `These volumes may belong to another claim by now, so they are in comments: ${list}. The commands create a ` +
  `missing volume. They change a volume only if it still has the same claim, and remove none of its fields.`;
export const EXCLUDED = "Secrets are excluded";
const REASSIGNED = "bound to another claim by now";
const NO_DEFINITION: Topic = (list) =>
  `The backup has no CustomResourceDefinition for ${list}. The cluster must already serve these resources.`;

/**
 * Why an object is in the export, which decides whether it may replace an object in the cluster.
 * `dependent`: an owner took it along. `dependency`: a selected object needs it, and other namespaces may use it.
 */
type Role = "selected" | "dependent" | "dependency";

export class Manifest {
  private readonly documents = new Map<string, ExportedDocument>();
  private readonly leftOut = new Map<string, ExtractReport["leftOut"][number]>();
  private readonly backup: Backup;
  private readonly references: References;
  private readonly addresses = new Set<string>();
  private readonly defined = new Set<string>();
  private readonly unreadable = new Set<string>();
  /** The objects that applying overwrites if the cluster has them. */
  readonly overwritten: ObjectEntry[] = [];
  private bytes = 0;

  constructor(
    private readonly timeline: Timeline,
    private readonly notes: Notes,
    private readonly bytesMax = YAML_BYTES_MAX,
  ) {
    this.backup = timeline.backup;
    this.references = new References(timeline);
  }

  has(key: string): boolean {
    return this.documents.has(key);
  }

  read({ record }: ObjectEntry): Reading {
    const reading = readToApply(this.backup.objects, record);
    if (reading.object === undefined || reading.undecoded.length === 0) return reading;
    // Applying only its metadata would replace the object with an empty one.
    const hasContent = Object.keys(reading.object).some((field) => !["apiVersion", "kind", "metadata"].includes(field));
    return hasContent
      ? reading
      : { object: undefined, reason: "undecodable", problem: "not decodable beyond its metadata" };
  }

  leaveOut({ key, resource, namespace, name }: BackupObjectName, reason: string): void {
    this.leftOut.set(key, { key, resource, namespace, name, reason });
  }

  /**
   * Adds the object and its dependencies, or lists it as unreadable. Add Services last: one keeps its cluster IP if
   * an earlier object contains it.
   * @throws BackupError if it all gets too large
   */
  add(state: LastState, reading = this.read(state.entry), role: Role = "selected"): void {
    const { entry } = state;
    if (this.documents.has(entry.key)) return;
    if (reading.object === undefined) {
      this.unreadable.add(entry.key);
      return this.leaveOut(entry, reading.problem);
    }
    const { object } = reading;
    const isVolume = entry.resource === "persistentvolumes";
    if (isVolume && isReassigned(this.backup, entry, object)) return this.leaveOut(entry, REASSIGNED);
    const undecoded = reading.undecoded.filter((field) => !/^status\b/.test(field));
    const notes = this.notes.within(entry.namespace);
    this.leftOut.delete(entry.key);
    this.noteDeletion(state, notes);
    if (undecoded.length > 0)
      notes.add(`${nameOf(entry)} lacks fields that could not be decoded: ${someOf(undecoded)}.`);
    if (isVolume) prepareVolume(state, object, notes);
    const isBuiltIn = this.backup.objects.resource(entry.resource)?.origin === "built-in";
    noteCautions(entry, object, isBuiltIn, notes);
    noteLoadBalancer(nameOf(entry), object, notes);
    if (entry.resource === "services") settleAddresses(object, this.addresses, notes);
    this.addDocument(entry, object, role, notes);
    if (!isBuiltIn) this.addDefinition(entry.resource, object.apiVersion);
    if (entry.resource === "persistentvolumeclaims") this.addVolume(object, notes);
  }

  /** Adds a cluster-scoped object that the commands create only if the cluster lacks it. */
  addDependency(state: LastState, reading = this.read(state.entry)): void {
    this.add(state, reading, "dependency");
  }

  /** @param path where the YAML will be saved @param warnings about the backup, for a reader who has only the file */
  report(path: string, warnings: readonly string[]): ExtractReport {
    const documents = [...this.documents.values()].sort(
      (a, b) => +b.isDependency - +a.isDependency || byApplyOrder(a.entry, b.entry),
    );
    const entries = documents.map(({ entry }) => entry);
    this.references.note(entries, this.notes);
    noteReleases(this.backup, entries, this.notes);
    const notes = this.notes.all(spansNamespaces(entries));
    const command = applyCommand(argument(path));
    const source = `${basename(this.backup.summary.file.name)}, at revision ${this.timeline.revision}`;
    return {
      yaml: fileOf(documents, { source, command, notes: [...warnings, ...this.lacking(), ...notes] }),
      commands: documents.length === 0 ? [] : [command],
      objects: entries.map(({ key, resource, namespace, name, record }) => ({
        key,
        resource,
        namespace,
        name,
        revision: record.revision,
      })),
      leftOut: [...this.leftOut.values()].sort((a, b) => +this.unreadable.has(b.key) - +this.unreadable.has(a.key)),
      unreadable: this.unreadable.size,
      notes,
    };
  }

  private lacking(): string[] {
    const names = [...this.leftOut.values()]
      .filter(({ key, reason }) => this.unreadable.has(key) || reason === EXCLUDED)
      .map((one) => inNamespace(nameOf(one), one.namespace));
    return names.length === 0
      ? []
      : [`This file lacks ${plural(names.length, "unreadable or excluded object")}: ${checklist(names)}.`];
  }

  private addDocument(entry: ObjectEntry, object: KubeObject, role: Role, notes: Notes): void {
    // Even a selected volume may have been bound to another claim since the backup, so kubectl must not apply it.
    const onlyWhileOf = role === "selected" && entry.resource === "persistentvolumes" ? claimOf(object) : undefined;
    const isDependency = role === "dependency" || onlyWhileOf !== undefined;
    if (isDependency) notes.about(role === "selected" ? ONLY_WHILE_OWN : ONLY_IF_MISSING, nameOf(entry));
    if (role === "selected") this.overwritten.push(entry);
    // The patches in the comments have no precondition.
    const isPatched = role === "selected" && !isDependency;
    const comment = isPatched ? fieldManagersComment(entry, object, notes) : "";
    const applied = isPatched ? lastAppliedComment(entry, object, notes) : "";
    clean(entry.resource, object, notes);
    if (role === "dependent") {
      object.metadata.resourceVersion = String(entry.record.revision);
      notes.about(ONLY_IF_UNCHANGED, nameOf(entry));
    }
    const undo = this.timeline.isPast && isPatched ? undoComment(this.backup.objects, entry, object, notes) : "";
    const text = isDependency ? commentJson(object) : yamlText(object) + undo + applied + comment;
    if ((this.bytes += text.length) > this.bytesMax)
      throw new BackupError(
        "too-large",
        `the YAML exceeds ${formatBytes(this.bytesMax)}: export fewer objects at once`,
      );
    const isTooLarge = !isDependency && isTooLargeToAnnotate(object);
    if (isTooLarge) notes.about(TOO_LARGE, nameOf(entry));
    this.references.collect(entry, object);
    for (const address of addressesIn(object)) this.addresses.add(address);
    const comments = { hasUndo: undo !== "", hasLastApplied: applied !== "", hasFieldManagers: comment !== "" };
    const releasedFrom = mayBeReleased(entry, object) ? claimOf(object) : undefined;
    this.documents.set(entry.key, { entry, text, isDependency, isTooLarge, onlyWhileOf, releasedFrom, ...comments });
  }

  private noteDeletion(state: LastState, notes: Notes): void {
    const { entry, began, compacted } = state;
    if (this.timeline.isPast ? isStillTerminating(this.backup, entry.key) : began > 0 && entry.deletedAt === 0)
      notes.about(TERMINATING, nameOf(entry));
    if (began === 0) return;
    if (entry.resource !== "namespaces" && !(entry.resource === DEFINITIONS && compacted))
      return notes.about(compacted ? COMPACTED : BEFORE_DELETION, nameOf(entry));
    const subject = `the ${entry.resource === DEFINITIONS ? "definition" : "namespace"} ${entry.name}`;
    notes.add(
      compacted
        ? `The history begins after the deletion of ${subject} began. Objects that were deleted by ` +
            `revision ${revisionBefore(this.backup, state)} are missing. ${whereEarlierIs(this.backup)}`
        : `The deletion of ${subject} began at revision ${began}. This is its state just before that.`,
    );
  }

  private addDefinition(resource: string, apiVersion: string): void {
    if (this.defined.has(resource)) return;
    this.defined.add(resource);
    const then = this.timeline.definition(resource);
    if (then === undefined) return this.notes.about(NO_DEFINITION, resource);
    // Other namespaces may get their objects back too, and an earlier definition would prune their newer fields.
    const newest = this.timeline.newest(then);
    const isServed = this.backup.objects.resource(resource)!.apiVersions.includes(apiVersion);
    this.addDependency(newest.began === 0 && isServed ? newest : then);
  }

  private addVolume(claim: KubeObject, notes: Notes): void {
    const name = textAt(claim, "spec.volumeName");
    if (name === "") return;
    // In its newest state, which shows whose volume it is by now.
    const then = this.timeline.clusterScoped("persistentvolumes", name);
    if (then !== undefined) {
      const volume = this.timeline.newest(then);
      const reading = this.read(volume.entry);
      if (reading.object === undefined || reserveVolume(reading.object, claim))
        return this.addDependency(volume, reading);
      if (!this.documents.has(volume.entry.key)) this.leaveOut(volume.entry, REASSIGNED);
    }
    notes.about(NO_VOLUME, `${claim.metadata.name} (volume ${name})`);
  }
}
