/** Exports objects of a backup, deleted ones too, as YAML that `kubectl apply` accepts. */
import { plural } from "../../../base/text/numbers.ts";
import type { ExtractReport, ExtractSelection } from "../../../contract/backups/report.ts";
import { nameOf } from "../../findings/index.ts";
import type { Worded } from "../advice.ts";
import type { Backup } from "../backup.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { DescribeWrite } from "../fields/writes.ts";
import { DEFINITIONS } from "../objects/resources.ts";
import { gapsAt } from "../reach.ts";
import { checkpoint, type Task } from "../../etcd-files/index.ts";
import { DEFAULT_FILE } from "./commands.ts";
import { type LastState, lastState, revisionBefore } from "./deletion.ts";
import { dependentsOf } from "./dependents.ts";
import { outsideUninstalls, recordsAmong } from "./helm-records.ts";
import { LaterChanges } from "./later-changes.ts";
import { DATA_RESOURCES, leftOutByName, LeftOutRules } from "./left-out.ts";
import { EXCLUDED, Manifest } from "./manifest.ts";
import { checklist, inNamespace, Notes, someOf, type Topic } from "./notes.ts";
import { noteReferrers } from "./referrers.ts";
import { Selector } from "./select.ts";
import { type Candidate, Timeline } from "./timeline.ts";

const ifOwnedHaveState = (list: string): string =>
  `Not exported, because they belong to a custom object: ${list}. If they have state that its operator cannot ` +
  "recreate, such as addresses or identities";
const OPERATOR_OWNED: Worded<Topic> = {
  cli: (list) => `${ifOwnedHaveState(list)}, use --include-owned.`,
  ui: (list) => `${ifOwnedHaveState(list)}, select "Include owned objects".`,
};
const NO_HISTORY: Topic = (list) =>
  `Helm will not know these releases, because their history is in Secrets, which are excluded: ${list}.`;
const CREATED_LATER: Topic = (_, names) =>
  `These were created after the exported moment, and the commands do not delete them: ${checklist(names)}.`;
const UNINSTALLED: Worded<Topic> = {
  cli: (list) => `To export an uninstalled Helm release, use --helm-release: ${list}.`,
  ui: (list) => `To export an uninstalled Helm release, select it under "Helm release": ${list}.`,
};

export interface ExtractOptions extends Task {
  /** false leaves out all Secrets, even one that is asked for by name */
  readonly secrets: boolean;
  /** Also export the objects that have an owner, and those that the selected objects own. */
  readonly owned?: boolean | undefined;
  /** the path of the YAML in the commands */
  readonly file?: string | undefined;
  /** Read the backup as if it had been taken at this revision. */
  readonly revision?: number | undefined;
  /** gives the later changes their times and managers */
  readonly describe?: DescribeWrite | undefined;
  /** a lower limit on the length of the YAML */
  readonly bytesMax?: number;
}

/** @throws BackupError if the selection or the revision is not in the backup; the signal's reason */
export async function extractObjects(
  backup: Backup,
  selection: ExtractSelection,
  options: ExtractOptions,
): Promise<ExtractReport> {
  if (options.revision !== undefined) backup.checkRevision(options.revision);
  return new Extraction(backup, options).run(selection);
}

/** What may be wrong with anything that is read from the backup. @param revision undefined: the newest */
export async function warningsAt(backup: Backup, revision: number | undefined): Promise<string[]> {
  return [
    ...(await backup.warnings()),
    ...(backup.summary.digest === "unverified"
      ? ["The snapshot's SHA-256 was not verified, so any value may be altered."]
      : []),
    ...(revision === undefined ? [] : gapsAt(backup, revision)),
  ];
}

class Extraction {
  private readonly notes = new Notes();
  private readonly timeline: Timeline;
  private readonly rules: LeftOutRules;
  private readonly manifest: Manifest;

  constructor(
    private readonly backup: Backup,
    private readonly options: ExtractOptions,
  ) {
    this.timeline = new Timeline(backup, options.revision ?? backup.summary.revision);
    this.rules = new LeftOutRules(backup.objects, this.timeline.lookup, options.owned === true);
    this.manifest = new Manifest(this.timeline, this.notes, options.bytesMax);
  }

  async run(selection: ExtractSelection): Promise<ExtractReport> {
    const { timeline, manifest, notes, options } = this;
    const selected = await new Selector(timeline, notes, options).select(selection);
    // What is selected must come before an object adds it as a dependency.
    const rank = ({ entry: { resource } }: Candidate): number =>
      resource === "namespaces" ? -2 : resource === DEFINITIONS ? -1 : Number(resource === "services");
    const candidates = (await this.withDependents(selected.candidates)).toSorted((a, b) => rank(a) - rank(b));
    const asked = new Set(selected.candidates.map(({ entry }) => entry.key));
    for (const [index, candidate] of candidates.entries()) {
      await checkpoint(options, "decoding", index, candidates.length);
      this.consider(candidate, options.owned === true || asked.has(candidate.entry.key));
    }
    if (timeline.isPast) await this.noteReverted();
    await this.noteDeleted(
      selected.deleted.filter(({ entry }) => !manifest.has(entry.key)),
      "keys" in selection ? "" : selection.namespace,
    );
    await this.noteLater(selected.later.filter(({ entry }) => !manifest.has(entry.key)));
    this.noteMissingReleases(candidates, selected.deleted);
    await noteReferrers(timeline, selected.namespaces, (key) => manifest.has(key), notes, options);
    return manifest.report(options.file ?? DEFAULT_FILE, await warningsAt(this.backup, options.revision));
  }

  /** Without the option, it adds only the lost Secrets and claims, and notes what else custom objects own. */
  private async withDependents(candidates: readonly Candidate[]): Promise<readonly Candidate[]> {
    const { timeline, notes, options } = this;
    const all = options.owned === true;
    // A Namespace as an owner would have every other namespace searched.
    const owners = candidates.filter(({ entry }) => (all ? entry.resource !== "namespaces" : this.isCustom(entry)));
    const skipped = all ? [""] : ["", "pods", "replicasets.apps", "endpointslices.discovery.k8s.io"];
    const resources = this.backup.objects.storedResources.filter((resource) => !skipped.includes(resource));
    const selected = new Set(candidates.map(({ entry }) => entry.key));
    const found = await dependentsOf(timeline, owners, resources, notes, options);
    const dependents = found.filter(({ entry }) => !selected.has(entry.key));
    if (all) return [...candidates, ...dependents];
    const builtIn = candidates.filter(
      (one) => one.entry.resource !== "namespaces" && !this.isCustom(one.entry) && this.isLost(one),
    );
    const lost = await dependentsOf(timeline, builtIn, DATA_RESOURCES, notes, options);
    for (const one of dependents) {
      if (DATA_RESOURCES.includes(one.entry.resource) && this.isLost(one)) lost.push(one);
      else this.noteOperatorOwned(one.entry);
    }
    const added = new Map(lost.filter(({ entry }) => !selected.has(entry.key)).map((one) => [one.entry.key, one]));
    return [...candidates, ...added.values()];
  }

  /** Deleted, or read from before a deletion that takes it along, even if the garbage collector had not got to it. */
  private isLost({ entry, revision }: Candidate): boolean {
    return entry.deletedAt > 0 || revision < this.timeline.revision;
  }

  private isCustom(entry: ObjectEntry | undefined): boolean {
    return (this.backup.objects.resource(entry?.resource ?? "")?.origin ?? "built-in") !== "built-in";
  }

  private noteOperatorOwned(entry: ObjectEntry): void {
    if (this.options.owned !== true)
      this.notes.within(entry.namespace).about(this.backup.worded(OPERATOR_OWNED), nameOf(entry));
  }

  private consider(candidate: Candidate, isSelected: boolean): void {
    const { manifest } = this;
    const { entry, named } = candidate;
    if (entry.resource === "") return manifest.leaveOut(entry, "not a Kubernetes object");
    if (entry.resource === "secrets" && !this.options.secrets) return manifest.leaveOut(entry, EXCLUDED);
    const byName = named ? undefined : leftOutByName(entry);
    if (byName !== undefined) return manifest.leaveOut(entry, byName);
    let state: LastState = { entry, began: 0, compacted: false };
    let reading = manifest.read(entry);
    // Decoding takes most of the time, so the history is read only for an object that needs it.
    if (entry.deletedAt > 0 || reading.object?.metadata.deletionTimestamp !== undefined) {
      state = lastState(this.backup, entry.key, candidate.revision)!;
      reading = manifest.read(state.entry);
    }
    const { object } = reading;
    const reason = named || object === undefined ? undefined : this.rules.reason(candidate, object);
    if (object !== undefined && reason !== undefined) {
      if (this.isCustom(this.rules.ownerOf(candidate, object))) this.noteOperatorOwned(entry);
      return manifest.leaveOut(entry, reason);
    }
    // A Namespace that still exists is exported only on request, because applying it would reset its labels.
    const namespace = this.timeline.namespace(entry.namespace);
    if (namespace !== undefined && namespace.began > 0) manifest.addDependency(namespace);
    manifest.add(state, reading, isSelected ? "selected" : "dependent");
  }

  private async noteReverted(): Promise<void> {
    const { options } = this;
    const later = new LaterChanges(this.timeline, this.notes, options.describe);
    const { overwritten } = this.manifest;
    for (const [index, entry] of overwritten.entries()) {
      await checkpoint(options, "comparing", index, overwritten.length);
      later.add(entry);
    }
    later.note();
  }

  private noteMissingReleases(candidates: readonly Candidate[], deleted: readonly Candidate[]): void {
    const existing = new Set<string>();
    for (const { resource, namespace, release } of recordsAmong(candidates.map(({ entry }) => entry))) {
      existing.add(`${namespace}/${release}`);
      if (resource === "secrets" && !this.options.secrets) this.notes.within(namespace).about(NO_HISTORY, release);
    }
    for (const { namespace, release } of recordsAmong(deleted.map(({ entry }) => entry)))
      if (!existing.has(`${namespace}/${release}`))
        this.notes.within(namespace).about(this.backup.worded(UNINSTALLED), release);
  }

  /** Names those that would be exported from the newest revision, and so not what controllers create. */
  private async noteLater(later: readonly Candidate[]): Promise<void> {
    for (const [index, candidate] of later.entries()) {
      await checkpoint(this.options, "decoding", index, later.length);
      const { entry } = candidate;
      if (leftOutByName(entry) !== undefined) continue;
      const { object } = this.backup.objects.readStored(entry.record);
      if (object === undefined || this.rules.reason(candidate, object) === undefined)
        this.notes.within(entry.namespace).about(CREATED_LATER, nameOf(entry));
    }
  }

  /** Names the deleted objects that would have been exported, the latest deletion first. @param asked the namespace */
  private async noteDeleted(deleted: readonly Candidate[], asked: string): Promise<void> {
    const missed: LastState[] = [];
    for (const [index, candidate] of deleted.entries()) {
      await checkpoint(this.options, "decoding", index, deleted.length);
      if (leftOutByName(candidate.entry) !== undefined) continue;
      const state = lastState(this.backup, candidate.entry.key, candidate.revision)!;
      const { object } = this.backup.objects.readStored(state.entry.record);
      const then = { ...candidate, revision: revisionBefore(this.backup, state) };
      if (object === undefined || this.rules.reason(then, object) === undefined) missed.push(state);
    }
    if (missed.length === 0) return;
    missed.sort((a, b) => b.began - a.began);
    const namespaces = new Set(missed.map(({ entry }) => entry.namespace));
    const first = outsideUninstalls(this.backup, namespaces, revisionBefore(this.backup, missed.at(-1)!));
    const names = missed.map(({ entry }) =>
      inNamespace(nameOf(entry), entry.namespace === asked ? "" : entry.namespace),
    );
    this.notes.add(
      `Not exported: ${plural(missed.length, "object")} that had been deleted earlier ` +
        `(${someOf(names)}). Export one by its type and name, ` +
        `or ${this.backup.worded({ cli: `use --revision ${first}`, ui: `enter ${first} under "At revision"` })} for the state before the first of these deletions.`,
    );
  }
}
