<!-- The open drill's live figures, and the switch between its terminal and its cluster. -->
<script lang="ts">
  import type { DrillView } from "../../../core/contract/drills/state.ts";
  import { toggleDrillCluster } from "../../actions/drills.ts";
  import { count, span } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";

  const { drill }: { drill: DrillView } = $props();
  const app = useApp();
  const { drills, screen } = app;
  const t = drillsText.figures;
  const { acknowledged, downSince, longestMs, dangers } = $derived(drill.figures);
</script>

<div class="bar">
  <div class="figures grow small" role="group" aria-label={t.label} data-testid="drill-figures">
    {#if drill.writes}
      <span><b>{count(acknowledged)}</b> <span class="muted">{t.writes(acknowledged)}</span></span>
    {/if}
    {#if drill.service !== null}
      <span>
        <b class={{ bad: downSince !== null }}>{span(downSince === null ? longestMs : screen.now - downSince)}</b>
        <span class="muted">
          {(downSince !== null ? t.down : longestMs > 0 ? t.downLongest : t.served)(drill.service)}
        </span>
      </span>
    {/if}
    <span><b class={{ bad: dangers > 0 }}>{dangers}</b> <span class="muted">{t.dangers(dangers)}</span></span>
  </div>
  {#if drills.isWorking}
    <button class="btn" aria-keyshortcuts="F2" data-testid="drill-cluster" onclick={() => toggleDrillCluster(app)}>
      {drills.showsTerminal ? t.showCluster : t.showTerminal} <kbd>F2</kbd>
    </button>
  {/if}
</div>

<style>
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: var(--s1) var(--s2) var(--s1) var(--s4);
    background: var(--surface);
    flex: none;
  }
  .bar:not(:last-child) {
    border-bottom: 1px solid var(--line);
  }
  .figures {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
  }
  b {
    font-variant-numeric: tabular-nums;
  }
</style>
