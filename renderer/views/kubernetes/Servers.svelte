<!-- The API servers compared with etcd: their revisions, last responses, watch caches and watches. -->
<script lang="ts">
  import type { KubeRequest } from "../../../core/contract/kubernetes/state.ts";
  import { clock } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { givesAdvice } from "../../state/guidance.ts";
  import { kubernetesText as t } from "../../text/kubernetes.ts";
  import ApiWatchers from "./ApiWatchers.svelte";
  import Experiments from "./Experiments.svelte";
  import { apiserverHealth, lastAnswers, storeRevision } from "./apiserver-health.ts";
  import Revisions from "./Revisions.svelte";
  import { KubernetesStore } from "./store.svelte.ts";
  import Term from "../../glossary/Term.svelte";

  const app = useApp();
  const { lab, screen } = app;
  const kubernetes = app.feature(KubernetesStore);
  const revision = $derived(storeRevision(lab.members));
  const servers = $derived(kubernetes.servers);
  const assessed = $derived(servers.map((server) => ({ host: server.host, ...apiserverHealth(server, revision) })));
  const ahead = $derived(new Set(assessed.filter(({ condition }) => condition === "ahead").map(({ host }) => host)));
  const resources = $derived(
    [...new Set(servers.flatMap((server) => server.caches.map((cache) => name(cache))))].sort(),
  );

  function name({ group, resource }: { readonly group: string; readonly resource: string }): string {
    return group === "" ? resource : `${resource}.${group}`;
  }
  function cacheOf(host: string, resource: string) {
    return servers.find((server) => server.host === host)?.caches.find((cache) => name(cache) === resource);
  }
</script>

{#snippet answer(request: KubeRequest | undefined)}
  {#if request === undefined}
    <span class="faint">{t.noReads}</span>
  {:else}
    <span class="faint mono micro">{clock(request.at)}</span>
    {request.verb}
    {t.what(request)}
    <span class="badge {request.message === '' ? 'good' : 'bad'}">{t.answered(request)}</span>
    {#if request.message !== ""}
      <span class="bad">{request.message}</span>
    {:else if request.resourceVersion !== ""}
      <span class="muted">
        {t.rv(request.resourceVersion)}{request.items >= 0 ? `, ${t.items(request.items)}` : ""}
      </span>
    {/if}
  {/if}
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll all" tabindex="0" role="region" aria-label={t.servers} data-testid="servers">
  {#if servers.length === 0}
    <Empty title={t.noCommandsDeaf} />
  {:else}
    <h2>{t.scale}</h2>
    {#if screen.shows("server-notes")}<p class="muted small">{t.scaleHint}</p>{/if}
    <Revisions {revision} servers={assessed} />

    {#if screen.shows("server-reads")}
      <h2>{t.reads}</h2>
      {#if screen.shows("server-notes")}<p class="muted small">{t.readsHint}</p>{/if}
      <table class="small" data-testid="last-reads">
        <thead>
          <tr>
            <th scope="col"><Term id="api-server" label={t.server} /></th>
            <th scope="col">
              {t.readFrom.etcd}
            </th>
            <th scope="col">
              {t.readFrom.cache}
            </th>
            <th scope="col">
              {t.readFrom.write}
            </th>
          </tr>
        </thead>
        <tbody>
          {#each servers as server (server.host)}
            {const last = $derived(lastAnswers(kubernetes.requests, server.host))}
            <tr>
              <th scope="row">
                {server.host}{#if server.missed > 0}
                  <span class="faint micro block">
                    {t.missed(server.missed)}
                  </span>
                {/if}
              </th>
              <td>{@render answer(last.etcd)}</td>
              <td>{@render answer(last.cache)}</td>
              <td>
                {@render answer(last.write)}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}

    {#if givesAdvice(app) || screen.isAskedFor("server-notes")}
      <h2>{t.experiments.title}</h2>
      <p class="muted small">{t.experiments.hint}</p>
      <Experiments />
    {/if}

    {#if screen.shows("server-caches")}
      <h2><Term id="watch-cache" label={t.caches} /></h2>
      {#if screen.shows("server-notes")}<p class="muted small">{t.cachesHint}</p>{/if}
      {#if resources.length === 0}
        <p class="faint small">{t.noCaches}</p>
      {:else}
        <table class="small numbers" data-testid="caches">
          <thead>
            <tr>
              <th scope="col">{t.cacheColumns.resource}</th>
              {#each servers as server (server.host)}
                <th scope="col" class="n">
                  {server.host}
                </th>
              {/each}
            </tr>
          </thead>
          <tbody>
            {#each resources as resource (resource)}
              <tr>
                <th scope="row">{resource}</th>
                {#each servers as server (server.host)}
                  {const cache = $derived(cacheOf(server.host, resource))}
                  {const past = $derived(
                    cache !== undefined && revision > 0 && cache.revision > revision && ahead.has(server.host),
                  )}
                  <td class={["n", { bad: past }]} title={cache?.failure ?? ""}>
                    {#if cache !== undefined}
                      {#if cache.state !== "watching"}<span class="badge warn">{t.cacheState[cache.state]}</span>{/if}
                      {#if past}<span class="badge bad">{t.cacheAhead}</span>{/if}
                      <span class="mono">{cache.revision === 0 ? "" : cache.revision}</span><span class="faint objects">
                        {t.items(cache.objects)}
                      </span>
                    {/if}
                  </td>
                {/each}
              </tr>
            {/each}
          </tbody>
        </table>
      {/if}
    {/if}

    {#if screen.shows("server-watches")}
      <h2><Term id="watch" label={t.streams} /></h2>
      <div data-testid="streams"><ApiWatchers /></div>
    {/if}

    {#if screen.shows("server-notes")}
      <h2>{t.real}</h2>
      <p class="muted small" data-testid="simulated">{t.realWords}</p>
    {/if}
  {/if}
</div>

<style>
  .all {
    flex: 1;
    border-top: 1px solid var(--line);
    padding: 0 var(--s4) var(--s6);
  }
  .all:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  h2 {
    padding: var(--s3) 0 0;
  }
  p {
    padding: 0 0 var(--s2);
    line-height: 17px;
    max-width: 90ch;
  }
  table {
    border-collapse: collapse;
    width: 100%;
    max-width: 1400px;
  }
  .numbers {
    width: auto;
    min-width: min(100%, 480px);
  }
  th,
  td {
    text-align: left;
    vertical-align: top;
    padding: 4px var(--s3) 4px 0;
    border-bottom: 1px solid var(--line);
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  th {
    font-weight: 500;
    color: var(--ink-2);
  }
  thead th {
    white-space: nowrap;
  }
  tbody th {
    color: var(--ink);
    white-space: nowrap;
  }
  .n {
    text-align: right;
    white-space: nowrap;
  }
  .objects {
    display: inline-block;
    min-width: 64px;
    padding-left: var(--s2);
    text-align: left;
  }
  .block {
    display: block;
    font-weight: 400;
  }
</style>
