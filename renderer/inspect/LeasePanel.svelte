<!-- A lease: its TTL, and the keys that are deleted when it expires. -->
<script lang="ts">
  import { onMount } from "svelte";
  import { act } from "../actions/act.ts";
  import { printableKey } from "../derive/bytes.ts";
  import { count } from "../derive/format.ts";
  import { remainingTtlMs } from "../derive/lease.ts";
  import LeaseRing from "../parts/LeaseRing.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import PanelHead from "./PanelHead.svelte";
  import Term from "../glossary/Term.svelte";

  const { id }: { id: string } = $props();
  const app = useApp();
  const { lab, preferences, screen, watching } = app;
  const t = text.watching;
  const view = $derived(watching.timer ?? watching.views[0]);
  const lease = $derived(view?.leases.find((one) => one.id === id));
  const left = $derived(
    lease === undefined || view === undefined || !view.timesLeases
      ? -1
      : remainingTtlMs(lease, view.at, lab.away ? lab.seenAt : screen.now),
  );

  function show(key: string): void {
    preferences.set("view", "keys");
    screen.selection = { kind: "key", key };
  }

  onMount(() => watching.display());
</script>

<PanelHead title={t.lease(id)} mono onclose={() => (screen.selection = null)} />
{#if lease === undefined}
  <p class="muted small note">{view === undefined ? t.waiting : t.gone}</p>
{:else}
  <div class="buttons">
    <button
      class="btn danger"
      disabled={!lab.connected}
      data-testid="lease-revoke"
      onclick={() => act(app, t.revokeOf(id), "lease.revoke", { lease: id })}
    >
      {t.revoke}
    </button>
  </div>
  <dl class="kv">
    <dt>{t.left}</dt>
    <dd class="left">
      <LeaseRing share={left < 0 ? 1 : left / (lease.grantedSeconds * 1000)} still={left < 0} />
      {left < 0 ? t.noClockLeft : t.seconds(Math.ceil(left / 1000))}
    </dd>
    <dt><Term id="ttl" label={t.granted} /></dt>
    <dd>{t.seconds(lease.grantedSeconds)}</dd>
    {#if view?.timesLeases === true}
      <dt>{t.member}</dt>
      <dd>{view.host}</dd>
    {/if}
  </dl>
  <p class={["small note", { warn: lease.keyCount > 0, muted: lease.keyCount === 0 }]} data-testid="lease-deletes">
    {t.willDelete(lease.keyCount)}
  </p>
  {#if lease.keys.length > 0}
    <ul aria-label={t.endingKeys}>
      {#each lease.keys as key (key)}
        <li>
          <button class="mono cut" title={printableKey(key)} onclick={() => show(key)}>{printableKey(key)}</button>
        </li>
      {/each}
      {#if lease.keyCount > lease.keys.length}
        <li class="faint small">{t.moreKeys(lease.keyCount - lease.keys.length)} ({count(lease.keyCount)})</li>
      {/if}
    </ul>
  {/if}
{/if}

<style>
  .buttons {
    padding: 0 var(--s4) var(--s2);
  }
  .left {
    display: flex;
    align-items: center;
    gap: var(--s1);
  }
  .note {
    padding: var(--s2) var(--s4);
  }
  ul {
    padding: 0 0 var(--s2);
  }
  li {
    padding: 0 var(--s4);
    line-height: 24px;
  }
  li:has(button) {
    padding: 0;
  }
  button.mono {
    width: 100%;
    height: 24px;
    padding: 0 var(--s4);
  }
  button.mono:hover {
    background: var(--hover);
  }
  button.mono:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
</style>
