<!-- The log entries as a list, newest first: those of the selected lane, or else of the leader. -->
<script lang="ts">
  import { clockMs, count, size, zone } from "../../derive/format.ts";
  import { hasNoEtcd } from "../../derive/member-display.ts";
  import TermChip from "../../parts/TermChip.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { entryAt } from "./lanes.ts";
  import Term from "../../glossary/Term.svelte";

  const { onselect }: { onselect: (host: string, index: number) => void } = $props();
  const { lab, screen } = useApp();
  const t = text.log;
  /** A key of this length is never truncated, so it needs no tooltip. */
  const SHORT_KEY = 24;

  const chosen = $derived(screen.selection?.kind === "entry" ? screen.selection : null);
  const host = $derived(chosen?.host ?? lab.clusterStatus?.leader?.host ?? lab.members[0]?.host ?? "");
  const logs = $derived(lab.state?.logs ?? []);
  const entries = $derived([...(logs.find((log) => log.host === host)?.entries ?? [])].reverse());
  const named = $derived(zone(entries[0]?.at || Date.now()));
  const withEtcd = $derived(lab.members.filter((member) => !hasNoEtcd(member)).length);

  function holders(index: number, term: number): number {
    return logs.filter((log) => log.durableIndex >= index && entryAt(log.entries, index)?.term === term).length;
  }
</script>

<div class="head micro faint">
  <span class="index"><Term id="raft-log" label={t.columns.index} /></span>{#if screen.shows("terms")}
    <span class="term-column">
      {t.term}
    </span>
  {/if}<span class="kind">
    {t.columns.kind}
  </span><span class="key">
    {t.columns.key}
  </span>
  <span class="n">{t.columns.size}</span><span class="holders">{t.columns.holders}</span><span class="when">
    {t.columns.seen} ({named})
  </span>
</div>
<VirtualList
  items={entries}
  keyOf={(entry) => entry.index}
  label={t.list(host)}
  selected={chosen?.index ?? null}
  anchorTop
  flood
  testid="entry-list"
  onchoose={(entry) => onselect(host, entry.index)}
>
  {#snippet row(entry)}
    <span class="index">{count(entry.index)}</span>
    {#if screen.shows("terms")}
      <span class="term-column"><TermChip term={entry.term} /></span>
    {/if}
    <span class="kind cut">{entry.operation}</span>
    <span class="key mono cut" title={entry.key.length > SHORT_KEY ? entry.key : undefined}>{entry.key}</span>
    <span class="n muted">{size(entry.bytes)}</span>
    <span class="holders muted">{t.of(holders(entry.index, entry.term), withEtcd)}</span>
    <span class="when mono faint">{entry.at === 0 ? t.earlier : clockMs(entry.at, named)}</span>
  {/snippet}
</VirtualList>

<style>
  .head {
    display: flex;
    align-items: center;
    height: 26px;
    padding-left: 2px;
    border-bottom: 1px solid var(--line);
    flex: none;
    overflow: hidden;
    scrollbar-width: thin;
    scrollbar-gutter: stable;
  }
  span {
    font-size: var(--t-small);
  }
  .head span {
    font-size: inherit;
  }
  .index {
    flex: 0 0 76px;
    padding-left: 14px;
  }
  .term-column {
    flex: 0 0 36px;
  }
  .kind {
    flex: 0 0 108px;
  }
  .key {
    flex: 1;
    min-width: 60px;
  }
  .n,
  .holders {
    flex: 0 0 64px;
    text-align: right;
  }
  .holders {
    flex-basis: 84px;
  }
  .when {
    flex: 0 0 128px;
    text-align: right;
    padding-right: var(--s4);
    font-size: 11px;
  }
</style>
