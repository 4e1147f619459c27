<!-- The watchers, with those that lag the most first. -->
<script lang="ts">
  import type { WatcherFact } from "../../../core/contract/watching/state.ts";
  import { count } from "../../derive/format.ts";
  import { describeRange } from "../../derive/key-range.ts";
  import { isLive } from "../../derive/member-display.ts";
  import Empty from "../../parts/Empty.svelte";
  import Segments from "../../parts/Segments.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const { lab, watching } = useApp();

  interface Row extends WatcherFact {
    readonly host: string;
    readonly rowKey: string;
    readonly behind: number;
  }

  const t = text.watching;
  let host = $state("*");
  let chosen = $state<string | null>(null);
  // The last report of a member that is down is stale.
  const reports = $derived(
    watching.views.filter((view) => lab.members.some((member) => member.host === view.host && isLive(member))),
  );
  const views = $derived(reports.filter((view) => host === "*" || view.host === host));
  const all = $derived(views.reduce((sum, view) => sum + view.watcherCount, 0));
  const rows = $derived<readonly Row[]>(
    views
      .flatMap((view) =>
        view.watchers.map((one): Row => ({
          ...one,
          host: view.host,
          rowKey: `${view.host} ${one.stream} ${one.id}`,
          behind: one.synced ? 0 : Math.max(0, view.revision + 1 - one.nextRevision),
        })),
      )
      .sort((a, b) => b.behind - a.behind || (a.rowKey < b.rowKey ? -1 : 1)),
  );
  const choices = $derived<readonly (readonly [string, string])[]>([
    ["*", text.timeline.allHosts],
    ...lab.members.map((member) => [member.host, member.host] as const),
  ]);
  const name = (one: WatcherFact): string =>
    one.client === "" ? t.self : one.program === "" ? t.unnamed : one.program;
</script>

<div class="table">
  <div class="bar small">
    <h2><Term id="watch" label={t.watchers} /></h2>
    <span class="faint" data-testid="watcher-count">{t.watcherCount(all, rows.length)}</span>
    <span class="grow"></span>
    {#if lab.members.length > 1}
      <Segments label={t.columns.member} {choices} value={host} onchange={(one) => (host = one)} />
    {/if}
  </div>
  {#if rows.length === 0}
    <Empty title={t.noWatchers} hint={t.noWatchersHint} command={t.noWatchersCommand} />
  {:else}
    <div class="head micro faint">
      <span class="member">{t.columns.member}</span><span class="client">{t.columns.client}</span><span class="range">
        {t.columns.range}
      </span><span class="n">
        <Term id="revision" label={t.columns.from} />
      </span><span class="n">{t.columns.at}</span><span class="n">{t.columns.events}</span><span class="state">
        {t.columns.behind}
      </span>
    </div>
    <VirtualList
      items={rows}
      keyOf={(one) => one.rowKey}
      label={t.watchers}
      selected={chosen}
      testid="watcher-list"
      onchoose={(one) => (chosen = one.rowKey)}
    >
      {#snippet row(one)}
        <span class="member strong">{one.host}</span>
        <span class="client cut" title="{name(one)} {one.client}">
          {name(one)} <span class="mono faint">{one.client}</span>
        </span>
        <span
          class="range mono cut"
          title="{describeRange(one.key, one.rangeEnd)}{one.progressNotify ? `, ${t.progress}` : ''}"
        >
          {describeRange(one.key, one.rangeEnd)}
        </span>
        <span class="n muted">{one.startRevision === 0 ? t.now : count(one.startRevision)}</span>
        <span class="n muted">{count(one.nextRevision)}</span>
        <span class="n muted">{count(one.eventsSent)}</span>
        <span class="state">
          {#if one.synced}
            <span class="badge good">{t.synced}</span>
          {:else}
            <span class="badge warn">
              {one.behind > 0 ? t.behind(one.behind) : t.lagging}
            </span>
          {/if}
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
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s1);
    flex: none;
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
  .member {
    flex: 0 0 72px;
    padding-left: 14px;
  }
  .client {
    flex: 1 1 120px;
    min-width: 60px;
    font-size: var(--t-small);
    padding-right: var(--s2);
  }
  .range {
    flex: 1.4 1 120px;
    min-width: 60px;
  }
  .n {
    flex: 0 0 76px;
    text-align: right;
    font-size: var(--t-small);
  }
  .head .n,
  .head .client,
  .head .range {
    font-size: inherit;
    font-family: inherit;
  }
  .state {
    flex: 0 0 108px;
    padding: 0 var(--s3);
  }
</style>
