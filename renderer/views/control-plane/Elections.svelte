<!-- The Leases of leader elections. They are listed here too, because a Lease outlives its holder. -->
<script lang="ts">
  import type { LeaseView } from "../../../core/contract/control-plane/state.ts";
  import Term from "../../glossary/Term.svelte";
  import LongName from "../../parts/LongName.svelte";
  import { pictureText as t } from "../../text/control-plane.ts";
  import Countdown from "./Countdown.svelte";
  import { remainingMs } from "./leases.ts";

  const { leases, now }: { leases: readonly LeaseView[]; now: number } = $props();
</script>

<div class="elections small" data-testid="leases">
  <span class="muted"><Term id="leader-election" label={t.leases} /></span>
  <ul aria-label={t.leases}>
    {#each leases as lease (`${lease.namespace}/${lease.name}`)}
      <li data-testid="lease-{lease.name}" title={t.leaseHint(lease)}>
        <span class="muted name"><LongName text={lease.name} /></span>
        {#if lease.holder === ""}
          <span class="warn">{t.released}</span>
        {:else}
          <span class="muted">{remainingMs(lease, now) > 0 ? t.heldBy : t.lastHeldBy}</span>
          <span class="strong name"><LongName text={lease.holderAt?.host ?? lease.holder} /></span>
          <Countdown {lease} {now} />
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  .elections {
    display: flex;
    flex: none;
    gap: var(--s4);
    padding: var(--s1) var(--s4) 2px;
    line-height: 20px;
    white-space: nowrap;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s5);
    min-width: 0;
  }
  li {
    display: flex;
    align-items: center;
    gap: 5px;
  }
  .name {
    display: flex;
    max-width: 180px;
  }
</style>
