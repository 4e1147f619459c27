<!-- The failed checks, at the top of a debrief. A check's name says what must be true, so its reason comes first. -->
<script lang="ts">
  import type { DrillCheck } from "../../../core/contract/drills/state.ts";
  import WithCode from "../../parts/WithCode.svelte";
  import { drillsText } from "../../text/drills.ts";

  const { checks }: { checks: readonly DrillCheck[] } = $props();
  const t = drillsText.debrief;
  const failed = $derived(checks.filter(({ passed }) => !passed));
</script>

{#if failed.length > 0}
  <ul data-testid="debrief-failed">
    {#each failed as { name, reason }, at (at)}
      <li>
        <p><b class="bad">{t.failedCheck}</b> <WithCode text={reason} /></p>
        <p class="small muted">{t.required} <WithCode text={name} /></p>
      </li>
    {/each}
  </ul>
{/if}

<style>
  ul {
    display: grid;
    gap: var(--s2);
    max-width: 760px;
    overflow-wrap: anywhere;
  }
</style>
