<!--
  One member's Raft log. As in the Raft paper, the number in an entry is its term. Solid: committed. Dashed:
  uncommitted. Hatched: overwritten. Line: commit index. Check mark: applied.
-->
<script lang="ts">
  import type { LogView } from "../../../core/contract/raft/state.ts";
  import type { MemberView, PeerProgress } from "../../../core/contract/members/state.ts";
  import { roleOf, termClass, memberLabel } from "../../derive/member-display.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import type { Selection } from "../../state/screen.svelte.ts";
  import { text } from "../../text/index.ts";
  import { CELL_PITCH, CELL_WIDTH, HEAD_WIDTH } from "./cell-size.ts";
  import { type Cell, type Columns, PLAIN_TERM } from "./lanes.ts";
  import Term from "../../glossary/Term.svelte";
  import { roleTerm } from "../../glossary/terms.ts";

  interface Props {
    readonly member: MemberView;
    readonly log: LogView | undefined;
    readonly progress: PeerProgress | undefined;
    readonly cells: readonly Cell[];
    readonly columns: Columns;
    readonly from: number;
    readonly to: number;
    readonly id: string;
    readonly selected: Extract<Selection, { kind: "entry" }> | null;
    readonly onselect: (index: number) => void;
  }
  const { member, log, progress, cells, columns, from, to, id, selected, onselect }: Props = $props();
  const { screen } = useApp();
  const t = text.log;
  const terms = $derived(screen.shows("terms"));

  const x = (index: number): number => (index - columns.first) * CELL_PITCH;
  const commit = $derived(member.raft?.commit ?? 0);
  const applied = $derived(member.raft?.applied ?? 0);
  const firstHeld = $derived(log?.entries[0]?.index ?? columns.last + 1);
  const firstIndex = $derived(member.raft?.firstIndex ?? 0);
  /** The label for the entries before the first displayed one. */
  const before = $derived(
    firstIndex > 1 && firstIndex >= firstHeld
      ? t.snapshot(firstIndex - 1)
      : log === undefined || log.entries.length === 0
        ? ""
        : t.older,
  );
  const inSight = (index: number): boolean => index >= from - 1 && index <= to + 1;
</script>

<div class="lane" role="row" aria-label={member.host} data-testid="lane-{member.host}">
  <div class="head" role="rowheader">
    <b class="strong">{member.host}</b>
    <span class={["faint", { lead: roleOf(member) === "leader" }]}>
      <Term id={roleTerm(member)} label={memberLabel(member)} focusable={false} />
    </span>
  </div>
  <div class="cells" role="presentation" style:left="{HEAD_WIDTH}px">
    {#if firstHeld > columns.first && before !== ""}
      <div
        class="before"
        role="presentation"
        style:width="{Math.max(0, x(Math.min(firstHeld, columns.last + 1)) - 2)}px"
      >
        <span>{before}</span>
      </div>
    {/if}
    <!--
      Keyed by position, not by index: under load all entries change in every render, so cells are reused and move as
      one.
    -->
    <div class="run" role="presentation" style:left="{x(from)}px">
      {#each cells as cell, at (at)}
        <!-- svelte-ignore a11y_click_events_have_key_events -->
        <i
          role="gridcell"
          tabindex="-1"
          id="{id}-{member.host}-{cell.index}"
          aria-colindex={cell.index - columns.first + 2}
          aria-selected={selected?.host === member.host && selected.index === cell.index}
          aria-label="{t.cell(member.host, cell.index, cell.entry.term, t.states[cell.state])}{cell.overwrote > 0
            ? t.overwrote(cell.overwrote)
            : ''}"
          class={[
            termClass(terms ? cell.entry.term : PLAIN_TERM),
            cell.state,
            {
              long: cell.entry.term > 99,
              applied: screen.shows("applied") && cell.state === "committed" && cell.index <= applied,
              instead: cell.overwrote > 0,
            },
          ]}
          style:left="{(cell.index - from) * CELL_PITCH}px"
          title="{t.entryOfTerm(cell.index, cell.entry.term)}: {cell.entry.operation} {cell.entry.key}{cell.overwrote >
          0
            ? t.overwrote(cell.overwrote)
            : ''}"
          onclick={() => onselect(cell.index)}
        >
          {#if terms}{cell.entry.term}{/if}
        </i>
      {/each}
    </div>
    {#if selected !== null && inSight(selected.index)}
      <u class={["sel", { own: selected.host === member.host }]} style:left="{x(selected.index) - 2}px"></u>
    {/if}
    {#if commit >= from && screen.shows("commit")}
      <u
        class="commit"
        style:left="{Math.max(0, x(Math.max(columns.first, from)))}px"
        style:width="{Math.max(0, x(Math.min(commit, to) + 1) - x(Math.max(columns.first, from)) - 2)}px"
      ></u>
    {/if}
    {#if progress !== undefined && screen.shows("progress")}
      {#if progress.match > 0 && inSight(progress.match)}
        <b
          class="match"
          title="{t.legend.match} {progress.match}"
          style:left="{x(progress.match) + CELL_WIDTH / 2 - 3}px"
        ></b>
      {/if}
      {#if inSight(progress.next)}
        <b
          class="next"
          title="{t.legend.next} {progress.next}"
          style:left="{x(progress.next) + CELL_WIDTH / 2 - 4}px"
        ></b>
      {/if}
    {/if}
  </div>
</div>

<style>
  .lane {
    position: relative;
    height: 46px;
  }
  .head {
    position: sticky;
    left: 0;
    z-index: 2;
    width: 122px;
    padding-left: var(--s4);
    height: 46px;
    display: flex;
    gap: 6px;
    align-items: center;
    font-size: 12px;
    background: linear-gradient(to right, var(--background) 92%, transparent);
  }
  .lead {
    color: var(--ink);
  }
  .cells {
    position: absolute;
    top: 5px;
    height: 30px;
  }
  .run {
    position: absolute;
    top: 0;
  }
  i {
    position: absolute;
    top: 0;
    width: 20px;
    height: 30px;
    contain: strict;
    font: 600 11px/34px var(--sans);
    font-variant-numeric: tabular-nums;
    text-align: center;
    border-radius: 3px;
    border: 1px solid var(--tc-line);
  }
  .long {
    font-size: 8px;
  }
  .committed {
    background: var(--tc);
    color: var(--tc-ink);
  }
  .durable {
    background: color-mix(in srgb, var(--tc) 28%, transparent);
    border: 1px dashed var(--tc-line);
    color: var(--ink-2);
  }
  .pending {
    border: 1px dashed var(--tc-line);
    color: var(--ink-2);
  }
  .overwritten {
    border-color: var(--line-strong);
    color: var(--ink-2);
    background: repeating-linear-gradient(135deg, var(--line-strong) 0 1px, transparent 1px 5px);
  }
  /* Hatching at the bottom marks an entry that overwrote another. */
  .instead::after {
    content: "";
    position: absolute;
    inset: auto 0 0;
    height: 6px;
    border-top: 1px solid var(--background);
    background: var(--background) repeating-linear-gradient(135deg, var(--ink-2) 0 1px, transparent 1px 4px);
  }
  i:hover {
    box-shadow:
      0 0 0 1px var(--surface),
      0 0 0 2px var(--ink-2);
  }
  u {
    position: absolute;
    text-decoration: none;
    pointer-events: none;
  }
  .sel {
    top: -2px;
    width: 24px;
    height: 34px;
    border-radius: 5px;
    border: 1.5px solid color-mix(in srgb, var(--accent) 55%, transparent);
  }
  .sel.own {
    border: 2px solid var(--accent);
    box-shadow: inset 0 0 0 1px var(--background);
  }
  .commit {
    top: 32px;
    border-top: 2px solid var(--ink);
  }
  .applied::before {
    content: "";
    position: absolute;
    top: 1px;
    left: 7px;
    width: 4px;
    height: 7px;
    border: solid currentColor;
    border-width: 0 1.5px 1.5px 0;
    rotate: 45deg;
  }
  .match {
    position: absolute;
    top: 35px;
    width: 6px;
    height: 6px;
    border-radius: 50%;
    background: var(--ink-2);
  }
  .next {
    position: absolute;
    top: 35px;
    border: 4px solid transparent;
    border-top: 0;
    border-bottom: 6px solid var(--ink-2);
  }
  .before {
    position: absolute;
    left: 0;
    top: 0;
    height: 30px;
    border: 1px solid var(--line);
    border-radius: 3px;
    background: var(--sunken);
    font-size: 11px;
    line-height: 28px;
    color: var(--ink-3);
  }
  .before span {
    position: sticky;
    left: 134px;
    padding: 0 6px;
    white-space: nowrap;
  }
  /* Fit five lanes and the entry list into the smallest window. */
  @container log (max-height: 480px) {
    .lane,
    .head {
      height: 42px;
    }
    .cells {
      top: 0;
    }
  }
</style>
