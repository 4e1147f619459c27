<!-- The changes over time, or over revisions. Selecting bars narrows the list, and zooming in divides them further. -->
<script lang="ts">
  import type { TimelineOverview } from "../../../../core/contract/backups/timeline.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { historyText } from "../../../text/backup-history.ts";
  import { barAfterKey, heightOf } from "./bars.ts";
  import type { History } from "./history.svelte.ts";

  const { history, overview }: { history: History; overview: TimelineOverview } = $props();
  const { lab } = useApp();
  const t = historyText.histogram;
  const id = $props.id();
  const { bars, axis } = $derived(overview);
  const { selected, search } = $derived(history);
  const most = $derived(Math.max(...bars.map(({ changes }) => changes)));
  const inSelection = $derived(
    bars.map(({ start, end }) => selected !== null && start < selected.end && end > selected.start),
  );
  const ticks = $derived([...new Set([0, 1, 2, 3].map((part) => Math.floor((part * bars.length) / 4)))]);
  /** Where the selection began, and its other end. */
  let ends = $state.raw({ anchor: -1, cursor: -1 });
  let pointed = $state(-1);
  let chart: HTMLElement;
  const cursor = $derived(inSelection[ends.cursor] === true ? ends.cursor : inSelection.indexOf(true));
  const described = $derived(pointed >= 0 ? bars.slice(pointed, pointed + 1) : bars.filter((_, at) => inSelection[at]));

  function select(at: number, extend: boolean): void {
    const anchor = !extend || cursor < 0 ? at : inSelection[ends.anchor] === true ? ends.anchor : cursor;
    ends = { anchor, cursor: at };
    void history.select({ start: bars[Math.min(anchor, at)]!.start, end: bars[Math.max(anchor, at)]!.end });
  }

  function zoom(span: typeof selected): void {
    // The pressed button is removed.
    chart.focus();
    void history.find({ span });
  }

  function onkeydown(event: KeyboardEvent): void {
    const at = barAfterKey(bars, cursor, event.key);
    if (at !== undefined) select(at, event.shiftKey);
    else if (event.key === "Enter" && selected !== null) zoom(selected);
    else if (event.key === "Escape" && selected !== null) void history.select(null);
    else if (event.key === "Escape" && search.span !== null) zoom(null);
    else if (!event.key.startsWith("Arrow")) return;
    pointed = -1;
    event.preventDefault();
    event.stopPropagation();
  }

  function point(event: PointerEvent): void {
    const { left, width } = chart.getBoundingClientRect();
    const at = Math.max(0, Math.min(bars.length - 1, Math.floor((bars.length * (event.clientX - left)) / width)));
    if (event.type === "pointerdown" && event.button === 0) {
      chart.setPointerCapture(event.pointerId);
      select(at, event.shiftKey);
    } else if (chart.hasPointerCapture(event.pointerId) && at !== cursor) select(at, true);
    pointed = chart.hasPointerCapture(event.pointerId) ? -1 : at;
  }
</script>

<div class="histogram">
  <div class="legend small">
    <span class="grow cut muted" id="{id}-hint" data-testid="history-span">
      {described.length > 0 ? t.bars(described, axis) : t.hint(bars[0]!, axis)}
    </span>
    {#if selected !== null}
      <button class="btn" disabled={!lab.online} onclick={() => zoom(selected)}>{t.zoomIn}</button>
    {/if}
    {#if selected !== null || search.span !== null}
      <button class="btn" disabled={!lab.online} onclick={() => zoom(null)}>{t.whole}</button>
    {/if}
    <span class="key micro muted"><i></i>{t.writes}<i class="deletions"></i>{t.deletions}</span>
  </div>
  <div
    class="chart"
    role="listbox"
    tabindex="0"
    aria-label={t.label(axis)}
    aria-orientation="horizontal"
    aria-multiselectable="true"
    aria-activedescendant={cursor < 0 ? undefined : `${id}-${cursor}`}
    data-testid="history-bars"
    bind:this={chart}
    {onkeydown}
    onpointerdown={point}
    onpointermove={point}
    onpointerleave={() => (pointed = -1)}
  >
    {#each bars as bar, at (at)}
      <div class="bar" role="option" id="{id}-{at}" aria-selected={inSelection[at]} aria-label={t.bars([bar], axis)}>
        <div style:height="{100 * heightOf(bar.changes, most)}%">
          <i class="deletions" style:flex={bar.deletions}></i><i style:flex={bar.changes - bar.deletions}></i>
        </div>
      </div>
    {/each}
  </div>
  <div class="ticks micro muted" aria-hidden="true">
    {#each ticks as at (at)}<span style:left="{(100 * at) / bars.length}%">{t.tick(bars[at]!.start, axis)}</span>{/each}
  </div>
</div>

<style>
  .histogram {
    flex: none;
    padding: 0 var(--s4);
    background: var(--surface);
  }
  .legend,
  .key {
    display: flex;
    align-items: center;
    gap: var(--s2);
    height: 28px;
    white-space: nowrap;
  }
  .btn {
    height: 22px;
  }
  .key i {
    width: 8px;
    height: 8px;
    margin-right: calc(-1 * var(--s1));
  }
  i {
    background: var(--accent);
    forced-color-adjust: none;
  }
  i.deletions {
    background: var(--bad);
  }
  .chart {
    display: flex;
    height: 56px;
    border-bottom: 1px solid var(--line-strong);
    background: var(--sunken);
    cursor: crosshair;
    user-select: none;
    touch-action: pan-y;
  }
  .chart:focus-visible {
    box-shadow: none;
    border-radius: 0;
    outline: 2px solid var(--accent);
  }
  .bar {
    flex: 1 1 0;
    display: flex;
    align-items: end;
    padding: 3px 0.5px 0;
  }
  .bar:hover {
    background: var(--hover);
  }
  .bar[aria-selected="true"] {
    background: var(--track);
    border-top: 2px solid var(--ink);
    padding-top: 1px;
  }
  .bar div {
    flex: 1;
    display: flex;
    flex-direction: column;
  }
  .ticks {
    position: relative;
    height: 20px;
    overflow: hidden;
  }
  .ticks span {
    position: absolute;
    padding-left: var(--s1);
    border-left: 1px solid var(--line-strong);
    white-space: nowrap;
  }
</style>
