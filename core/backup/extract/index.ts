/** Exports objects of a backup, deleted ones too, as YAML that `kubectl apply` accepts. */
import { plural } from "../../base/text/numbers.ts";
import type { ExtractReport } from "../../contract/backups.ts";
import { nameOf } from "../../findings/format.ts";
import type { Backup } from "../backup.ts";
import { checkpoint, type Task } from "../task.ts";
import { noteReferrers } from "./cautions.ts";
import { type LastState, lastState, revisionBefore } from "./deletion.ts";
import { leftOutByName, LeftOutRules } from "./left-out.ts";
import { Lookup } from "./lookup.ts";
import { Manifest } from "./manifest.ts";
import { Notes, someOf } from "./notes.ts";
import { type Candidate, type Selection, Selector } from "./select.ts";

export interface ExtractOptions extends Task {
  /** false leaves out all Secrets, even one that is asked for by name */
  readonly secrets: boolean;
  /** Read the backup as if it had been taken at this revision. */
  readonly revision?: number | undefined;
  /** a lower limit on the length of the YAML */
  readonly bytesMax?: number;
}

/** @throws BackupError if the selection or the revision is not in the backup; the signal's reason */
export async function extractObjects(
  backup: Backup,
  selection: Selection,
  options: ExtractOptions,
): Promise<ExtractReport> {
  if (options.revision !== undefined) backup.objects.checkRevision(options.revision);
  return new Extraction(backup, options).run(selection);
}

class Extraction {
  private readonly notes = new Notes();
  private readonly revision: number;
  private readonly lookup: Lookup;
  private readonly rules: LeftOutRules;
  private readonly selector: Selector;
  private readonly manifest: Manifest;

  constructor(
    private readonly backup: Backup,
    private readonly options: ExtractOptions,
  ) {
    this.revision = options.revision ?? backup.summary.revision;
    this.lookup = new Lookup(backup.objects);
    this.rules = new LeftOutRules(backup.objects, this.lookup);
    this.selector = new Selector(backup, this.revision, this.notes, options);
    this.manifest = new Manifest(backup, this.lookup, this.revision, this.notes, options.bytesMax);
  }

  async run(selection: Selection): Promise<ExtractReport> {
    const { candidates, deleted } = await this.selector.select(selection);
    for (const [index, candidate] of candidates.entries()) {
      await checkpoint(this.options, "decoding", index, candidates.length);
      this.consider(candidate);
    }
    await this.noteDeleted(deleted);
    if ("namespace" in selection && selection.resource === undefined) {
      const revision = this.selector.revisionOf(selection.namespace);
      await noteReferrers(this.backup.objects, selection.namespace, revision, this.notes, this.options);
    }
    return this.manifest.report();
  }

  private consider(candidate: Candidate): void {
    const { manifest } = this;
    const { entry, named } = candidate;
    if (entry.resource === "") return manifest.leaveOut(entry, "not a Kubernetes object");
    if (entry.resource === "secrets" && !this.options.secrets) return manifest.leaveOut(entry, "Secrets are excluded");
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
    if (reason !== undefined) return manifest.leaveOut(entry, reason);
    // A Namespace that still exists is exported only on request, because applying it would reset its labels.
    const namespace = this.selector.namespace(entry.namespace);
    if (namespace !== undefined && namespace.began > 0) manifest.add(namespace);
    manifest.add(state, reading);
  }

  /** Names the deleted objects that would have been exported, the latest deletion first. */
  private async noteDeleted(deleted: readonly Candidate[]): Promise<void> {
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
    const first = revisionBefore(this.backup, missed.at(-1)!);
    this.notes.add(
      `Not exported: ${plural(missed.length, "object")} that had been deleted earlier ` +
        `(${someOf(missed.map(({ entry }) => nameOf(entry)))}). Export one by its type and name, ` +
        `or use --revision ${first} for the state before the first of these deletions.`,
    );
  }
}
