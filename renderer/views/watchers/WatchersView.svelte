<!-- The Watchers view: the clients that watch the API servers, and the watchers and leases of etcd. -->
<script lang="ts">
  import { onMount } from "svelte";
  import Empty from "../../parts/Empty.svelte";
  import NoEtcd from "../../parts/NoEtcd.svelte";
  import Loading from "../../parts/Loading.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { apiWatchersText } from "../../text/api-watchers.ts";
  import { text } from "../../text/index.ts";
  import ApiWatchers from "../kubernetes/ApiWatchers.svelte";
  import { KubernetesStore } from "../kubernetes/store.svelte.ts";
  import LeaseTable from "./LeaseTable.svelte";
  import WatcherTable from "./WatcherTable.svelte";

  const app = useApp();
  const { lab, screen, watching } = app;
  const kubernetes = app.feature(KubernetesStore);
  const t = text.watching;
  let chosen = $state<"api" | "etcd">("api");
  /** The API servers' reports are not recorded. */
  const hasApi = $derived(screen.shows("api-watchers") && lab.past === null && kubernetes.servers.length > 0);
  const hasEtcd = $derived(screen.shows("watcher-list") || screen.shows("lease-list"));

  onMount(() => watching.display());
  lab.whileConnected(() => kubernetes.lookAtServers());
</script>

<section class="view" aria-label={t.title} data-testid="watchers">
  <div class="pane-head">
    <h1>{t.title}</h1>
    {#if hasApi && hasEtcd}
      <span class="grow"></span>
      <Segments
        label={apiWatchersText.watched}
        choices={apiWatchersText.layers}
        value={chosen}
        onchange={(layer) => (chosen = layer)}
      />
    {/if}
  </div>
  {#if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if lab.members.length === 0}
    <Empty title={text.cluster.empty} hint={text.cluster.emptyHint} command={text.cluster.emptyCommand} />
  {:else if !hasEtcd || (hasApi && chosen === "api")}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <div class="scroll api" role="region" tabindex="0" aria-label={apiWatchersText.title} data-testid="api-watchers">
      <ApiWatchers />
    </div>
  {:else if lab.bare}
    <NoEtcd />
  {:else if lab.members.every(({ real }) => real !== undefined)}
    <Empty title={t.real} hint={t.realHint} command="etcdctl lease list" />
  {:else if watching.views.length === 0}
    {#if lab.past === null}
      <Loading title={t.waiting} />
    {:else}
      <Empty title={t.notRecorded} hint={text.rewind.laterHint} />
    {/if}
  {:else}
    <div class="panes">
      {#if screen.shows("watcher-list")}<WatcherTable />{/if}
      {#if screen.shows("lease-list")}<LeaseTable />{/if}
    </div>
    {#if lab.past !== null}<p class="note muted small">{t.pastHint}</p>{/if}
  {/if}
</section>

<style>
  .note {
    padding: var(--s2) var(--s4);
    border-top: 1px solid var(--line);
    flex: none;
  }
  .api {
    flex: 1;
    padding: 0 var(--s4) var(--s4);
    border-top: 1px solid var(--line);
  }
  .api:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-auto-rows: minmax(0, 1fr);
  }
</style>
