<!-- The latest results of a drill's checks. -->
<script lang="ts">
  import type { DrillCheck } from "../../../core/contract/drills.ts";
  import { span } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import { drillsText } from "../../text/drills.ts";

  const { checks, from }: { checks: readonly DrillCheck[]; from: number } = $props();
  const t = drillsText.pane;
</script>

<ul data-testid="drill-checks">
  {#each checks as check (check.id)}
    <li class:passed={check.passed} data-testid="check-{check.id}" data-passed={check.passed}>
      <Icon name={check.passed ? "check" : "circle"} />
      <div>
        <div>
          {check.name}<span class="unseen">
            : {check.passed ? t.greenAt(check.greenAt === null ? "" : span(check.greenAt - from)) : t.open}
          </span>
        </div>
        {#if check.reason !== ""}<div class="small muted">{check.reason}</div>{/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s3);
  }
  li {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr);
    overflow-wrap: anywhere;
  }
  li :global(svg) {
    margin-top: 2px;
    color: var(--ink-3);
  }
  li.passed :global(svg) {
    color: var(--good);
  }
</style>
