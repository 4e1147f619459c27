<!-- A member's configuration, as given and as the member reports it. -->
<script lang="ts">
  import type { MemberConfiguration } from "../../../core/contract/members/page.ts";
  import { clock } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { text } from "../../text/index.ts";

  const { host }: { host: string } = $props();
  const { lab } = useApp();
  const t = text.member;
  const query = new Query<MemberConfiguration>();
  const { value: found, failure } = $derived(query);
  const process = $derived(lab.member(host)?.process ?? "");
  const load = (): void => void query.run(() => lab.call("member.configuration", { host }));

  // Reload when the member restarts.
  lab.whileConnected(load, () => [host, process]);
</script>

{#if failure !== ""}
  <Empty title={t.failed} hint={failure}><button class="btn" onclick={load}>{t.again}</button></Empty>
{:else if found === null}
  <Loading title={t.loading} />
{:else}
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll all" tabindex="0" role="region" aria-label={t.tabs.configuration} data-testid="configuration">
    {#if found.stale}<p class="warn small" role="status">{t.stale}</p>{/if}
    <dl class="kv">
      <dt>{t.command}</dt>
      <dd class="mono">{found.command}</dd>
      {#if found.configFile !== ""}
        <dt>{t.configFile}</dt>
        <dd class="mono">{found.configFile}</dd>
      {/if}
    </dl>
    <h2>{t.given}</h2>
    {#if found.given.length === 0}
      <p class="muted small">{t.noneGiven}</p>
    {:else}
      <table>
        <thead>
          <tr>
            <th>{t.setting}</th>
            <th>{t.value}</th>
            <th>{t.source}</th>
          </tr>
        </thead>
        <tbody>
          {#each found.given as one, at (at)}
            <tr>
              <th scope="row" class="mono">{one.name}</th>
              <td class="mono">{one.value}</td>
              <td>
                <span class="badge">{t.sources[one.source]}</span>
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
    <h2>
      {t.effective}
      {#if found.effectiveAt > 0}<span class="faint small">{t.asOf(clock(found.effectiveAt))}</span>{/if}
    </h2>
    {#if found.effective.length === 0}
      <p class="muted small">{t.neverStarted}</p>
    {:else}
      <table>
        <thead>
          <tr>
            <th>{t.setting}</th>
            <th>{t.value}</th>
          </tr>
        </thead>
        <tbody>
          {#each found.effective as [name, value] (name)}
            <tr>
              <th scope="row" class="mono">{name}</th>
              <td class="mono">{value}</td>
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
  </div>
{/if}

<style>
  .all {
    flex: 1;
    padding: var(--s1) var(--s4) var(--s4);
  }
  .kv {
    padding: 0;
  }
  h2 {
    padding: var(--s3) 0 var(--s1);
  }
  table {
    border-collapse: collapse;
    width: 100%;
    font-size: var(--t-small);
  }
  thead th {
    color: var(--ink-3);
    font-weight: 500;
    height: 24px;
  }
  th {
    text-align: left;
    font-weight: 400;
    white-space: nowrap;
    padding-right: var(--s4);
    vertical-align: top;
    line-height: 22px;
  }
  th,
  td {
    padding-left: 0;
  }
  td:not(:last-child) {
    padding-right: var(--s3);
  }
  td {
    overflow-wrap: anywhere;
    line-height: 22px;
    width: 100%;
  }
  td:last-child:not(:nth-child(2)) {
    width: auto;
  }
  tbody tr {
    border-top: 1px solid var(--line);
  }
</style>
