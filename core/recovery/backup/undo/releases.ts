/**
 * Plans Helm's records, in which it stores each version of a release. Helm upgrades a release only if its newest record
 * is not marked as "uninstalling" or "uninstalled" (pkg/action/upgrade.go), so a record cannot come back in its last state.
 */
import { visibleWord } from "../../../base/text/shell-quote.ts";
import type { BackupObjectName } from "../../../contract/backups/report.ts";
import { isUnavailable } from "../../findings/index.ts";
import { schemaOf } from "../../../kubernetes/schema/schema.ts";
import {
  beforeUninstallMark,
  type HelmRecord,
  helmRecords,
  readRelease,
  recordsAmong,
  statusOf,
} from "../extract/helm-records.ts";
import { lastState } from "../extract/deletion.ts";
import { findRendered } from "../extract/helm-release.ts";
import { inNamespace } from "../extract/notes.ts";
import { withFields } from "../fields/compare.ts";
import { changedContent, readToApply } from "../fields/versions.ts";
import type { ObjectEntry } from "../objects/object-store.ts";
import type { Draft } from "./draft.ts";
import type { Selected } from "./object-plan.ts";
import type { Deletion, Guard, Proposal } from "./outcome.ts";
import type { SelectedChange } from "./request.ts";
import type { PlannedCluster } from "./result/planned-cluster.ts";

export interface Subject {
  readonly name: BackupObjectName;
  /** oldest first */
  readonly selected: Selected[];
}

interface ReleasePlan {
  /** for the records, if the changes were an uninstall */
  readonly proposals: readonly Proposal[];
  /** all that such an uninstall deleted, because Helm would otherwise list a release that has no objects */
  readonly deletions: readonly SelectedChange[];
  /** the changes of records that are undone like any other change */
  readonly ordinary: readonly Subject[];
}

const ONLY_HELM = "Helm's record of a release, which only Helm should change";

/** The releases whose records or objects the selected changes wrote. */
export function releasesAmong(subjects: Iterable<Subject>, draft: Draft): HelmRelease[] {
  const { objects } = draft.backup;
  const releases = new Map<string, HelmRelease>();
  let all: HelmRecord[] | undefined;
  for (const subject of subjects) {
    const entry = objects.entry(subject.name.key, subject.selected[0]!.revision);
    if (entry === undefined) continue;
    const [record] = recordsAmong([entry]);
    const marks = record ? undefined : objects.readStored(entry.record).object?.metadata.annotations;
    const name = record?.release ?? marks?.["meta.helm.sh/release-name"];
    const namespace = record?.namespace ?? marks?.["meta.helm.sh/release-namespace"];
    if (name === undefined || namespace === undefined) continue;
    const id = `${namespace}/${name}`;
    if (!releases.has(id)) {
      const own = (all ??= helmRecords(objects)).filter((one) => one.namespace === namespace && one.release === name);
      releases.set(id, new HelmRelease(namespace, name, own, draft));
    }
    const release = releases.get(id)!;
    (record === undefined ? release.objects : release.records).push(subject);
  }
  return [...releases.values()];
}

class HelmRelease {
  readonly records: Subject[] = [];
  readonly objects: Subject[] = [];
  /** the records that stay, unless the undo removes the whole release */
  private readonly untouched: Subject[] = [];

  constructor(
    private readonly namespace: string,
    private readonly name: string,
    /** every record that the history has */
    private readonly known: readonly HelmRecord[],
    private readonly draft: Draft,
  ) {}

  plan(): ReleasePlan {
    const { objects } = this.draft.backup;
    const newest = this.existingAt(this.last - 1).at(-1);
    const marked = newest && objects.entry(newest.key, this.last)!;
    const status = marked && statusOf(objects, marked);
    // With --keep-history, the record stays "uninstalled", so that mark may be older than the selected changes.
    const isUninstall =
      status === "uninstalling" || (status === "uninstalled" && marked!.record.revision >= this.first);
    if (isUninstall && this.existingAt(this.first - 1).length > 0) {
      const moment = beforeUninstallMark(this.draft.backup, marked!);
      const proposals = this.undoUninstall(newest!, moment);
      return { proposals, deletions: proposals.length === 0 ? [] : this.deletedAfter(moment!), ordinary: [] };
    }
    // Somebody deleted or edited the record without Helm, or it went with its namespace.
    const ordinary = this.records.flatMap((subject) => {
      const selected = subject.selected.filter(
        ({ change, isNamed }) => isNamed || (change.startsWith("delet") && !isUninstall),
      );
      if (selected.length === 0) this.untouched.push(subject);
      return selected.length === 0 ? [] : { ...subject, selected };
    });
    return { proposals: [], deletions: [], ordinary };
  }

  /** After the result is checked. @returns the deletions of the records, if the undo removes an installed release */
  finish(cluster: PlannedCluster): Deletion[] {
    const records = this.existingAt(this.draft.backup.summary.revision);
    const isInstall =
      records.length > 0 &&
      this.existingAt(this.first - 1).length === 0 &&
      records.every(({ key }) => this.untouched.some(({ name }) => name.key === key));
    if (isInstall && records.every((record) => this.isRemoved(record, cluster))) {
      const guards = [this.guard([])];
      return records.map((name) => ({ action: "delete", name, now: cluster.inCopy(name.key)!, guards }));
    }
    for (const { name } of this.untouched) this.draft.leaveAlone(name, ONLY_HELM);
    this.noteRollback(records);
    return [];
  }

  private undoUninstall(newest: HelmRecord, moment: number | undefined): Proposal[] {
    const { draft } = this;
    const { objects, summary } = draft.backup;
    if (moment === undefined) {
      draft.cannotRead(newest, "unknown before the uninstall, because the history begins later");
      return [];
    }
    const existing = this.existingAt(summary.revision);
    if (existing.some(({ record }) => record.createRevision > moment)) {
      draft.leaveAlone(newest, `the record of an earlier ${this.text}, which has been installed again`);
      return [];
    }
    const reason = `The ${this.text} was uninstalled, so Helm cannot upgrade what this plan creates. Choosing this undoes the whole uninstall.`;
    if (this.records.length === 0 && !draft.offer(newest, { kind: "conflict", field: "", reason })) return [];
    const wanted = this.existingAt(moment);
    const guards = [this.guard(wanted)];
    return wanted.flatMap((name): Proposal[] => {
      const reading = readToApply(objects, name.record);
      if (reading.object === undefined) return (draft.cannotRead(name, reading.problem), []);
      const kept = existing.find(({ key }) => key === name.key);
      const now = kept && readToApply(objects, kept.record).object;
      if (now === undefined) return [{ action: "create", name, target: reading.object, guards }];
      // `helm uninstall --keep-history` only marks the record.
      const schema = schemaOf(now.apiVersion, now.kind)!;
      const target = withFields(now, changedContent(now, reading.object, schema), reading.object);
      return [{ action: "revert", name, now, target, schema, reverts: [], guards }];
    });
  }

  /** @param moment the revision before the mark. The uninstall ends with the next write of the marked record. */
  private deletedAfter(moment: number): SelectedChange[] {
    const { backup, request } = this.draft;
    const newest = this.existingAt(moment).at(-1)!;
    const writes = [...backup.database.records.history(newest.key)];
    const end = writes.findLast(({ revision }) => revision > moment + 1)?.revision ?? backup.summary.revision;
    return (this.objectsOf(newest, moment) ?? []).flatMap(({ key, resource, namespace, name }) => {
      const revision = lastState(backup, key, end)!.began;
      if (revision <= moment) return [];
      return {
        key,
        resource,
        namespace,
        name,
        revision,
        change: "deleted",
        ...request.describe(key, revision),
        isNamed: false,
      };
    });
  }

  /** Whether the plan deletes objects of the release, and none of the record's objects is left afterward. */
  private isRemoved(record: HelmRecord, cluster: PlannedCluster): boolean {
    if (!this.objects.some(({ name }) => cluster.stepOf(name.key)?.action === "delete")) return false;
    return this.objectsOf(record, this.draft.backup.summary.revision)?.every(({ key }) => !cluster.has(key)) === true;
  }

  /** @returns the objects of the record's manifest that the history has; undefined if the record cannot be read */
  private objectsOf(record: HelmRecord, revision: number): ObjectEntry[] | undefined {
    const { backup, lookup } = this.draft;
    const contents = readRelease(backup.objects, record);
    if (isUnavailable(contents)) return undefined;
    return contents.objects.flatMap((object) => findRendered(lookup, object, this.namespace, revision) ?? []);
  }

  /** Without a version, `helm rollback` goes to the previous version, which may never have been deployed. */
  private noteRollback(records: readonly HelmRecord[]): void {
    const { objects } = this.draft.backup;
    const [first] = this.objects.map(({ selected }) => selected[0]!.revision).sort((a, b) => a - b);
    const then = this.existingAt(first ?? this.first);
    const upgrade = then.at(-1);
    const deployed = then.findLast((one) => statusOf(objects, one) === "deployed");
    if (upgrade === undefined || !/^pending-(upgrade|rollback)$/.test(statusOf(objects, upgrade))) return;
    // A rollback would also take back a later upgrade.
    if (records.at(-1)?.version !== upgrade.version || !records.some(({ key }) => key === deployed?.key)) return;
    const command = ["helm", "rollback", this.name, String(deployed!.version), "-n", this.namespace];
    this.draft.notes.add(
      `Version ${upgrade.version} of the ${this.text} made the change, and its record keeps the change and its values. ` +
        `To take back that whole version instead of running this script, run: ${command.map(visibleWord).join(" ")}`,
    );
  }

  /** Records of two installations must not be mixed. */
  private guard(wanted: readonly HelmRecord[]): Guard {
    const { objects, summary } = this.draft.backup;
    const all = [...wanted, ...this.existingAt(summary.revision)];
    const records = all.flatMap(({ record }) => objects.readStored(record).object ?? []);
    return { kind: "release", release: this.name, records };
  }

  private existingAt(revision: number): HelmRecord[] {
    const entries = this.known.flatMap(({ key }) => this.draft.backup.objects.entry(key, revision) ?? []);
    return recordsAmong(entries).filter(({ deletedAt }) => deletedAt === 0);
  }

  private get revisions(): number[] {
    return [...this.records, ...this.objects].flatMap(({ selected }) => selected.map(({ revision }) => revision));
  }

  private get first(): number {
    return this.revisions.reduce((a, b) => Math.min(a, b));
  }

  private get last(): number {
    return this.revisions.reduce((a, b) => Math.max(a, b));
  }

  private get text(): string {
    return inNamespace(`Helm release ${this.name}`, this.namespace);
  }
}
