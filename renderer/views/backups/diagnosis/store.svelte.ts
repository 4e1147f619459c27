/** The user's actions on the diagnosis. The backend holds its inputs and reports, so they outlast a reload and a drill. */
import { PASTED_BYTES_MAX } from "../../../../core/contract/diagnosis/commands.ts";
import type { Platform } from "../../../../core/contract/diagnosis/platforms.ts";
import { focusView } from "../../../frame/pane-focus.ts";
import { chooseDirectory, chooseFiles } from "../../../parts/choose-file.ts";
import type { App } from "../../../state/app.svelte.ts";
import { backupsText } from "../../../text/backups.ts";
import { diagnosisText as t } from "../../../text/diagnosis.ts";
import { capitalized } from "../../../text/wording.ts";
import { BackupsStore, type BackupTab, type Upload } from "../store.svelte.ts";
import { fileSource, pickedSource, type Source } from "./sources.ts";
import { sendSource } from "./transfer.ts";

export class DiagnosisStore {
  tab = $state<keyof typeof t.tabs>("cause");
  dialog = $state<"paste" | "close" | null>(null);
  upload = $state.raw<Upload | null>(null);
  /** What went wrong in the last action, a sentence each. */
  problems = $state<string[]>([]);
  readonly isEmpty = $derived.by(
    () => this.#backups.diagnosis.inputs.length === 0 && this.#backups.diagnosis.salvage === null,
  );
  readonly isOpen = $derived.by(() => this.#backups.diagnosing || !this.isEmpty);
  readonly #app: App;
  readonly #backups: BackupsStore;

  constructor(app: App) {
    this.#app = app;
    this.#backups = app.feature(BackupsStore);
  }

  show(): void {
    this.#backups.diagnosing = true;
    // The button that was pressed may be removed.
    focusView();
  }

  paste(text: string): Promise<void> {
    return this.run(async () => {
      if (new Blob([JSON.stringify(text)]).size > PASTED_BYTES_MAX) throw new Error(t.tooLongToPaste(PASTED_BYTES_MAX));
      await this.#app.lab.call("backups.diagnosis.paste", { text });
    });
  }

  async choose(kind: "files" | "directory"): Promise<void> {
    const files = await (kind === "files" ? chooseFiles("") : chooseDirectory());
    if (files.length > 0) await this.add(kind === "files" ? files.map(fileSource) : [pickedSource(files)]);
  }

  async add(sources: readonly Source[]): Promise<void> {
    if (this.upload !== null) return this.#app.screen.notice(backupsText.stillCopying(this.upload.name), "plain");
    const controller = new AbortController();
    await this.run(async () => {
      for (const source of sources) if (!controller.signal.aborted) await this.#send(source, controller);
    });
    this.upload = null;
  }

  remove(name: string): Promise<void> {
    return this.run(() => this.#app.lab.call("backups.diagnosis.remove", { name }));
  }

  /** @param change changes the inputs first */
  run(change?: () => Promise<unknown>): Promise<void> {
    this.tab = "cause";
    return this.#act(async () => {
      await change?.();
      await this.#app.lab.call("backups.diagnosis.run", {});
    });
  }

  /** The focus stays in the list, because each arrow key chooses. */
  async choosePlatform(platform: Platform | null): Promise<void> {
    this.tab = "cause";
    this.problems = [];
    await this.#app.lab
      .call("backups.diagnosis.platform", { platform })
      .catch((error: Error) => this.problems.push(capitalized(error.message)));
    await this.#backups.refresh();
  }

  async salvage(): Promise<void> {
    await this.#act(() => this.#app.lab.call("backups.diagnosis.salvage", {}));
    this.tab = "salvage";
  }

  cancel(job: "diagnosis" | "salvage"): Promise<void> {
    return this.#act(() => this.#app.lab.call("backups.diagnosis.cancel", { job }));
  }

  /** @param name of an input; null for the salvaged snapshot */
  openAsBackup(name: string | null, tab: BackupTab = "check"): Promise<void> {
    return this.#act(async () => {
      const { id } = await this.#app.lab.call("backups.diagnosis.open", { name });
      await this.#backups.refresh();
      this.#backups.show(id);
      this.#backups.tab = tab;
    });
  }

  /** Asks first if closing deletes a salvaged snapshot. */
  requestClose(): void {
    if (this.#backups.diagnosis.salvage?.state !== "done") return void this.close();
    this.#backups.diagnosing = true;
    this.dialog = "close";
  }

  async close(): Promise<void> {
    this.upload?.cancel();
    await this.#act(() => this.#app.lab.call("backups.diagnosis.close", {}));
    this.#backups.diagnosing = this.problems.length > 0;
  }

  async #send(source: Source, controller: AbortController): Promise<void> {
    const onProgress = (done: number, total: number): void => {
      this.upload = { name: source.name, done, total, cancel: () => controller.abort() };
    };
    onProgress(0, 0);
    await sendSource(this.#app, source, { signal: controller.signal, onProgress }).catch((error: Error) => {
      if (!controller.signal.aborted) this.problems.push(t.notAdded(source.name, error.message));
    });
  }

  async #act(action: () => Promise<unknown>): Promise<void> {
    this.problems = [];
    this.dialog = null;
    this.show();
    await action().catch((error: Error) => this.problems.push(capitalized(error.message)));
    await this.#backups.refresh();
    // A dialog has returned the focus to a button that is gone by now.
    if (document.activeElement === document.body) focusView();
  }
}
