<!-- How far back the history can see, what is missing before that, and which input would reach further. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { HistoryReach } from "../../../../core/contract/backups/history.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import Prose from "../Prose.svelte";

  const { reach, children }: { reach: HistoryReach; children: Snippet } = $props();
  const t = historyText.reach;
</script>

<div class="reach" data-testid="history-reach">
  <div role="status"><h2>{t.title(reach)}</h2></div>
  <p class="small muted">
    <Prose text={reach.notes.join(" ")} />
  </p>
  {@render children()}
</div>

<style>
  .reach {
    flex: none;
    display: grid;
    gap: var(--s1);
    padding: var(--s2) var(--s4) 0;
    background: var(--surface);
    overflow-wrap: anywhere;
  }
  h2 {
    font-size: var(--t-title);
  }
</style>
