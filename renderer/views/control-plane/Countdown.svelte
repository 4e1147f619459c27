<!-- The time until a Lease expires, unless its holder renews it. -->
<script lang="ts">
  import type { LeaseView } from "../../../core/contract/control-plane/state.ts";
  import LeaseRing from "../../parts/LeaseRing.svelte";
  import { pictureText as t } from "../../text/control-plane.ts";
  import { remainingMs } from "./leases.ts";

  const { lease, now }: { lease: LeaseView; now: number } = $props();
  const seconds = $derived(Math.ceil(remainingMs(lease, now) / 1000));
</script>

<span class={["countdown", { expired: seconds === 0 }]}>
  {#if seconds === 0}
    {t.expired}
  {:else}
    <LeaseRing share={(seconds * 1000) / lease.durationMs} still={false} />{t.seconds(seconds)}
  {/if}
</span>

<style>
  /* The size is fixed, so that a tick lays out nothing else. */
  .countdown {
    display: inline-flex;
    align-items: center;
    justify-content: center;
    gap: 3px;
    width: 52px;
    height: 18px;
    border: 1px solid var(--line-strong);
    border-radius: 9px;
    font: 500 var(--t-micro) / 16px var(--sans);
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
    color: var(--ink);
    background: var(--raised);
    contain: strict;
  }
  .countdown :global(svg) {
    width: 12px;
    height: 12px;
  }
  .expired {
    border-color: var(--bad);
    color: var(--bad);
    background: var(--bad-soft);
  }
</style>
