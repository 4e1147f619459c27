<!-- What changed and when: the reach, a histogram, the changes, and the diff of the selected change. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { OpenBackup } from "../../../../core/contract/backups/state.ts";
  import type { TimelineRow } from "../../../../core/contract/backups/timeline.ts";
  import { focusView } from "../../../frame/pane-focus.ts";
  import Empty from "../../../parts/Empty.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { historyText as t } from "../../../text/backup-history.ts";
  import { backupsText } from "../../../text/backups.ts";
  import ExportDialog from "../export/ExportDialog.svelte";
  import { type Inspection, SEARCH_CHARS_MAX } from "../inspection.svelte.ts";
  import ListAndDetail from "../ListAndDetail.svelte";
  import Pending from "../Pending.svelte";
  import ChangeDetail from "./ChangeDetail.svelte";
  import ChangeList from "./ChangeList.svelte";
  import Histogram from "./Histogram.svelte";
  import { ALL_CHANGES } from "./history.svelte.ts";
  import OlderSnapshot from "./OlderSnapshot.svelte";
  import Reach from "./Reach.svelte";
  import UndoDialog from "./UndoDialog.svelte";

  const { backup, inspection, onkeys }: { backup: OpenBackup; inspection: Inspection; onkeys: () => void } = $props();
  const { lab } = useApp();
  const { id, history, isKubernetes, hasWal } = $derived(inspection);
  const { result, search, selected, opened, checked } = $derived(history);
  const groups = $derived(backupsText.groups(inspection.contents));
  const isNarrowed = $derived(search.text !== "" || (search.namespace ?? search.span ?? selected) !== null);
  let exporting = $state.raw<TimelineRow | null>(null);
  let undoing = $state.raw<readonly number[] | null>(null);

  $effect(() => {
    if (lab.online && result.value === null && !result.busy && result.failure === "")
      untrack(() => void history.find());
  });
</script>

{#snippet pending()}
  <Pending query={result} title={t.running} ids={[id]} onretry={() => history.find()}>
    {#if search.routine}
      <button class="btn" onclick={() => void history.find({ routine: false })}>
        {t.withoutRoutine}
      </button>
    {/if}
  </Pending>
{/snippet}

{#if result.value === null}
  {@render pending()}
{:else}
  {const { overview, rows } = $derived(result.value)}
  {const { reach, namespaces } = $derived(overview)}
  <div class="tab scroll">
    <Reach {reach}>
      {#if hasWal && (reach.unknownObjects > 0 || backup.olderSnapshot !== null)}<OlderSnapshot {backup} />{/if}
    </Reach>
    <Histogram {history} {overview} />
    <div class="bar">
      <input
        class="field"
        type="search"
        aria-label={t.search(isKubernetes)}
        placeholder={t.search(isKubernetes)}
        maxlength={SEARCH_CHARS_MAX}
        autocomplete="off"
        spellcheck="false"
        bind:value={() => search.text, (text) => void history.find({ text })}
      />
      {#if isKubernetes}
        <select
          class="field"
          aria-label={groups.namespace}
          bind:value={() => search.namespace, (namespace) => void history.find({ namespace })}
        >
          <option value={null}>{groups.allNamespaces}</option>
          {#if search.namespace !== null && !namespaces.includes(search.namespace)}
            <option>
              {search.namespace}
            </option>
          {/if}
          {#each namespaces as name (name)}<option value={name}>{name}</option>{/each}
        </select>
        <label class="small">
          <input type="checkbox" bind:checked={() => search.routine, (routine) => void history.find({ routine })} />
          {t.routine}
        </label>
      {/if}
    </div>
    <div class="changes">
      <ListAndDetail wide>
        {#snippet list()}
          {#if result.busy && history.listing}
            {@render pending()}
          {:else if rows.total > 0}
            {#key result.value?.search}<ChangeList {history} {rows} end={reach.to.time} />{/key}
          {:else if isNarrowed}
            <Empty title={t.noMatches}>
              <button class="btn" onclick={() => (focusView(), void history.find(ALL_CHANGES))}>{t.showAll}</button>
            </Empty>
          {:else}
            <Empty title={t.none} />
          {/if}
          <div class="foot small muted">
            <span role="status" data-testid="history-count">{t.count(rows.total)}</span>
            {#if rows.status === "failed"}
              <span class="bad cut" role="alert">{rows.failure}</span>
            {:else if !isNarrowed}
              <span class="faint cut" title={t.counted(overview.counted)}>
                {t.counted(overview.counted)}
              </span>
            {/if}
            <span class="grow"></span>
            {#if checked.size > 0}
              <button class="btn" onclick={() => (focusView(), checked.clear())}>{backupsText.objects.clear}</button>
              <button
                class="btn main"
                aria-haspopup="dialog"
                disabled={!lab.online}
                onclick={() => (undoing = [...checked])}
              >
                {t.undoChecked(checked.size)}
              </button>
            {/if}
          </div>
        {/snippet}
        {#snippet detail()}
          {#if opened !== null}
            <ChangeDetail
              {id}
              row={opened.row}
              {onkeys}
              onundo={() => (undoing = [opened.row.revision])}
              onexport={() => (exporting = opened.row)}
            />
          {:else if rows.total > 0}
            <Empty title={t.select} hint={t.selectHint} />
          {/if}
        {/snippet}
      </ListAndDetail>
    </div>
  </div>
{/if}
{#if exporting !== null}
  <ExportDialog {backup} {inspection} before={exporting} {onkeys} onclose={() => (exporting = null)} />
{/if}
{#if undoing !== null}<UndoDialog {inspection} selected={undoing} {onkeys} onclose={() => (undoing = null)} />{/if}

<style>
  .tab,
  .changes {
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  /* In a small window, the tab scrolls instead of leaving no room for the list. */
  .changes {
    flex-basis: 0;
    min-height: 280px;
  }
  @container (max-width: 860px) {
    .changes {
      min-height: 520px;
    }
  }
  .bar,
  .foot,
  label {
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  .bar {
    flex-wrap: wrap;
    padding: var(--s1) var(--s4) var(--s2);
    background: var(--surface);
  }
  input.field {
    flex: 1 1 220px;
  }
  select {
    width: 180px;
    text-overflow: ellipsis;
  }
  label {
    accent-color: var(--accent-fill);
  }
  .foot {
    height: 32px;
    margin-top: auto;
    padding: 0 var(--s3) 0 var(--s4);
    border-top: 1px solid var(--line);
    white-space: nowrap;
  }
  .foot .btn {
    flex: none;
    height: 24px;
  }
</style>
