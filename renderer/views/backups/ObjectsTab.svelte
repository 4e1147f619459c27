<!-- All objects of a backup, including deleted ones: search, select and export them, or read one. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { OpenBackup } from "../../../core/contract/backups/state.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import PagedRows from "../../parts/PagedRows.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import ExportDialog from "./export/ExportDialog.svelte";
  import { EVERYTHING, type Inspection } from "./inspection.svelte.ts";
  import ListAndDetail from "./ListAndDetail.svelte";
  import ListHead from "./ListHead.svelte";
  import NameColumns from "./NameColumns.svelte";
  import ObjectDetail from "./ObjectDetail.svelte";
  import Pending from "./Pending.svelte";
  import RowCheck from "./RowCheck.svelte";
  import SearchBar from "./SearchBar.svelte";

  const { backup, inspection, onkeys }: { backup: OpenBackup; inspection: Inspection; onkeys: () => void } = $props();
  const { lab } = useApp();
  const t = backupsText.objects;
  const { matches, opened, selected, search } = $derived(inspection);
  const rows = $derived(matches.value);
  let exporting = $state(false);

  $effect(() => {
    if (lab.online) untrack(() => matches.value === null && !matches.busy && void inspection.find());
  });

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== " " || opened === null) return;
    event.preventDefault();
    inspection.toggle(opened.row.key);
  }
</script>

<div class="bar">
  <SearchBar {inspection} />
  <button
    class="btn main"
    aria-haspopup="dialog"
    data-testid="backup-export"
    disabled={!lab.online}
    onclick={() => (exporting = true)}
  >
    <Icon name="save" size={14} />{backupsText.export.open}
  </button>
</div>
<ListAndDetail>
  {#snippet list()}
    {#if rows === null}
      <Pending query={matches} title={t.searching} ids={[inspection.id]} onretry={() => inspection.find()} />
    {:else if rows.total === 0}
      <Empty title={t.noMatches} hint={search.show === "existing" ? "" : t.noMatchesHint(inspection.hasWal)}>
        <button class="btn" onclick={() => void inspection.find(EVERYTHING)}>{t.showAll}</button>
      </Empty>
    {:else}
      <ListHead><span class="check"></span><NameColumns /><span class="bytes">{t.columns.size}</span></ListHead>
      <!-- svelte-ignore a11y_no_static_element_interactions -->
      <div class="rows" {onkeydown}>
        {#key rows}
          <PagedRows
            paged={rows}
            label={t.list}
            selected={opened?.at ?? null}
            testid="backup-rows"
            onchoose={(row, at) =>
              (inspection.opened = { row, at, revision: row.key === opened?.row.key ? opened.revision : undefined })
            }
          >
            {#snippet row(object)}
              <RowCheck
                checked={selected.has(object.key)}
                label={t.isSelected}
                ontoggle={() => inspection.toggle(object.key)}
              />
              <NameColumns {object}>
                {#if object.deletedAt > 0}<span class="badge warn">{t.deleted}</span>{/if}
              </NameColumns>
              <span class="bytes small muted">{t.bytes(object.bytes)}</span>
            {/snippet}
          </PagedRows>
        {/key}
      </div>
    {/if}
    <div class="foot small muted">
      <span class="grow" role="status" data-testid="backup-matches">{rows === null ? "" : t.count(rows.total)}</span>
      {#if rows?.status === "failed"}
        <span class="bad cut" role="alert">{rows.failure}</span>
        <button class="btn" onclick={() => void inspection.find()}>{backupsText.retry}</button>
      {/if}
      <span role="status">{selected.size > 0 ? t.selected(selected.size) : t.howToSelect}</span>
      {#if selected.size > 0}<button class="btn" onclick={() => selected.clear()}>{t.clear}</button>{/if}
    </div>
  {/snippet}
  {#snippet detail()}
    {#if opened === null}
      <Empty title={t.choose} hint={t.chooseHint} />
    {:else}
      {#key opened.row.key}<ObjectDetail {inspection} row={opened.row} {onkeys} />{/key}
    {/if}
  {/snippet}
</ListAndDetail>
{#if exporting}<ExportDialog {backup} {inspection} {onkeys} onclose={() => (exporting = false)} />{/if}

<style>
  .bar,
  .foot {
    flex: none;
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  .bar {
    flex-wrap: wrap;
    padding: var(--s2) var(--s4);
    background: var(--surface);
  }
  .foot {
    height: 32px;
    padding: 0 var(--s3) 0 var(--s4);
    border-top: 1px solid var(--line);
    white-space: nowrap;
  }
  .foot .btn {
    height: 24px;
  }
  .rows {
    display: contents;
  }
  .check {
    flex: 0 0 38px;
  }
  .bytes {
    flex: 0 0 60px;
    padding-right: var(--s3);
    text-align: right;
    white-space: nowrap;
  }
</style>
