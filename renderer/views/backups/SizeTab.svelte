<!-- What fills the backup: the split of the whole database, a treemap, and the same numbers as a table. -->
<script lang="ts">
  import type { SizeReport } from "../../../core/contract/backups/report.ts";
  import { size } from "../../derive/format.ts";
  import Term from "../../glossary/Term.svelte";
  import { backupsText } from "../../text/backups.ts";
  import SizeTable from "./SizeTable.svelte";
  import Treemap from "./Treemap.svelte";
  import UsageBar from "./UsageBar.svelte";

  const { report }: { report: SizeReport } = $props();
  const t = backupsText.size;
</script>

<div class="page scroll">
  <div class="total">
    <div class="title">
      <h2>{t.database(report.backup.databaseBytes)}</h2>
      <p class="small muted">
        {t.after}
        <Term id="defragmentation" label={t.defragmentation} />: {t.about}
        <b class="strong plain">{size(report.afterDefragBytes)}</b>. {t.after}
        <Term id="compaction" label={t.compaction} />
        {t.andDefragmentation}: {t.about} <b class="strong plain">{size(report.afterCompactAndDefragBytes)}</b>.
      </p>
    </div>
    <UsageBar {report} explained />
    {#if report.leases.count > 0}<p class="small muted">{t.leases(report.leases)}</p>{/if}
  </div>
  <Treemap {report} />
  <SizeTable {report} />
</div>

<style>
  .page {
    flex: 1;
    display: grid;
    grid-template: auto minmax(260px, 1fr) / minmax(0, 1fr) clamp(400px, 36%, 620px);
    gap: var(--s4);
    padding: var(--s3) var(--s4);
    background: var(--surface);
  }
  @container (max-width: 860px) {
    .page {
      grid-template: auto 340px 340px / minmax(0, 1fr);
    }
  }
  .total {
    grid-column: 1 / -1;
    display: grid;
    gap: var(--s2);
  }
  .title {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--s1) var(--s4);
  }
  h2 {
    font-size: var(--t-title);
  }
</style>
