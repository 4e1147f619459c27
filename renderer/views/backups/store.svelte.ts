/**
 * The backups that are open in the app, and which of them this window shows. A reload keeps the IDs, the tab and the
 * words that the user typed. Nothing that was read from a backup is stored.
 */
import type { BackupSearch } from "../../../core/contract/backups/selection.ts";
import type { OpenBackup } from "../../../core/contract/backups/state.ts";
import type { DiagnosisStatus } from "../../../core/contract/diagnosis/commands.ts";
import { act } from "../../actions/act.ts";
import { focusView, inView } from "../../frame/pane-focus.ts";
import { openBackupFile } from "../../link/backup-file.ts";
import { chooseFile } from "../../parts/choose-file.ts";
import type { App } from "../../state/app.svelte.ts";
import { readTabStorage, writeTabStorage } from "../../state/tab-storage.ts";
import { backupsText as t } from "../../text/backups.ts";
import { Comparison } from "./comparison.svelte.ts";
import { EVERYTHING, Inspection } from "./inspection.svelte.ts";

export type BackupTab = keyof typeof t.tabs;

export interface Upload {
  readonly name: string;
  readonly done: number;
  readonly total: number;
  readonly cancel: () => void;
}

interface Remembered {
  readonly id?: string;
  readonly otherId?: string;
  readonly tab?: BackupTab;
  readonly words?: string;
  readonly diagnosing?: boolean;
}

const STORAGE_KEY = `quorum-lab.backups${location.hash}`;

export class BackupsStore {
  tab = $state<BackupTab>("check");
  /** A file that the backend does not have yet. */
  upload = $state.raw<Upload | null>(null);
  /** A file that never reached the backend, and why. */
  refused = $state.raw<{ readonly name: string; readonly error: string } | null>(null);
  comparison = $state.raw<Comparison | null>(null);
  /** The ID of the backup whose closing awaits a confirmation. */
  closing = $state<string | null>(null);
  #id = $state("");
  #otherId = $state("");
  /** The last list that arrived, which stays on screen while the backend is unreachable. */
  all = $state.raw<readonly OpenBackup[] | null>(null);
  /** It arrives with the list. */
  diagnosis = $state.raw<DiagnosisStatus>({ inputs: [], platform: null, diagnosis: null, salvage: null });
  /** The diagnosis is shown instead of a backup. */
  diagnosing = $state(false);
  /** What this window opened, by the backup's ID, so that it can be diagnosed too. */
  readonly files = new Map<string, File>();
  /** Why there is no list yet. */
  failure = $state("");
  readonly #app: App;
  #inspections = new Map<string, Inspection>();
  readonly #stored = JSON.parse(readTabStorage(STORAGE_KEY) || "{}") as Remembered;

  readonly shown = $derived(this.all?.find(({ id }) => id === this.#id) ?? this.all?.at(-1));
  /** The backup with which the shown one is compared. */
  readonly other = $derived(this.all?.find(({ id }) => id === this.#otherId && id !== this.shown?.id));

  constructor(app: App) {
    this.#app = app;
    this.#id = this.#stored.id ?? "";
    this.#otherId = this.#stored.otherId ?? "";
    this.tab = this.#stored.tab ?? "check";
    const address = new URL(location.href);
    const requested = address.searchParams.get("backup");
    this.diagnosing = requested === null && this.#stored.diagnosing === true;
    if (requested === null) return;
    this.#id = requested;
    // From now on, a reload shows what the user chose last.
    address.searchParams.delete("backup");
    history.replaceState(null, "", address);
    queueMicrotask(() => this.#app.preferences.set("view", "backups"));
  }

  /** Call in an effect, which then follows the stored values. */
  remember(): void {
    if (this.all === null) return;
    const id = this.shown?.id ?? "";
    const words = this.#inspections.get(id)?.typed ?? "";
    const stored: Remembered = { id, otherId: this.#otherId, tab: this.tab, words, diagnosing: this.diagnosing };
    writeTabStorage(STORAGE_KEY, JSON.stringify(stored));
  }

  /** @param id of a backup in `all` */
  inspect(id: string): Inspection {
    return this.#inspections.get(id)!;
  }

  async refresh(): Promise<void> {
    let all: readonly OpenBackup[];
    try {
      // Replies arrive in the order of the requests.
      ({ backups: all, diagnosis: this.diagnosis } = await this.#app.lab.call("backups.list", {}));
    } catch (error) {
      this.failure = error instanceof Error ? error.message : String(error);
      return;
    }
    // Not on first use: an effect does not follow state that was created while it ran.
    this.#inspections = new Map(all.map(({ id }) => [id, this.#inspections.get(id) ?? this.#newInspection(id)]));
    for (const { id, olderSnapshot } of all) this.inspect(id).follow(olderSnapshot);
    if (!Object.values(this.comparison?.pair ?? {}).every((id) => this.#inspections.has(id))) this.comparison = null;
    this.all = all;
  }

  #newInspection(id: string): Inspection {
    const inspection = new Inspection(this.#app.lab, id);
    if (id === this.#stored.id) inspection.typed = this.#stored.words ?? "";
    inspection.search = { ...EVERYTHING, text: inspection.typed };
    return inspection;
  }

  show(id: string): void {
    // Switching between the two sides of a comparison keeps it.
    if (id === this.#otherId) this.#otherId = this.shown?.id ?? "";
    this.#id = id;
    this.diagnosing = false;
    this.refused = null;
  }

  compareWith(id: string): void {
    this.#otherId = id;
  }

  /** Starts a comparison, unless it is the current one. */
  compare(old: string, next: string): void {
    if (this.comparison?.pair.old === old && this.comparison.pair.new === next) return;
    this.comparison = new Comparison(this.#app.lab, old, next);
    void this.comparison.load();
  }

  /** Switches to the objects that match. */
  showObjects(search: Partial<BackupSearch>): void {
    if (this.shown === undefined) return;
    const inspection = this.inspect(this.shown.id);
    inspection.matches.clear();
    inspection.opened = null;
    void inspection.find({ ...EVERYTHING, ...search });
    this.tab = "objects";
    // The pressed button is removed. By the time the rows arrive, the user may have moved the focus elsewhere.
    inView("[data-testid=backup-rows]", (rows) => document.activeElement === document.body && rows.focus());
  }

  showHistory(): void {
    this.tab = "history";
    // The pressed button is removed.
    focusView();
  }

  showRehearsal(): void {
    this.tab = "rehearse";
    // The pressed button is removed.
    inView("[data-testid=rehearsal-all]", (button) => document.activeElement === document.body && button.focus());
  }

  /** Whether a dropped file becomes the second file of a comparison. */
  get comparing(): boolean {
    return !this.diagnosing && this.tab === "compare" && this.shown?.state === "ready";
  }

  async choose(second = false): Promise<void> {
    const file = await chooseFile("");
    if (file !== undefined) await this.open(file, second);
  }

  /** @param second compare the shown backup with it, instead of showing it */
  async open(file: File, second: boolean): Promise<void> {
    if (this.upload !== null) return this.#app.screen.notice(t.stillCopying(this.upload.name), "plain");
    const controller = new AbortController();
    const onProgress = (done: number, total: number): void => {
      this.upload = { name: file.name, done, total, cancel: () => controller.abort() };
    };
    const first = this.shown?.id ?? "";
    this.refused = null;
    this.diagnosing = false;
    onProgress(0, file.size);
    // The button that was pressed is about to be removed.
    focusView();
    try {
      const id = await openBackupFile(file, { signal: controller.signal, onProgress });
      this.files.set(id, file);
      await this.refresh();
      this.#id = second ? first : id;
      if (second) this.#otherId = id;
      else this.tab = "check";
    } catch (error) {
      if (!controller.signal.aborted)
        this.refused = { name: file.name, error: error instanceof Error ? error.message : String(error) };
    } finally {
      this.upload = null;
    }
  }

  /** Asks first if closing cancels a rehearsal. */
  async requestClose(id: string): Promise<void> {
    // If the backend does not answer, closing fails too, and reports why.
    const now = await this.#app.lab.call("rehearsal.now", { id }).catch(() => undefined);
    if (now?.running === true) this.closing = id;
    else this.close(id);
  }

  close(id: string): void {
    this.closing = null;
    focusView();
    this.files.delete(id);
    act(this.#app, t.close, "backups.close", { id }, () => void this.refresh());
  }

  /** Cancels the long commands of these backups. */
  cancel(...ids: readonly string[]): void {
    for (const id of ids) act(this.#app, t.cancel, "backups.cancel", { id });
  }
}
