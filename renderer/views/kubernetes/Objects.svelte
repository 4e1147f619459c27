<!-- The resource tree, a table of one resource's objects with their keys, and the selected object. -->
<script lang="ts">
  import { printableKey } from "../../derive/bytes.ts";
  import { size } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import ListProgress from "../../parts/ListProgress.svelte";
  import LongName from "../../parts/LongName.svelte";
  import Loading from "../../parts/Loading.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import { age } from "./age.ts";
  import ObjectDetail from "./ObjectDetail.svelte";
  import ResourceTree from "./ResourceTree.svelte";
  import { KubernetesStore } from "./store.svelte.ts";
  import Term from "../../glossary/Term.svelte";

  const app = useApp();
  const { lab, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const { list } = kubernetes;
  const namespaced = $derived(kubernetes.namespace === "" && list.rows.some((row) => row.namespace !== ""));
  /** The key prefix does not always match the kind: Nodes are stored under "minions". */
  const kind = $derived(kubernetes.resources.find((one) => one.resource === kubernetes.resource)?.kind ?? "");
  const showsTree = $derived(screen.shows("resource-tree") || kubernetes.resource === "");
</script>

<div class={["panes", { "with-tree": showsTree, open: kubernetes.key !== "" }]}>
  {#if showsTree}<ResourceTree />{/if}
  <div class="table">
    <div class="bar small">
      <h2 class="mono">
        <LongName
          text="/registry/{kubernetes.resource}{kubernetes.namespace === '' ? '' : `/${kubernetes.namespace}`}"
        />
      </h2>
      {#if kind !== ""}<span class="kind muted nowrap">{kind}</span>{/if}
      <span class="grow"></span>
      {#if screen.shows("toolbar") || kubernetes.filter !== ""}
        <input
          class="field"
          type="search"
          aria-label={t.filter}
          placeholder={t.filter}
          bind:value={() => kubernetes.filter, (filter) => kubernetes.search(filter)}
          data-testid="objects-filter"
        />
      {/if}
    </div>
    {#if kubernetes.status === "failed"}
      <div class="failed" role="alert">
        <span class="bad small"><b class="strong">{t.failed}</b> {kubernetes.failure}</span>
        <span class="muted small">{t.failedHint}</span>
        <button class="btn" disabled={!lab.connected} onclick={() => void kubernetes.reload()}>{t.again}</button>
      </div>
    {/if}
    {#if kubernetes.status === "loading"}
      <Loading title={t.loading} />
    {:else if kubernetes.resource === ""}
      {#if kubernetes.status !== "failed"}<Empty title={t.chooseResource} hint={t.chooseResourceHint} />{/if}
    {:else if list.isEmpty && kubernetes.status === "ready"}
      <Empty
        title={kubernetes.filter === "" ? t.noObjects : t.nothing(kubernetes.filter)}
        hint={kubernetes.filter === "" ? t.noObjectsHint : ""}
      />
    {:else}
      <div class="head micro faint">
        <span class="name">{t.columns.name}</span>{#if namespaced}
          <span class="ns">
            {t.columns.namespace}
          </span>
        {/if}<span class="age">
          {t.columns.age}
        </span><span class="rv"><Term id="resource-version" label={t.columns.version} /></span><span class="size">
          {t.columns.size}
        </span><span class="key">
          {t.columns.key}
        </span>
      </div>
      {#if list.rows.length === 0 && kubernetes.status === "ready"}
        <Loading title={kubernetes.filter === "" ? t.loading : t.searching} />
      {:else}
        <VirtualList
          items={list.rows}
          keyOf={(row) => row.key}
          label={t.table}
          selected={kubernetes.key === "" ? null : kubernetes.key}
          testid="object-list"
          onchoose={(row) => (kubernetes.key = row.key)}
          onnearend={() => kubernetes.status === "ready" && kubernetes.load(list.loadMore())}
        >
          {#snippet row(item)}
            <span class="name">
              <LongName text={item.name} />{#if item.deleting}
                <span class="badge warn">{t.deleting}</span>
              {:else if item.form === "encrypted"}
                <span class="badge accent">{item.provider}</span>
              {:else if item.problem !== ""}
                <span class="badge bad">{t.unreadable}</span>
              {/if}
            </span>
            {#if namespaced}
              <span class="ns muted"><LongName text={item.namespace} /></span>
            {/if}
            <span class="age muted">{item.created === "" ? "" : age(item.created, screen.now)}</span>
            <span class="rv" title={t.versionTitle(item.modRevision)}>{item.modRevision}</span>
            <span class="size muted">{size(item.valueBytes)}</span>
            <span class="key mono faint"><LongName text={printableKey(item.key)} /></span>
          {/snippet}
        </VirtualList>
      {/if}
      {#if kubernetes.status === "ready"}
        <ListProgress
          {list}
          total={kubernetes.rowCount}
          filtered={kubernetes.filter !== ""}
          onload={(request) => kubernetes.load(request)}
        />
      {/if}
    {/if}
  </div>
  {#if kubernetes.key !== ""}
    {#key kubernetes.key}<ObjectDetail name={kubernetes.key} />{/key}
  {/if}
</div>

<style>
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / var(--tree-column,) minmax(0, 1fr);
    border-top: 1px solid var(--line);
  }
  .with-tree {
    --tree-column: clamp(132px, 26cqw, 200px);
  }
  /* The selected object is below the table when narrow, and beside it when wide. */
  .panes.open {
    grid-template: minmax(116px, 1fr) minmax(0, 3fr) / var(--tree-column,) minmax(0, 1fr);
  }
  .with-tree.open > :global(:first-child) {
    grid-row: 1 / -1;
  }
  @container (min-width: 1040px) {
    .panes.open {
      grid-template: minmax(0, 1fr) / var(--tree-column,) minmax(0, 5fr) minmax(0, 6fr);
    }
  }
  .table {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    container-type: inline-size;
  }
  h2,
  .name,
  .ns,
  .key {
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-width: 0;
  }
  /* Leave room for the progress of a search above an open object. */
  .table > :global(.empty) {
    padding-block: 0;
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) var(--s3) var(--s1) var(--s4);
    flex: none;
  }
  .bar .field {
    flex: 0 1 170px;
    height: 24px;
  }
  .head {
    display: flex;
    align-items: center;
    height: 22px;
    padding-left: 2px;
    overflow: hidden;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
    border-bottom: 1px solid var(--line);
    flex: none;
  }
  .name {
    flex: 3 1 130px;
    min-width: 90px;
    padding-left: 14px;
  }
  .ns {
    flex: 1 1 90px;
    min-width: 50px;
    padding-left: var(--s2);
    font-size: var(--t-small);
  }
  .age {
    flex: 0 0 52px;
    text-align: right;
    font-size: var(--t-small);
  }
  .rv {
    flex: 0 0 104px;
    text-align: right;
    font-size: var(--t-small);
  }
  .size {
    flex: 0 0 58px;
    text-align: right;
    font-size: var(--t-small);
  }
  .key {
    flex: 3 1 120px;
    min-width: 60px;
    padding: 0 var(--s3);
  }
  .head > span {
    font-size: inherit;
    font-family: inherit;
    white-space: nowrap;
    overflow: hidden;
  }
  /* The widths are those of the table. */
  @container (max-width: 760px) {
    .size {
      display: none;
    }
  }
  /* The key is the heading's prefix with the namespace and the name, and the object's details show it too. */
  @container (max-width: 560px) {
    .key,
    .kind {
      display: none;
    }
    .rv {
      padding-right: var(--s3);
      flex-basis: 112px;
    }
    .bar .field {
      flex-basis: 130px;
    }
  }
  @container (max-width: 460px) {
    .age {
      display: none;
    }
  }
  .failed {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
    padding: var(--s2) var(--s4);
    background: var(--bad-soft);
  }
</style>
