<!-- The leases, soonest to expire first, with their remaining TTL and attached keys. -->
<script lang="ts">
  import { act } from "../../actions/act.ts";
  import { printableKey } from "../../derive/bytes.ts";
  import { remainingTtlMs } from "../../derive/lease.ts";
  import { isLive } from "../../derive/member-display.ts";
  import Empty from "../../parts/Empty.svelte";
  import LeaseRing from "../../parts/LeaseRing.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const app = useApp();
  const { lab, screen, watching } = app;
  const t = text.watching;
  const timer = $derived(watching.timer);
  const counts = $derived(
    timer !== undefined && lab.members.some((member) => member.host === timer.host && isLive(member)),
  );
  /** Without a leader, any member can still list the leases. */
  const view = $derived(timer ?? watching.views[0]);
  const leases = $derived(view?.leases ?? []);
  /** Stop the countdown while disconnected, because the leases may have been renewed. */
  const now = $derived(lab.away ? lab.seenAt : screen.now);
  const selected = $derived(screen.selection?.kind === "lease" ? screen.selection.id : null);
  const chosen = $derived(leases.find((one) => one.id === selected));

  function revoke(): void {
    if (chosen !== undefined) act(app, t.revokeOf(chosen.id), "lease.revoke", { lease: chosen.id });
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== "Delete" || chosen === undefined) return;
    event.preventDefault();
    revoke();
  }
</script>

<!-- svelte-ignore a11y_no_static_element_interactions -->
<div class="table" {onkeydown}>
  <div class="bar small">
    <h2><Term id="lease" label={t.leases} /></h2>
    {#if view !== undefined}
      <span class="faint" data-testid="lease-count">
        {t.leaseCount(view.leaseCount, leases.length)}
      </span>
    {/if}
    <span class="grow"></span>
    {#if !counts && leases.length > 0}<span class="warn" role="status">{t.noClock}</span>{/if}
    <button
      class="btn danger"
      disabled={!lab.connected || chosen === undefined}
      title={t.revokeHint}
      data-testid="revoke-chosen"
      onclick={revoke}
    >
      {t.revoke}
    </button>
  </div>
  {#if leases.length === 0}
    <Empty title={t.noLeases} hint={t.noLeasesHint} command={t.noLeasesCommand} />
  {:else}
    <div class="head micro faint">
      <span class="left">{t.leaseColumns.left}</span><span class="id">{t.leaseColumns.id}</span><span class="n">
        <Term id="ttl" label={t.leaseColumns.granted} />
      </span><span class="keys">
        {t.leaseColumns.keys}
      </span>
    </div>
    <VirtualList
      items={leases}
      keyOf={(one) => one.id}
      label={t.leases}
      {selected}
      testid="lease-list"
      onchoose={(one) => (screen.selection = { kind: "lease", id: one.id })}
    >
      {#snippet row(one)}
        {const left = $derived(counts && view !== undefined ? remainingTtlMs(one, view.at, now) : -1)}
        <span class="left">
          <LeaseRing share={left < 0 ? 1 : left / (one.grantedSeconds * 1000)} still={left < 0} />{left < 0
            ? t.noClockLeft
            : left === 0
              ? t.ended
              : t.seconds(Math.ceil(left / 1000))}
        </span>
        <span class="id mono cut">{one.id}</span>
        <span class="n muted">{t.seconds(one.grantedSeconds)}</span>
        <span class="keys cut muted">
          {one.keyCount === 0 ? t.noKeys : t.keyCount(one.keyCount)}
          <span class="mono faint">{one.keys.map(printableKey).join("  ")}</span>
        </span>
      {/snippet}
    </VirtualList>
  {/if}
</div>

<style>
  .table {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    border-top: 1px solid var(--line-strong);
    background: var(--surface);
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) var(--s3) var(--s1) var(--s4);
    flex: none;
  }
  .bar .btn {
    height: 24px;
  }
  .head {
    display: flex;
    align-items: center;
    height: 22px;
    padding-left: 2px;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .left {
    flex: 0 0 120px;
    padding-left: 14px;
    display: flex;
    align-items: center;
    gap: var(--s2);
    font-size: var(--t-small);
  }
  .id {
    flex: 0 0 150px;
  }
  .n {
    flex: 0 0 72px;
    text-align: right;
    font-size: var(--t-small);
    padding-right: var(--s3);
  }
  .keys {
    flex: 1;
    min-width: 60px;
    font-size: var(--t-small);
  }
  .head .n,
  .head .left,
  .head .keys {
    font-size: inherit;
  }
</style>
