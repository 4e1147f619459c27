<!-- The result of a comparison: what a restore would lose, the changed objects, and the diff of one. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { BackupChange, DiffReport } from "../../../core/contract/backups/report.ts";
  import { count } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import PagedRows from "../../parts/PagedRows.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import type { Paged } from "../../state/paged.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { CHANGE_TYPES, type Comparison } from "./comparison.svelte.ts";
  import DetailHead from "./DetailHead.svelte";
  import DiffPane from "./DiffPane.svelte";
  import ListAndDetail from "./ListAndDetail.svelte";
  import ListHead from "./ListHead.svelte";
  import NameColumns from "./NameColumns.svelte";
  import { Query } from "../../state/query.svelte.ts";

  interface Props {
    readonly comparison: Comparison;
    readonly report: DiffReport;
    readonly rows: Paged<BackupChange>;
    readonly oldName: string;
  }
  const { comparison, report, rows, oldName }: Props = $props();
  const { lab } = useApp();
  const t = backupsText.compare;
  const TONES = { added: "good", changed: "warn", removed: "bad" } as const;
  const { opened } = $derived(comparison);
  const diff = new Query<string>();

  $effect(() => {
    if (opened === null) return;
    const args = { ...comparison.pair, key: opened.row.key };
    untrack(() => void diff.run(async () => (await lab.call("backups.diffObject", args)).diff));
    return () => diff.clear();
  });
</script>

<div class="summary" data-testid="backup-loss">
  <div role="status"><h2>{t.loss(oldName, report)}</h2></div>
  {#each report.notes as note, at (at)}<p class="small warn">{note}</p>{/each}
  {#if report.summarized.length > 0}<p class="small muted">{t.summarized(report.summarized)}</p>{/if}
  <div class="types" role="group" aria-label={t.show}>
    {#each CHANGE_TYPES as type (type)}
      <button class="btn" aria-pressed={comparison.types.includes(type)} onclick={() => comparison.toggle(type)}>
        {count(report[type])}
        {t.types[type]}
      </button>
    {/each}
    <span class="small faint">{t.unchanged(report.unchanged)}</span>
  </div>
</div>
<ListAndDetail>
  {#snippet list()}
    {#if rows.total === 0}
      <Empty title={report.added + report.changed + report.removed > 0 ? t.noneOfType : t.same} />
    {:else}
      <ListHead><span class="type">{t.change}</span><NameColumns /></ListHead>
      {#key rows}
        <PagedRows
          paged={rows}
          label={t.list}
          selected={opened?.at ?? null}
          testid="backup-changes"
          onchoose={(row, at) => (comparison.opened = { row, at })}
        >
          {#snippet row(object)}
            <span class="type"><span class="badge {TONES[object.change]}">{t.types[object.change]}</span></span>
            <NameColumns {object} />
          {/snippet}
        </PagedRows>
      {/key}
    {/if}
  {/snippet}
  {#snippet detail()}
    {#if opened === null}
      {#if rows.total > 0}<Empty title={t.select} hint={t.selectHint} />{/if}
    {:else}
      <DetailHead object={opened.row}><p class="small muted">{t.effects[opened.row.change]}</p></DetailHead>
      <DiffPane diff={diff.value} failure={diff.failure} empty={t.noVisibleChange} />
    {/if}
  {/snippet}
</ListAndDetail>

<style>
  .summary {
    flex: none;
    display: grid;
    gap: var(--s1);
    padding: var(--s1) var(--s4) var(--s3);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--t-title);
  }
  .types {
    display: flex;
    align-items: center;
    gap: var(--s2);
    margin-top: var(--s1);
  }
  .type {
    flex: 0 0 88px;
    padding-left: 14px;
  }
</style>
