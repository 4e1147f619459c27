<!-- The records of a WAL segment, in file order. -->
<script lang="ts">
  import type { Damage } from "../../../core/contract/snapshots/damage.ts";
  import type { WalRow } from "../../../core/contract/members/data-dir.ts";
  import { count } from "../../derive/format.ts";
  import DamageNote from "../../parts/DamageNote.svelte";
  import Empty from "../../parts/Empty.svelte";
  import PagedRows from "../../parts/PagedRows.svelte";
  import TermChip from "../../parts/TermChip.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Paged } from "../../state/paged.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const { host, file }: { host: string; file: string } = $props();
  const { lab } = useApp();
  const t = text.member.disk;
  let damage = $state.raw<Damage | null>(null);
  let end = $state(0);
  let fileBytes = $state(0);
  let chosen = $state<number | null>(null);

  const rows = new Paged<WalRow>(async (from, limit) => {
    const page = await lab.call("disk.wal", { host, file, from, limit });
    ({ damage, end, fileBytes } = page);
    return page;
  });
  const detail = $derived(chosen === null ? undefined : rows.row(chosen));
  lab.whileConnected(() => void rows.reload());
</script>

<div class="head small">
  <b class="strong"><Term id="wal" label={t.records} /></b><span class="faint" data-testid="wal-count">
    {rows.status === "ready" ? t.recordCount(rows.total) : ""}
  </span>
  <span class="grow"></span>
  <button class="btn quiet" disabled={!lab.connected} onclick={() => void rows.reload()}>{text.member.again}</button>
</div>
{#if damage !== null}<DamageNote {damage} />{/if}
{#if rows.status === "failed"}
  <Empty title={text.member.failed} hint={rows.failure}>
    <button class="btn" onclick={() => void rows.reload()}>{text.member.again}</button>
  </Empty>
{:else if rows.status !== "ready"}
  <Empty title={text.member.loading} />
{:else}
  <div class="columns micro faint">
    <span class="offset">{t.walColumns.offset}</span><span class="type">{t.walColumns.type}</span><span class="chip">
      <Term id="term" label={t.walColumns.term} />
    </span><span class="index">
      <Term id="raft-log" label={t.walColumns.index} />
    </span><span class="what">{t.walColumns.what}</span>
  </div>
  <PagedRows paged={rows} label={t.records} selected={chosen} testid="wal-rows" onchoose={(_, at) => (chosen = at)}>
    {#snippet row(one)}
      <span class="offset mono faint">{count(one.offset)}</span>
      <span class="type">{one.type}</span>
      <span class="chip">
        {#if one.term > 0}<TermChip term={one.term} />{/if}
      </span>
      <span class="index">{one.index > 0 ? count(one.index) : ""}</span>
      <span class="what cut">
        {#if one.operation !== ""}
          <b class="strong">{one.operation}</b>
        {/if}<span class="mono muted">{one.words}</span>
      </span>
    {/snippet}
  </PagedRows>
  {#if detail !== undefined}
    <p class="detail small" data-testid="wal-detail">
      <b class="strong">{detail.type} {detail.operation}</b> <span class="mono">{detail.words}</span>
      <span class="faint">
        {t.pageAt(detail.offset)}, {count(detail.bytes)} B, {t.walColumns.crc} <span class="mono">{detail.crc}</span>
      </span>
    </p>
  {/if}
  {#if damage === null && fileBytes > end}<p class="foot micro faint">{t.zeros(end, fileBytes)}</p>{/if}
{/if}

<style>
  .head {
    display: flex;
    align-items: center;
    gap: var(--s2);
    height: 30px;
    padding: 0 var(--s2) 0 var(--s4);
    flex: none;
  }
  .columns span {
    font-size: inherit;
  }
  .columns {
    display: flex;
    align-items: center;
    height: 22px;
    padding-left: 2px;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .offset {
    flex: 0 0 84px;
    text-align: right;
    padding-right: var(--s3);
    font-size: 11px;
  }
  .type {
    flex: 0 0 70px;
    font-size: var(--t-small);
  }
  .chip {
    flex: 0 0 40px;
  }
  .index {
    flex: 0 0 64px;
    text-align: right;
    padding-right: var(--s3);
    font-size: var(--t-small);
  }
  .what b {
    margin-right: 6px;
  }
  .what {
    flex: 1;
    font-size: var(--t-small);
    padding-right: var(--s3);
  }
  .detail {
    padding: var(--s2) var(--s4);
    border-top: 1px solid var(--line-strong);
    background: var(--surface);
    overflow-wrap: anywhere;
    max-height: 35%;
    overflow: auto;
    flex: none;
  }
  .foot {
    padding: var(--s1) var(--s4);
    border-top: 1px solid var(--line);
    flex: none;
  }
</style>
