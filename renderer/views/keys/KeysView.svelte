<!-- The Keys view: a tree of prefixes and a table of keys. The inspector shows the selected key. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import { putAction } from "../../actions/index.ts";
  import { span } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import NoEtcd from "../../parts/NoEtcd.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { KeyTree } from "../../state/key-tree.svelte.ts";
  import { ThrottledReload } from "../../state/throttled-reload.ts";
  import { text } from "../../text/index.ts";
  import KeyTable from "./KeyTable.svelte";
  import PrefixTree from "./PrefixTree.svelte";

  const app = useApp();
  const { keys, lab, screen } = app;
  const t = text.keys;
  const tree = new KeyTree(lab, () => keys.asOf);
  const levels = new ThrottledReload(() => tree.refresh(), 0);
  const showsTree = $derived(screen.shows("key-tree") || keys.prefix !== "");

  onMount(() => () => {
    levels.stop();
    keys.leave();
  });

  lab.whileConnected(() => void keys.reload());
  // When rewound, query the recording again if the revision changed or the last query failed.
  $effect(() => {
    if (keys.status === "failed") void lab.past?.at;
    if (keys.then > 0) untrack(() => keys.reloadSoon());
  });
  // The tree reloads when keys are added or removed.
  $effect(() => {
    void keys.changes;
    if (lab.online || keys.then > 0) untrack(() => levels.now());
  });

  $effect(() => {
    void keys.filter;
    untrack(() => keys.search());
  });
</script>

<section class="view" aria-label={text.views.keys} data-testid="keys">
  <div class="pane-head">
    <h1>{text.views.keys}</h1>
    {#if keys.status === "ready"}
      <span class="count">{t.count(keys.count)}{keys.then === 0 ? `, ${t.revision(keys.revision)}` : ""}</span>
    {/if}
    {#if keys.asOf !== 0}
      <span class="badge accent" data-testid="keys-at">
        {t.asOf(keys.then === 0 ? keys.at : Math.max(keys.then, keys.recordedRevision))}
      </span>
    {/if}
    {#if keys.at !== 0 && keys.then === 0}
      <button class="btn quiet" onclick={() => keys.lookAt(0)}>
        {t.toNow}
      </button>
    {/if}
    <span class="grow"></span>
    {#if screen.shows("toolbar") || keys.filter !== ""}
      <input
        class="field"
        type="search"
        aria-label={t.filter}
        placeholder={t.filter}
        bind:value={keys.filter}
        data-testid="keys-filter"
      />
      <button class="btn" disabled={!lab.connected} data-testid="put" onclick={() => putAction(app).run()}>
        <Icon name="plus" size={14} />{t.put}
      </button>
    {/if}
  </div>
  {#if lab.bare}
    <NoEtcd />
  {:else}
    <div class={["panes", { single: !showsTree }]}>
      {#if showsTree}<PrefixTree {tree} />{/if}
      <KeyTable />
    </div>
  {/if}
  {#if keys.then > 0}
    <p class="note muted small" data-testid="keys-recorded">
      {t.recorded}{keys.late > 0 ? ` ${t.late(span(keys.late))}` : ""}
    </p>
  {/if}
</section>

<style>
  .note {
    padding: var(--s2) var(--s4);
    border-top: 1px solid var(--line);
    flex: none;
  }
  .field {
    width: 220px;
    flex: 0 1 220px;
  }
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: minmax(140px, 216px) minmax(0, 1fr);
    border-top: 1px solid var(--line);
  }
  .single {
    grid-template-columns: minmax(0, 1fr);
  }
</style>
