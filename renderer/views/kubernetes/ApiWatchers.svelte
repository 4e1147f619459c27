<!-- The clients that watch the API servers: the user's watches, and then those of each component, folded. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import { agentName } from "../../../core/contract/kubernetes/request-groups.ts";
  import { count } from "../../derive/format.ts";
  import LongName from "../../parts/LongName.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { givesAdvice } from "../../state/guidance.ts";
  import { apiWatchersText as t } from "../../text/api-watchers.ts";
  import { apiWatchers, type WatcherRow } from "./api-watchers.ts";
  import { KubernetesStore } from "./store.svelte.ts";

  const app = useApp();
  const kubernetes = app.feature(KubernetesStore);
  const { own, components } = $derived(apiWatchers(kubernetes.servers, kubernetes.requests));
  /** Only the components that are unfolded render their rows. */
  const unfolded = new SvelteSet<string>();
</script>

{#snippet table(rows: readonly WatcherRow[], label: string, hasClient: boolean)}
  <table class="small" aria-label={label}>
    <thead class="micro faint">
      <tr>
        {#if hasClient}<th scope="col">{t.columns.client}</th>{/if}
        <th scope="col">{t.columns.resource}</th>
        <th scope="col" class="n" title={t.fromTitle}>{t.columns.from}</th>
        <th scope="col" class="n" title={t.upToTitle}>{t.columns.upTo}</th>
        <th scope="col" class="n">{t.columns.events}</th>
        <th scope="col">{t.columns.state}</th>
      </tr>
    </thead>
    <tbody>
      {#each rows as row (row.id)}
        {const { command, agent, user, resource, namespace } = $derived("watch" in row ? row.watch : row.list)}
        <tr>
          {#if hasClient}
            <td title="{user} {t.via([row.host])}">
              <span class="nowrap">{command || agentName(agent)}</span>
              <span class="faint user">{user}</span>
            </td>
          {/if}
          <td>{resource}{namespace === "" || namespace === "default" ? "" : ` in ${namespace}`}</td>
          {#if "watch" in row}
            {const { asked, revision, events, endedAt, ended, expired } = $derived(row.watch)}
            <td class="n">{t.from(asked)}</td>
            <td class="n">{revision || ""}</td>
            <td class="n">{count(events)}</td>
            <td>
              {#if endedAt === null}
                <span class="badge good">{t.open}</span>
              {:else if expired}
                <span class="badge bad">{t.expired}</span> {ended}
              {:else}
                <span class="muted">{t.closed(ended)}</span>
              {/if}
            </td>
          {:else}
            <td></td>
            <td class="n">{row.list.resourceVersion}</td>
            <td></td>
            <td><span class="badge accent">{t.list}</span> {t.listed(row.list.items, row.isAfterExpiry)}</td>
          {/if}
        </tr>
      {/each}
    </tbody>
  </table>
{/snippet}

<section data-testid="own-watches">
  <h2>{t.own}</h2>
  {#if own.length === 0}
    <p class="faint small">{t.noOwn} {givesAdvice(app) ? t.noOwnHint : ""}</p>
  {:else}
    {@render table(own, t.own, true)}
  {/if}
</section>
<section data-testid="component-watches">
  <h2>{t.components}</h2>
  {#each components as { id, name, user, hosts, open, expired, rows } (id)}
    <details ontoggle={({ currentTarget }) => (currentTarget.open ? unfolded.add(id) : unfolded.delete(id))}>
      <summary class="small">
        <span class="line">
          <b class="strong nowrap">{name}</b>
          <span class="faint account"><LongName text={user} /></span>
          <span class="grow"></span>
          {#if expired > 0}<span class="badge bad">{t.expiredCount(expired)}</span>{/if}
          <span class="nowrap">{t.count(open)} <span class="faint">{t.via(hosts)}</span></span>
        </span>
      </summary>
      {#if unfolded.has(id)}<div class="rows">{@render table(rows, id, false)}</div>{/if}
    </details>
  {:else}
    <p class="faint small">{t.noComponents}</p>
  {/each}
</section>

<style>
  section {
    max-width: 1100px;
    container-type: inline-size;
  }
  h2 {
    padding: var(--s2) 0 2px;
  }
  table {
    border-collapse: collapse;
    width: 100%;
  }
  th,
  td {
    text-align: left;
    vertical-align: top;
    font-weight: 400;
    padding: var(--s1) var(--s3) var(--s1) 0;
    border-bottom: 1px solid var(--line);
  }
  .n {
    text-align: right;
    white-space: nowrap;
  }
  summary {
    padding: var(--s1) 0;
    white-space: nowrap;
    border-bottom: 1px solid var(--line);
  }
  summary:hover {
    background: var(--hover);
  }
  .line {
    display: inline-flex;
    gap: var(--s2);
    width: calc(100% - 20px);
  }
  .account {
    display: flex;
    min-width: 0;
  }
  .rows {
    padding: 0 0 var(--s2) var(--s4);
  }
  @container (max-width: 640px) {
    .user {
      display: none;
    }
  }
</style>
