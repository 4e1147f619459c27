<!-- Imports a saved lab: one of the list, a file that was picked or dropped, or a path. -->
<script lang="ts">
  import { onDestroy } from "svelte";
  import { roughDuration } from "../../../core/base/text/duration.ts";
  import { nameProblem, type SavedLab } from "../../../core/contract/labs/state.ts";
  import { size } from "../../derive/format.ts";
  import { pathOfSavedLab } from "../../link/saved-lab-file.ts";
  import { chooseFile } from "../../parts/choose-file.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";
  import LabForm from "./LabForm.svelte";

  const { file, onback }: { file?: File | undefined; onback: () => void } = $props();
  const { lab, labs, screen } = useApp();
  const t = text.labs;
  const saved = new Query<{ files: readonly SavedLab[] }>();
  const leaving = new AbortController();
  /** The last choice counts: a file, or a path from the list or the field. */
  let source = $derived<{ file?: File | undefined; listed?: string; typed?: string }>({ file });
  let name = $state("");
  let uploaded = $state<number | null>(null);
  const problem = $derived(name === "" ? "" : nameProblem(name));
  const path = $derived((source.listed ?? source.typed ?? "").trim());

  lab.whileOnline(() => void saved.run(() => lab.call("labs.saved", {})));

  onDestroy(() => leaving.abort(new Error(t.uploadCanceled)));

  async function choose(): Promise<void> {
    const chosen = await chooseFile(".qlab,.gz");
    if (chosen !== undefined) source = { file: chosen };
  }

  async function go(): Promise<void> {
    const options = { signal: leaving.signal, onProgress: (done: number, total: number) => (uploaded = done / total) };
    const from = source.file ? await pathOfSavedLab(source.file, options).finally(() => (uploaded = null)) : path;
    const { id } = await lab.call("labs.import", { path: from, name });
    await labs.load();
    screen.dialog = { kind: "labs", page: { name: "open", id } };
  }
</script>

<LabForm
  hint={problem || t.importHint}
  go={t.importGo}
  doing={uploaded === null ? t.importing : t.uploadingShare(uploaded)}
  cancellable
  ready={(source.file !== undefined || path !== "") && problem === ""}
  subject={source}
  testid="lab-go"
  {onback}
  ongo={go}
>
  <fieldset data-testid="saved-labs">
    <legend class="small">{t.savedLabs(labs.saved)}</legend>
    <div class="scroll files">
      {#each saved.value?.files ?? [] as one (one.path)}
        <label>
          <input
            type="radio"
            name="saved-lab"
            checked={source.listed === one.path}
            onchange={() => (source = { listed: one.path })}
          />
          <span class="strong cut" title={one.name}>{one.name}</span>
          <span class="muted">{size(one.bytes)}, {t.ago(roughDuration(screen.now - one.savedAt))}</span>
        </label>
      {:else}
        <p class="small {saved.failure === '' ? 'muted' : 'bad'}">
          {saved.failure || (saved.value === null ? t.loading : t.noSavedLabs)}
        </p>
      {/each}
    </div>
  </fieldset>
  <div class="pick small">
    <button type="button" class="btn" data-testid="lab-choose" onclick={choose}>{t.choose}</button>
    <span class="cut {source.file ? 'strong' : 'muted'}" role="status" data-testid="lab-file">
      {source.file?.name ?? t.orDrop}
    </span>
  </div>
  <label>
    {t.importPath}<input
      class="field mono"
      bind:value={() => source.typed ?? "", (typed) => (source = { typed })}
      autocomplete="off"
      spellcheck="false"
      data-testid="lab-path"
    />
  </label>
  <label>
    {t.importName}<input class="field" bind:value={name} autocomplete="off" spellcheck="false" data-testid="lab-name" />
  </label>
</LabForm>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 var(--s1);
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .files {
    max-height: 11em;
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
  }
  fieldset .files label {
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s2);
    min-height: 26px;
    color: var(--ink);
  }
  .pick {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
  }
</style>
