<!-- All pages of a database in order, and the selected page's contents. -->
<script lang="ts">
  import type { Damage } from "../../../core/contract/snapshots/damage.ts";
  import type { PageRow, PageView } from "../../../core/contract/members/data-dir.ts";
  import { hexDump } from "../../../core/contract/keys/hex-dump.ts";
  import { bytesOf } from "../../derive/bytes.ts";
  import { count } from "../../derive/format.ts";
  import DamageNote from "../../parts/DamageNote.svelte";
  import Empty from "../../parts/Empty.svelte";
  import PagedRows from "../../parts/PagedRows.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { Paged } from "../../state/paged.svelte.ts";
  import { text } from "../../text/index.ts";
  import PairList from "./PairList.svelte";
  import Term from "../../glossary/Term.svelte";

  const { host, file }: { host: string; file: string } = $props();
  const { lab } = useApp();
  const t = text.member.disk;
  let chosen = $state<number | null>(null);
  const query = new Query<{ page: PageView | null; damage: Damage | null }>();
  const { page, damage } = $derived(query.value ?? { page: null, damage: null });
  const { failure } = $derived(query);

  const rows = new Paged<PageRow>((from, limit) => lab.call("disk.pages", { host, file, from, limit }));
  lab.whileConnected(() => void rows.reload());

  function open(id: number): Promise<void> {
    chosen = id;
    return query.run(() => lab.call("disk.page", { host, file, page: id }));
  }
</script>

{#if rows.status === "failed"}
  <Empty title={text.member.failed} hint={rows.failure}>
    <button class="btn" onclick={() => void rows.reload()}>{text.member.again}</button>
  </Empty>
{:else if rows.status !== "ready"}
  <Empty title={text.member.loading} />
{:else}
  <div class="panes">
    <div class="list">
      <div class="columns micro faint">
        <span class="id">{t.pageColumns.id}</span><span class="kind">{t.pageColumns.kind}</span><span
          class="bucket cut"
        >
          <Term id="bucket" label={t.pageColumns.bucket} />
        </span><span class="items">
          {t.pageColumns.count}
        </span><span class="fill">{t.pageColumns.fill}</span>
      </div>
      <PagedRows
        paged={rows}
        label={t.pages}
        selected={chosen}
        testid="page-rows"
        onchoose={(one) => void open(one.id)}
      >
        {#snippet row(one)}
          <span class="id mono">{count(one.id)}</span>
          <span class={["kind", { faint: one.kind === "free" || one.kind === "overflow" }]}>
            {t.pageKinds[one.kind]}
          </span>
          <span class="bucket mono muted cut">{one.bucket}</span>
          <span class="items muted">{one.count > 0 ? count(one.count) : ""}</span>
          <span class="fill">
            {#if one.kind === "leaf" || one.kind === "branch"}
              <i style:width="{Math.round(one.fill * 100)}%"></i
              ><span class="unseen">
                {t.fill(one.fill)}
              </span>
            {/if}
          </span>
        {/snippet}
      </PagedRows>
    </div>
    <div class="page scroll">
      {#if failure !== ""}
        <p class="bad small note" role="alert">
          <b class="strong">{text.member.failed}</b>
          {failure}
        </p>
      {:else if damage !== null}
        <DamageNote {damage} />
      {:else if page === null}
        <p class="muted small note">{t.choosePage}</p>
      {:else}
        <h2>
          {t.page(page.id)}
          <span class="faint small">
            {t.pageKinds[page.kind]}{page.bucket === "" ? "" : `, ${page.bucket}`}, {t.pageAt(page.offset)}
          </span>
        </h2>
        <dl class="kv" data-testid="page-facts">
          {#each page.facts as [name, value] (name)}
            <dt>{name}</dt>
            <dd class="mono">{value}</dd>
          {/each}
        </dl>
        {#if page.pairs.length > 0}
          <div class="pairs">
            <PairList pairs={page.pairs} label={t.page(page.id)} onchild={(id) => void open(id)} />
          </div>
          {#if page.more > 0}<p class="faint micro note">{t.moreItems(page.more)}</p>{/if}
        {:else}
          <h2>{t.bytes}</h2>
          <pre>{hexDump(bytesOf(page.head), 8)}</pre>
        {/if}
      {/if}
    </div>
  </div>
{/if}

<style>
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(220px, 1fr) minmax(0, 1.3fr);
  }
  .list {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-right: 1px solid var(--line);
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
  .id {
    flex: 0 0 54px;
    text-align: right;
    padding-right: var(--s2);
  }
  .kind {
    flex: 0 0 56px;
    font-size: var(--t-small);
  }
  .bucket {
    flex: 1;
    min-width: 30px;
  }
  .items {
    flex: 0 0 40px;
    text-align: right;
    font-size: var(--t-small);
    padding-right: var(--s2);
  }
  .fill {
    flex: 0 0 44px;
    padding-right: var(--s2);
  }
  .fill i {
    display: block;
    height: 6px;
    border-radius: 2px;
    background: var(--line-strong);
  }
  .page {
    display: flex;
    flex-direction: column;
    min-width: 0;
  }
  h2 {
    padding: var(--s2) var(--s4) var(--s1);
  }
  .kv {
    grid-template-columns: 116px minmax(0, 1fr);
  }
  .kv dt,
  .kv dd {
    line-height: 18px;
  }
  .pairs {
    flex: 1;
    min-height: 96px;
    display: flex;
    flex-direction: column;
    border-top: 1px solid var(--line);
    margin-top: var(--s2);
  }
  .note {
    padding: var(--s2) var(--s4);
  }
  pre {
    margin: 0 var(--s4) var(--s3);
    font-size: 11px;
    line-height: 16px;
    color: var(--ink-2);
  }
</style>
