<!-- The keys in order, one per row. The next page is loaded before the user reaches it. -->
<script lang="ts">
  import { userAction } from "../../actions/index.ts";
  import { count, size } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import ListProgress from "../../parts/ListProgress.svelte";
  import Loading from "../../parts/Loading.svelte";
  import LongName from "../../parts/LongName.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const app = useApp();
  const { keys, lab, screen } = app;
  const t = text.keys;
  const selected = $derived(screen.selection?.kind === "key" ? screen.selection.key : null);
  const list = $derived(keys.list);
</script>

<div class="table">
  <div class="head micro faint">
    <span class="key">{t.columns.key}</span><span class="n">{t.columns.size}</span>{#if screen.shows("key-revisions")}
      <span class="n version">
        <Term id="key-version" label={t.columns.version} />
      </span><span class="n revision">
        <Term id="mod-revision" label={t.columns.revision} />
      </span>
    {/if}<span class="lease">
      {#if screen.shows("key-leases")}<Term id="lease" label={t.columns.lease} />{/if}
    </span>
  </div>
  {#if keys.status === "failed" && keys.needsUser}
    <div class="failed" role="alert">
      <span class="bad small"><b class="strong">{t.needsUser}</b> {keys.failure}</span>
      <span class="muted small">{t.needsUserHint}</span>
      <button class="btn" data-testid="give-user" onclick={() => userAction(app).run()}>{t.giveUser}</button>
    </div>
  {:else if keys.status === "failed" && !keys.unrecorded}
    <div class="failed" role="alert">
      <span class="bad small"><b class="strong">{t.failed}</b> {keys.failure}</span>
      <span class="muted small">{t.failedHint}</span>
      <button class="btn" onclick={() => void keys.reload()}>{t.again}</button>
    </div>
  {/if}
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if keys.status === "failed" && keys.unrecorded}
    <Empty title={t.unrecorded} hint={t.unrecordedHint} />
  {:else if keys.status === "loading" || (keys.status === "idle" && lab.connected)}
    <Loading title={t.loading} />
  {:else if list.isEmpty && keys.status === "ready" && keys.filter !== ""}
    <Empty title={t.nothing(keys.filter)} />
  {:else if list.isEmpty && keys.status === "ready"}
    <Empty title={t.empty} hint={t.emptyHint} command={t.emptyCommand} />
  {:else}
    {#if list.rows.length === 0 && keys.status === "ready"}
      <Loading title={keys.filter === "" ? t.loading : t.searching} />
    {:else}
      <VirtualList
        items={list.rows}
        keyOf={(row) => row.key}
        label={t.table}
        {selected}
        testid="key-list"
        onchoose={(row) => (screen.selection = { kind: "key", key: row.key })}
        onnearend={() => keys.status === "ready" && keys.load(list.loadMore())}
      >
        {#snippet row(item)}
          <span class="key mono"><LongName text={item.name} /></span>
          <span class="n muted">{item.valueBytes < 0 ? t.sizeUnread : size(item.valueBytes)}</span>
          {#if screen.shows("key-revisions")}
            <span class="n version muted">{count(item.version)}</span>
            <span class="n revision muted">{count(item.modRevision)}</span>
          {/if}
          <span class="lease mono faint cut" title={item.lease}>
            {!screen.shows("key-leases") || item.lease === "0" || item.lease === "" ? "" : item.lease.slice(-4)}
          </span>
        {/snippet}
      </VirtualList>
    {/if}
    {#if keys.status === "ready"}
      <ListProgress {list} total={keys.count} filtered={keys.filter !== ""} onload={(request) => keys.load(request)} />
    {/if}
  {/if}
</div>

<style>
  .table {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    container-type: inline-size;
  }
  .head {
    display: flex;
    align-items: center;
    height: 26px;
    padding: 0 0 0 2px;
    overflow: hidden;
    scrollbar-width: thin;
    scrollbar-gutter: stable;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .key {
    flex: 1;
    display: flex;
    padding-left: 14px;
    min-width: 80px;
  }
  .n {
    flex: 0 0 72px;
    text-align: right;
    font-size: var(--t-small);
  }
  .head .n {
    font-size: inherit;
  }
  .lease {
    flex: 0 0 56px;
    text-align: right;
    padding-right: var(--s3);
  }
  .failed {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    background: var(--bad-soft);
  }
  /* Hide these columns when narrow. The inspector also shows them. */
  @container (max-width: 480px) {
    .version,
    .lease {
      display: none;
    }
    .n {
      flex-basis: 60px;
    }
    .revision {
      flex-basis: 72px;
      padding-right: var(--s3);
    }
  }
</style>
