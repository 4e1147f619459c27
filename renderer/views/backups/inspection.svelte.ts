/** What the view knows about one open backup: its reports, the search, and the objects selected for export. */
import { SvelteSet } from "svelte/reactivity";
import type { FilePurpose, GivenFiles } from "../../../core/contract/backups/given-files.ts";
import type { BackupRow } from "../../../core/contract/backups/state.ts";
import type { BackupSearch } from "../../../core/contract/backups/selection.ts";
import type { CheckReport, SizeReport } from "../../../core/contract/backups/report.ts";
import type { LabStore } from "../../state/lab.svelte.ts";
import { Paged } from "../../state/paged.svelte.ts";
import { History } from "./history/history.svelte.ts";
import { Query } from "../../state/query.svelte.ts";

export const SEARCH_CHARS_MAX = 1000;
export const EVERYTHING: BackupSearch = { text: "", kind: "", namespace: null, show: "all" };

export class Inspection {
  readonly id: string;
  readonly check = new Query<CheckReport>();
  readonly size = new Query<SizeReport>();
  readonly matches = new Query<Paged<BackupRow>>();
  readonly history: History;
  search = $state.raw(EVERYTHING);
  /** The search text if the user typed it, and "" if it is a name from the backup. */
  typed = $state("");
  /** The object whose YAML is shown, its position among the matches, and its revision unless that is its last. */
  opened = $state.raw<{ readonly row: BackupRow; readonly at: number; readonly revision?: number | undefined } | null>(
    null,
  );
  /** The keys of the objects that are selected for export. */
  readonly selected = new SvelteSet<string>();
  /** Incremented when a key or a token is supplied, which changes what can be read. */
  unlocks = $state(0);
  /** Of a data directory, with the keys that are only in its WAL. */
  #withWal = $state.raw<SizeReport | null>(null);
  #olderSnapshot: string | null | undefined;
  /** The last request for a first page of matches. It never fails. */
  #searching: Promise<void> = Promise.resolve();
  readonly #lab: LabStore;

  constructor(lab: LabStore, id: string) {
    this.#lab = lab;
    this.id = id;
    this.history = new History(lab, id);
  }

  /** The kinds and namespaces of everything that can be searched and exported. */
  get contents(): SizeReport | null {
    return this.#withWal ?? this.size.value;
  }

  /** False until its size has been measured. */
  get hasWal(): boolean {
    return this.#withWal !== null;
  }

  /** Assumed until its size has been measured. */
  get isKubernetes(): boolean {
    return this.contents?.backup.prefixes.length !== 0;
  }

  /** Requests the reports that are missing, except those that the user canceled. */
  load(): void {
    const missing = (query: Query<unknown>): boolean => query.value === null && !query.busy && !query.canceled;
    if (missing(this.size)) void this.measure();
    if (missing(this.check)) void this.verify();
  }

  verify(): Promise<void> {
    return this.check.run(async () => (await this.#lab.call("backups.check", { id: this.id })).report);
  }

  measure(): Promise<void> {
    return this.size.run(async () => {
      const { report, contents } = await this.#lab.call("backups.size", { id: this.id });
      this.#withWal = contents;
      return report;
    });
  }

  /** Another older snapshot changes which values are known. Any window may have chosen or closed it. */
  follow(olderSnapshot: string | null): void {
    const changed = this.#olderSnapshot !== undefined && this.#olderSnapshot !== olderSnapshot;
    this.#olderSnapshot = olderSnapshot;
    if (!changed) return;
    void this.measure();
    if (this.matches.value !== null) void this.find();
    this.history.reload();
  }

  find(change: Partial<BackupSearch> = {}): Promise<void> {
    const search = (this.search = { ...this.search, ...change });
    if (search.text !== this.typed) this.typed = "";
    return this.matches.run(async (signal) => {
      const rows = new Paged((from, limit) => this.#lab.call("backups.search", { id: this.id, search, from, limit }));
      // One at a time, and only the latest: in a large backup, a search takes longer than a keystroke.
      await (this.#searching = this.#searching.then(() => (signal.aborted ? undefined : rows.reload())));
      signal.throwIfAborted();
      this.opened = null;
      if (rows.status === "failed") throw new Error(rows.failure);
      return rows;
    });
  }

  toggle(key: string): void {
    if (!this.selected.delete(key)) this.selected.add(key);
  }

  /** @param given null removes those files */
  async useFiles(purpose: FilePurpose, given: GivenFiles | null): Promise<void> {
    await this.#lab.call("backups.useFiles", { id: this.id, purpose, given });
    await this.verify();
  }

  async unlock(which: "encryptionConfig" | "token", content: string): Promise<void> {
    await this.#lab.call("backups.unlock", { id: this.id, encryptionConfig: null, token: null, [which]: content });
    this.unlocks += 1;
    this.history.reload();
    this.check.clear();
    void this.verify();
  }
}
