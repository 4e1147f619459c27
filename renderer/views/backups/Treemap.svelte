<!-- The treemap. It is one tab stop: the arrow keys move between its cells, and Enter lists a cell's objects. -->
<script lang="ts">
  import type { SizeReport } from "../../../core/contract/backups/report.ts";
  import { size } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { BackupsStore } from "./store.svelte.ts";
  import { type Cell, layOut, type Subject } from "./treemap.ts";

  const { report }: { report: SizeReport } = $props();
  const backups = useApp().feature(BackupsStore);
  const t = backupsText.size;
  const groups = $derived(backupsText.groups(report));
  /** The space that a label needs, in px: at all, in the larger font, and for one and two lines. */
  const LABEL = { width: 40, small: 180, oneLine: 17, twoLines: 35 };
  let width = $state(0);
  let height = $state(0);
  let cursor = $state(0);
  let pointed = $state.raw<Cell | null>(null);
  const cells = $derived(layOut(report, width, height));

  function nameOf(subject: Subject): string {
    if (subject.type === "kind") return subject.kind;
    if (subject.type === "namespace") return subject.namespace || groups.noNamespace;
    if (subject.type === "namespaces" || subject.type === "kinds") return groups.others[subject.type](subject.count);
    return t.parts[subject.type];
  }

  /** Without the API group, which the description has. */
  const shortName = (subject: Subject): string =>
    subject.type === "kind" ? subject.kind.replace(/^([a-z0-9-]+)\.[a-z0-9.-]+$/, "$1") : nameOf(subject);

  function describe({ subject, bytes }: Cell): string {
    if (!("usage" in subject)) return `${nameOf(subject)}: ${size(bytes)}. ${t.meanings[subject.type]}`;
    const inKind = subject.type === "namespace" || subject.type === "namespaces";
    return t.usage(inKind ? `${subject.kind}, ${nameOf(subject)}` : nameOf(subject), subject.usage);
  }

  function choose({ subject }: Cell): void {
    if ("kind" in subject)
      backups.showObjects({ kind: subject.kind, namespace: subject.type === "namespace" ? subject.namespace : null });
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const [next, previous] = [cursor + 1, cursor - 1];
    const moves = { ArrowRight: next, ArrowDown: next, ArrowLeft: previous, ArrowUp: previous };
    const to = { ...moves, Home: 0, End: cells.length - 1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    event.currentTarget.querySelectorAll("button")[to]?.focus();
  }
</script>

<div class="treemap">
  <div
    class="cells"
    role="toolbar"
    tabindex="-1"
    aria-label={groups.treemap}
    data-testid="backup-treemap"
    bind:clientWidth={width}
    bind:clientHeight={height}
    {onkeydown}
    onpointerleave={() => (pointed = null)}
  >
    {#each cells as cell, at (at)}
      {const { subject } = $derived(cell)}
      <button
        class={[cell.width < LABEL.small ? "micro" : "small", subject.type, { heading: cell.heading }]}
        tabindex={at === Math.min(cursor, cells.length - 1) ? 0 : -1}
        aria-label="{shortName(subject)}, {size(cell.bytes)}. {describe(cell)}"
        aria-disabled={!("kind" in subject)}
        style:left="{cell.x}px"
        style:top="{cell.y}px"
        style:width="{cell.width}px"
        style:height="{cell.height}px"
        style:--live={"usage" in subject ? `${(100 * subject.usage.liveBytes) / cell.bytes}%` : undefined}
        onclick={() => choose(cell)}
        onfocus={() => ((cursor = at), (pointed = cell))}
        onblur={() => (pointed = null)}
        onpointerenter={() => (pointed = cell)}
      >
        {#if cell.width >= LABEL.width && cell.height >= LABEL.oneLine}
          <span class={["cut", { strong: subject.type === "kind" }]}>{shortName(subject)}</span>
          {#if cell.heading ? cell.width >= 4 * LABEL.width : cell.height >= LABEL.twoLines}
            <span class="bytes cut micro">{size(cell.bytes)}</span>
          {/if}
        {/if}
      </button>
    {/each}
  </div>
  <p class={["small cut", { faint: pointed === null }]} data-testid="backup-cell">
    {pointed === null ? groups.treemapHint : describe(pointed)}
  </p>
</div>

<style>
  .treemap {
    display: grid;
    grid-template: minmax(0, 1fr) auto / minmax(0, 1fr);
    gap: var(--s2);
    min-height: 0;
  }
  .cells {
    position: relative;
  }
  button {
    position: absolute;
    display: flex;
    flex-direction: column;
    overflow: hidden;
    border-radius: 2px;
    background: linear-gradient(to right, var(--usage-live) var(--live), var(--usage-history) 0);
    box-shadow: inset 0 0 0 1px var(--edge);
    forced-color-adjust: none;
  }
  span {
    flex: none;
    max-width: 100%;
    padding: 2px 5px 0;
  }
  .bytes {
    padding-top: 0;
  }
  .heading {
    flex-direction: row;
    align-items: baseline;
    border-radius: var(--radius-s) var(--radius-s) 0 0;
    background: var(--usage-heading);
  }
  .heading .strong {
    flex: 0 1 auto;
    padding-right: 0;
  }
  .overhead {
    background: var(--usage-overhead);
  }
  .free {
    background: var(--usage-free);
  }
  button[aria-disabled="false"]:hover,
  button:focus-visible {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  button:focus-visible {
    z-index: 1;
    box-shadow: var(--focus);
    outline: none;
  }
</style>
