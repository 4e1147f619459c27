<!--
  The keys that differ between two snapshots, or a snapshot and the cluster. The backend compares; rows load on demand.
-->
<script lang="ts">
  import type { DifferenceKind, SnapshotSide } from "../../../core/contract/snapshots/state.ts";
  import { DIFF_ROWS_MAX } from "../../../core/contract/snapshots/state.ts";
  import { printableKey } from "../../derive/bytes.ts";
  import { clock, count } from "../../derive/format.ts";
  import PagedRows from "../../parts/PagedRows.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { LIVE, sideKey } from "../../state/snapshots.svelte.ts";
  import { text } from "../../text/index.ts";

  const { lab, screen, snapshots } = useApp();
  const t = text.snapshots;
  const kinds: readonly DifferenceKind[] = ["added", "changed", "removed"];
  const tones: Record<DifferenceKind, string> = { added: "good", changed: "warn", removed: "bad" };
  const files = $derived(
    snapshots.all.filter((one) => one.kind !== "raft" && one.state !== "live" && one.state !== "damaged"),
  );
  const { rows } = snapshots;
  const selected = $derived.by(() => {
    const chosen =
      screen.selection?.kind === "difference" && screen.selection.diff.id === snapshots.diff?.id
        ? screen.selection.row.key
        : null;
    return chosen === null ? null : (rows.items.find((at) => rows.row(at)?.key === chosen) ?? null);
  });

  function pick(which: "from" | "to", key: string): void {
    const file = files.find((one) => sideKey(one) === key);
    const side: SnapshotSide = file === undefined ? LIVE : { host: file.host, path: file.path };
    snapshots.choose(which, side);
  }
</script>

<div class="compare" data-testid="compare">
  <form
    class="bar"
    onsubmit={(event) => {
      event.preventDefault();
      void snapshots.compare();
    }}
  >
    <label>
      {t.from}
      <select
        class="field"
        value={snapshots.from === null ? "-" : sideKey(snapshots.from)}
        onchange={(event) => pick("from", event.currentTarget.value)}
        data-testid="diff-from"
      >
        {#if snapshots.from === null}<option value="-" disabled>{t.choose}</option>{/if}
        {#each files as file (sideKey(file))}<option value={sideKey(file)}>{file.host} {file.path}</option>{/each}
      </select>
    </label>
    <label>
      {t.to}
      <select
        class="field"
        value={sideKey(snapshots.to)}
        onchange={(event) => pick("to", event.currentTarget.value)}
        data-testid="diff-to"
      >
        <option value="">{t.live}</option>
        {#each files as file (sideKey(file))}<option value={sideKey(file)}>{file.host} {file.path}</option>{/each}
      </select>
    </label>
    <button
      class="btn"
      disabled={snapshots.from === null || snapshots.comparing || !lab.connected}
      data-testid="diff-go"
    >
      {t.compare}
    </button>
  </form>
  {#if snapshots.comparing}
    <p class="note muted small" role="status">{t.comparing}</p>
  {:else if snapshots.diffFailure !== ""}
    <p class="note bad small" role="alert"><b class="strong">{t.compareFailed}</b> {snapshots.diffFailure}</p>
  {:else if snapshots.diff === null}
    <p class="note muted small">{t.compareHint}</p>
  {:else}
    {const diff = $derived(snapshots.diff)}
    <div class="sum small" data-testid="diff-sum">
      {#each kinds as kind (kind)}
        <button
          class="chip {tones[kind]}"
          aria-pressed={snapshots.kinds.includes(kind)}
          onclick={() => snapshots.toggle(kind)}
        >
          {count(diff[kind])}
          {t.kindNames[kind]}
        </button>
      {/each}
      <span class="muted nowrap">{t.same(diff.same)}</span>
      <span class="grow"></span>
      <span class="faint nowrap cut">
        {t.revisions(diff.fromRevision, diff.toRevision)}, {t.compareStale(clock(diff.at))}
      </span>
    </div>
    {#if diff.added + diff.changed + diff.removed > DIFF_ROWS_MAX}
      <p class="note warn small">
        {t.cut(DIFF_ROWS_MAX)}
      </p>
    {/if}
    {#if rows.status === "failed"}
      <p class="note bad small" role="alert"><b class="strong">{t.compareFailed}</b> {rows.failure}</p>
    {:else if diff.added + diff.changed + diff.removed === 0}
      <p class="note muted small">{t.noDifference}</p>
    {:else if rows.status === "ready" && rows.total === 0}
      <p class="note muted small">{t.nothingOfKind}</p>
    {:else}
      <div class="head micro faint" aria-hidden="true">
        <span class="kind">{t.diffColumns.kind}</span><span class="key">{t.diffColumns.key}</span><span class="n">
          {t.diffColumns.from}
        </span><span class="n">
          {t.diffColumns.to}
        </span><span class="size">{t.diffColumns.size}</span>
      </div>
      <PagedRows
        paged={rows}
        label={t.differences}
        {selected}
        testid="diff-list"
        onchoose={(row) => (screen.selection = { kind: "difference", diff, row })}
      >
        {#snippet row(item)}
          <span class="kind {tones[item.kind]}">{t.kindNames[item.kind]}</span>
          <span class="key mono cut" title={printableKey(item.key)}>{printableKey(item.key)}</span>
          <span class="n muted">{item.fromRevision === 0 ? "" : count(item.fromRevision)}</span>
          <span class="n muted">{item.toRevision === 0 ? "" : count(item.toRevision)}</span>
          <span class="size faint cut">{t.sizes(item.fromBytes, item.toBytes)}</span>
        {/snippet}
      </PagedRows>
    {/if}
  {/if}
</div>

<style>
  .compare {
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
    border-top: 1px solid var(--line-strong);
    background: var(--surface);
  }
  .bar {
    display: flex;
    align-items: center;
    gap: var(--s2) var(--s3);
    padding: var(--s2) var(--s4);
    flex: none;
    min-width: 0;
  }
  label {
    display: flex;
    align-items: center;
    gap: var(--s2);
    font-size: var(--t-small);
    color: var(--ink-2);
    min-width: 0;
    flex: 1 1 0;
  }
  select {
    flex: 1;
    min-width: 0;
    color: var(--ink);
  }
  .note {
    padding: var(--s1) var(--s4) var(--s2);
  }
  .sum {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: 0 var(--s4) var(--s2);
    min-width: 0;
    flex: none;
  }
  .chip {
    height: 22px;
    padding: 0 8px;
    border-radius: 11px;
    border: 1px solid currentColor;
    font-weight: 500;
    white-space: nowrap;
  }
  .chip[aria-pressed="false"] {
    border-style: dashed;
    text-decoration: line-through;
    color: var(--ink-3);
  }
  .chip:focus-visible {
    border-radius: 11px;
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
  .head span {
    font-size: inherit;
  }
  .kind {
    flex: 0 0 84px;
    padding-left: 14px;
    font-size: var(--t-small);
  }
  .key {
    flex: 1;
    min-width: 80px;
  }
  .n {
    flex: 0 0 72px;
    text-align: right;
    font-size: var(--t-small);
  }
  .size {
    flex: 0 0 132px;
    text-align: right;
    padding: 0 var(--s3);
    font-size: var(--t-small);
  }
</style>
