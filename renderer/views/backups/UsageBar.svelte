<!-- The database's size, split into live data, history, overhead and free pages. It is also the treemap's legend. -->
<script lang="ts">
  import type { SizeReport } from "../../../core/contract/backups/report.ts";
  import { size } from "../../derive/format.ts";
  import { backupsText } from "../../text/backups.ts";

  const { report, explained = false }: { report: SizeReport; explained?: boolean } = $props();
  const t = backupsText.size;
  const parts = $derived(
    (["live", "history", "overhead", "free"] as const).map((part) => ({ part, bytes: report.total[`${part}Bytes`] })),
  );
</script>

<div class={["usage", { explained }]}>
  <div class="bar" aria-hidden="true">
    {#each parts as { part, bytes } (part)}
      {#if bytes > 0}<i style:flex-grow={bytes} style:background="var(--usage-{part})"></i>{/if}
    {/each}
  </div>
  <ul class="small">
    {#each parts as { part, bytes } (part)}
      <li>
        <i style:background="var(--usage-{part})"></i>
        <span>{t.parts[part]}</span>
        <b class="strong">{size(bytes)}</b>
        <span class="muted right">{t.share(bytes, report.backup.databaseBytes)}</span>
        {#if explained}<span class="meaning faint">{t.meanings[part]}</span>{/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .usage,
  ul {
    display: grid;
    gap: var(--s1) var(--s4);
  }
  .bar {
    display: flex;
    gap: 2px;
    height: 10px;
    margin-bottom: var(--s1);
  }
  i {
    min-width: 2px;
    border-radius: 2px;
    box-shadow: inset 0 0 0 1px var(--edge);
    forced-color-adjust: none;
  }
  li {
    display: grid;
    grid-template-columns: 10px 1fr auto 36px;
    align-items: center;
    gap: 2px var(--s2);
  }
  li i {
    height: 10px;
  }
  .explained ul {
    grid-template-columns: repeat(auto-fit, minmax(200px, 1fr));
    align-items: start;
  }
  .explained li {
    grid-template-columns: 10px auto auto 1fr;
  }
  .explained .right {
    text-align: left;
  }
  .meaning {
    grid-column: 2 / -1;
  }
</style>
