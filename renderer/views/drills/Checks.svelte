<!-- The latest results of a drill's checks. -->
<script lang="ts">
  import type { DrillCheck } from "../../../core/contract/drills/state.ts";
  import { span } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import WithCode from "../../parts/WithCode.svelte";
  import { drillsText } from "../../text/drills.ts";

  interface Props {
    readonly checks: readonly DrillCheck[];
    readonly from: number;
    /** The attempt is over, so a check that does not pass has failed. */
    readonly final?: boolean;
  }
  const { checks, from, final = false }: Props = $props();
  const t = drillsText.pane;
</script>

<ul data-testid="drill-checks">
  {#each checks as check (check.id)}
    {const failed = $derived(final && !check.passed)}
    <li class={{ passed: check.passed, failed }} data-testid="check-{check.id}" data-passed={check.passed}>
      <Icon name={check.passed ? "check" : failed ? "close" : check.hidden || check.deferred ? "more" : "circle"} />
      <div>
        <div class="name">
          <WithCode text={check.name} /><span class="unseen">
            :
            {#if check.passed}
              {t.greenAt(check.greenAt === null ? "" : span(check.greenAt - from))}
            {:else}
              {failed ? t.failed : check.hidden ? t.hidden : check.deferred ? t.deferred : t.open}
            {/if}
          </span>
        </div>
        {#if check.reason !== ""}
          <div class="small muted"><WithCode text={check.reason} /></div>
        {/if}
      </div>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: var(--s2);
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
  li.failed :global(svg),
  li.failed .name {
    color: var(--bad);
  }
</style>
