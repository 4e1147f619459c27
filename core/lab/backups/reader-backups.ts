/** The open backups inside the reader process, and the commands on them. */
import {
  type Backup,
  describeObject,
  diffBackups,
  diffObject,
  helmReleases,
  type ObjectStore,
} from "../../recovery/backup/index.ts";
import { diffChange, undoChanges } from "../../recovery/history/index.ts";
import { readRehearsalSource, readRehearsalSubject } from "../../recovery/cluster-profile/index.ts";
import type { Task } from "../../recovery/etcd-files/index.ts";
import { CommandError } from "../../contract/backend.ts";
import type { DiffReport } from "../../contract/backups/report.ts";
import { dispatch, type Handlers } from "../../contract/handlers.ts";
import { jobHandlers } from "./diagnosis/reader-diagnosis.ts";
import { OpenedBackup } from "./opened-backup.ts";
import { exportOf } from "./reader-export.ts";
import type { ReaderCommand, ReaderCommands } from "./reader-protocol.ts";
import { restoreSourceOf } from "./restore-source.ts";

/** The report's notes count all of them. */
const NOT_COMPARED_MAX = 1000;

export class ReaderBackups {
  private readonly opened = new Map<string, OpenedBackup>();
  /** the last one, of which the view asks for one page at a time */
  private comparison: { readonly stores: readonly ObjectStore[]; readonly report: DiffReport } | undefined;

  private readonly handlers: Handlers<ReaderCommands, [task: Task]> = {
    ...jobHandlers,
    "backups.open": async ({ id, path, ...options }, task) => {
      this.opened.set(id, await OpenedBackup.open(path, options, task));
      return null;
    },
    "backups.close": ({ id }) => {
      const closed = this.opened.get(id);
      const backup = closed?.backup;
      if (this.comparison?.stores.some((store) => store === backup?.objects) === true) this.comparison = undefined;
      for (const one of this.opened.values()) if (one.older === closed) one.forgetOlder();
      closed?.close();
      this.opened.delete(id);
      return null;
    },
    "backups.unlock": ({ id, encryptionConfig, token }) => {
      this.find(id).unchanged().unlock(encryptionConfig, token);
      return null;
    },
    "backups.useFiles": async ({ id, purpose, given }, task) => {
      await this.find(id).useFiles(purpose, given, task);
      return null;
    },
    "backups.check": async ({ id }, task) => ({ report: await this.find(id).check(task) }),
    "backups.size": ({ id }, task) => this.find(id).measure(task),
    "backups.search": async ({ id, search, from, limit }, task) => {
      const rows = await this.find(id).contents.search.find(search, task);
      return { rows: rows.slice(from, from + limit), total: rows.length };
    },
    "backups.object": ({ id, key, ...options }) => ({
      detail: describeObject(this.find(id).unchanged().contents.backup, key, options),
    }),
    "backups.timeline": async ({ id, search }, task) => {
      const timeline = await this.find(id).unchanged().contents.timeline(search.routine, task);
      return { overview: await timeline.overview(search, task) };
    },
    "backups.changes": async ({ id, search, ...wanted }, task) => {
      const timeline = await this.find(id).unchanged().contents.timeline(search.routine, task);
      return timeline.rows(search, wanted, task);
    },
    "backups.diffChange": ({ id, key, revision }) => {
      const { backup } = this.find(id).unchanged().contents;
      // Closing an older snapshot shortens the history, and a change from before it would look like a creation.
      backup.checkRevision(revision - 1);
      return { diff: diffChange(backup, key, revision) };
    },
    "backups.undo": async ({ id, revisions, force }, task) => {
      const { backup } = this.find(id).unchanged().contents;
      backup.refuseWrongDigest();
      const { plan, script } = await undoChanges(backup, { revisions }, { ...task, force });
      return { plan: { ...plan, warnings: [...(await backup.warnings()), ...plan.warnings] }, script };
    },
    "backups.useOlder": async ({ id, older }, task) => {
      if (older === null) this.find(id).forgetOlder();
      else await this.find(id).useOlder(this.find(older), task);
      return null;
    },
    "backups.extract": async ({ id, selection, ...options }, task) => {
      const { contents } = this.find(id).unchanged();
      contents.backup.refuseWrongDigest();
      const selected = await contents.resolve(selection, task);
      return { report: await exportOf(contents.backup, selected, { ...options, ...task }) };
    },
    "backups.helmReleases": ({ id }) => ({ releases: helmReleases(this.find(id).contents.backup.objects) }),
    "backups.diff": async ({ old, new: next, changes: types, from, limit }, task) => {
      const report = await this.compare(old, next, task);
      const changes = report.changes.filter(({ change }) => types.includes(change));
      const notCompared = report.notCompared.slice(0, NOT_COMPARED_MAX);
      return { report: { ...report, changes: changes.slice(from, from + limit), notCompared }, total: changes.length };
    },
    "backups.diffObject": ({ old, new: next, key }) => ({
      diff: diffObject(this.unchanged(old), this.unchanged(next), key),
    }),
    "backups.restoreSource": ({ id }) => restoreSourceOf(this.unchanged(id)),
    "backups.rehearsalSubject": ({ id }, task) => readRehearsalSubject(this.unchanged(id), task),
    "backups.rehearsalSource": ({ id, ...options }, task) =>
      readRehearsalSource(this.unchanged(id), { ...options, ...task, isNamespaceOptional: true }),
  };

  execute(name: ReaderCommand, args: unknown, task: Task): Promise<unknown> {
    return dispatch(this.handlers, name, args, task);
  }

  private async compare(old: string, next: string, task: Task): Promise<DiffReport> {
    const [before, after] = [this.find(old), this.find(next)];
    // The object stores are replaced when keys are set, which changes what can be compared.
    const stores = [before.backup.objects, after.backup.objects];
    if (this.comparison?.stores.every((store, at) => store === stores[at]) === true) return this.comparison.report;
    const report = await diffBackups(this.unchanged(old), this.unchanged(next), task);
    this.comparison = { stores, report };
    return report;
  }

  private find(id: string): OpenedBackup {
    const one = this.opened.get(id);
    if (one === undefined) throw new CommandError("unknown-backup", "this backup has been closed");
    return one;
  }

  private unchanged(id: string): Backup {
    return this.find(id).unchanged().backup;
  }
}
