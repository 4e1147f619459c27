<!-- The snapshot files, with the location, contents and integrity of each. -->
<script lang="ts">
  import type { SnapshotView } from "../../../core/contract/snapshots/state.ts";
  import { count, size, span } from "../../derive/format.ts";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { sideKey } from "../../state/snapshots.svelte.ts";
  import { text } from "../../text/index.ts";
  import Term from "../../glossary/Term.svelte";

  const { screen, snapshots } = useApp();
  const t = text.snapshots;
  const tones: Record<SnapshotView["state"], string> = {
    waiting: "",
    checking: "",
    sound: "good",
    damaged: "bad",
    live: "",
  };
  const selected = $derived(screen.selection?.kind === "snapshot" ? sideKey(screen.selection) : null);
</script>

<div class="table">
  <div class="head micro faint">
    <span class="host">{t.columns.host}</span><span class="file">{t.columns.file}</span><span class="n">
      <Term id="revision" label={t.columns.revision} />
    </span><span class="n">
      {t.columns.keys}
    </span><span class="n">{t.columns.size}</span> <span class="hash">{t.columns.hash}</span><span class="state">
      {t.columns.state}
    </span><span class="age">
      {t.columns.age}
    </span>
  </div>
  <VirtualList
    items={snapshots.shown}
    keyOf={sideKey}
    label={t.list}
    {selected}
    testid="snapshot-list"
    onchoose={({ host, path }) => (screen.selection = { kind: "snapshot", host, path })}
  >
    {#snippet row(item)}
      <span class="host strong">{item.host}</span>
      <span class="file mono cut" title={item.path}>{item.path}</span>
      <span class="n muted">{item.report === null || item.kind === "raft" ? "" : count(item.report.revision)}</span>
      <span class="n muted">{item.report === null || item.kind === "raft" ? "" : count(item.report.keys)}</span>
      <span class="n muted">{size(item.bytes)}</span>
      <span class="hash mono faint cut">{item.report?.hash ?? ""}</span>
      <span class="state"><span class="badge {tones[item.state]}">{t.states[item.state]}</span></span>
      <span class="age mono faint">{span(screen.now - item.at)}</span>
    {/snippet}
  </VirtualList>
</div>

<style>
  .table {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
  .head {
    display: flex;
    align-items: center;
    height: 26px;
    padding-left: 2px;
    overflow: hidden;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
    border-bottom: 1px solid var(--line);
    border-top: 1px solid var(--line);
    flex: none;
  }
  .host {
    flex: 0 0 48px;
    padding-left: 14px;
  }
  .file {
    flex: 1;
    min-width: 90px;
    padding-left: var(--s2);
  }
  .n {
    flex: 0 0 68px;
    text-align: right;
    font-size: var(--t-small);
  }
  .hash {
    flex: 0 0 84px;
    padding-left: var(--s3);
  }
  .state {
    flex: 0 0 92px;
    padding-left: var(--s2);
  }
  .age {
    flex: 0 0 62px;
    text-align: right;
    padding-right: var(--s3);
    font-size: 11px;
  }
  .head .n,
  .head .age {
    font-size: inherit;
  }
</style>
