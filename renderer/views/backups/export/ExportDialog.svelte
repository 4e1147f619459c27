<!-- Exports objects as YAML or other keys as a script, after a preview of what the file will and will not contain. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { BackupExport, OpenBackup } from "../../../../core/contract/backups/state.ts";
  import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
  import Dialog from "../../../parts/Dialog.svelte";
  import { download } from "../../../parts/download.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { backupsText } from "../../../text/backups.ts";
  import type { Inspection } from "../inspection.svelte.ts";
  import Pending from "../Pending.svelte";
  import { Query } from "../../../state/query.svelte.ts";
  import { BackupsStore } from "../store.svelte.ts";
  import { ExportChoice } from "./choice.svelte.ts";
  import ExportPreview from "./ExportPreview.svelte";
  import ExportScope from "./ExportScope.svelte";

  interface Props {
    readonly backup: OpenBackup;
    readonly inspection: Inspection;
    /** Begin with the state before this change. */
    readonly before?: TimelineRow;
    readonly onkeys: () => void;
    readonly onclose: () => void;
  }
  const { backup, inspection, before, onkeys, onclose }: Props = $props();
  const app = useApp();
  const { lab } = app;
  const backups = app.feature(BackupsStore);
  const t = backupsText.export;
  /** The preview waits for a pause in typing. */
  const PAUSE_MS = 250;
  /** as in the report's command */
  const SCRIPT_FILE = "keys.sh";

  const { id, name } = untrack(() => backup);
  const choice = untrack(() => new ExportChoice(inspection, before));
  const query = new Query<BackupExport>();
  let secrets = $state(false);
  let owned = $state(false);
  let revision = $state(choice.revision);
  /** The browser reports text that is no number as an empty field. */
  let isNumber = $state(true);
  const isRevisionValid = $derived(
    isNumber && (revision === null || (Number.isSafeInteger(revision) && revision >= 1)),
  );
  /** The file's name. The dialog stays open, because its command is needed next. */
  let saved = $state("");
  const { selection } = $derived(choice);
  const file = $derived(choice.fileName(name));
  const format = $derived(
    query.value?.format ?? (inspection.isKubernetes && choice.scope !== "prefix" ? "yaml" : "script"),
  );
  const secretsLeftOut = $derived(query.value?.leftOut.filter(({ resource }) => resource === "secrets").length ?? 0);
  const warning = $derived(secrets ? t.secretsWarning : secretsLeftOut > 0 ? t.secretsLeftOut(secretsLeftOut) : "");

  function extract(): void {
    if (selection === null || !isRevisionValid) return;
    const args = { id, selection, secrets, owned, file, revision: revision ?? undefined };
    void query.run(async () => (await lab.call("backups.extract", args)).report);
  }

  $effect(() => {
    void [selection, secrets, owned, revision, isNumber, inspection.unlocks];
    const timer = setTimeout(extract, PAUSE_MS);
    return () => {
      clearTimeout(timer);
      if (query.busy) backups.cancel(id);
      query.clear();
      saved = "";
    };
  });

  function save({ text }: BackupExport): void {
    saved = format === "yaml" ? file : SCRIPT_FILE;
    download(new Blob([text], { type: "application/octet-stream" }), saved);
  }
</script>

<Dialog title={t.formats[format].title} broad {onclose}>
  <div class="content" data-testid="backup-export-dialog">
    <ExportScope {choice} {inspection} />
    <div class="preview">
      {#if selection === null}
        <p class="muted">{t.incomplete[choice.scope as keyof typeof t.incomplete]}</p>
      {:else if !isRevisionValid}
        <p class="bad" role="alert">{t.invalidRevision}</p>
      {:else if query.value === null}
        <Pending {query} title={t.running} ids={[id]} onretry={extract} />
      {:else}
        <ExportPreview report={query.value} {onkeys} />
      {/if}
    </div>
    <div class="small" role="status">
      {#if saved !== ""}<p class="strong">{t.saved(saved)}</p>{/if}
      <p class={warning === "" ? "muted" : "warn"}>{warning || t.formats[format].hint}</p>
    </div>
  </div>
  <footer class="small">
    <label><input type="checkbox" bind:checked={secrets} />{t.formats[format].secrets}</label>
    {#if format === "yaml"}
      <label title={t.ownedHint}><input type="checkbox" bind:checked={owned} />{t.owned}</label>
    {/if}
    <label class="grow">
      {t.revision}<input
        class="field"
        type="number"
        min="1"
        placeholder={t.newest}
        aria-invalid={!isRevisionValid}
        bind:value={revision}
        oninput={(event) => (isNumber = !event.currentTarget.validity.badInput)}
      />
    </label>
    <button class="btn" onclick={onclose}>{backupsText.close}</button>
    <button
      class="btn main"
      disabled={!query.value?.objects.length}
      data-testid="backup-save"
      onclick={() => save(query.value!)}
    >
      {t.formats[format].save}
    </button>
  </footer>
</Dialog>

<style>
  /* A fixed height keeps the controls in place while the preview changes. */
  .content {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
    height: clamp(300px, 100vh - 230px, 560px);
  }
  footer,
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  label {
    margin-right: var(--s2);
    accent-color: var(--accent-fill);
  }
  .field {
    width: 120px;
  }
  .preview {
    flex: 1;
    display: flex;
    min-height: 0;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
  }
  .preview p {
    max-width: 520px;
    margin: auto;
    text-align: center;
  }
</style>
