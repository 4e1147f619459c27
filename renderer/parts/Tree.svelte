<!-- A tree with one tab stop: Up and Down move, Right expands, Left collapses, Enter selects. -->
<script module lang="ts">
  export interface TreeRow {
    readonly id: string;
    readonly depth: number;
    readonly title: string;
    /** Undefined if the row cannot be expanded. */
    readonly open: boolean | undefined;
    /** The row is known to have no children, so it has no arrow. */
    readonly leaf: boolean;
    readonly testid?: string;
  }
</script>

<script lang="ts" generics="Row extends TreeRow">
  import type { Snippet } from "svelte";
  import Icon from "./Icon.svelte";

  interface Props {
    /** The visible rows, each parent before its children. */
    readonly rows: readonly Row[];
    readonly selected: string;
    readonly labels: { readonly tree: string; readonly expand: string; readonly collapse: string };
    readonly testid?: string;
    readonly onchoose: (row: Row) => void;
    readonly ontoggle: (row: Row) => void;
    readonly content: Snippet<[Row]>;
    /** Rendered below each row. */
    readonly note?: Snippet<[Row]>;
    readonly footer?: Snippet;
  }
  const { rows, selected, labels, testid, onchoose, ontoggle, content, note, footer }: Props = $props();
  let box: HTMLDivElement;
  let cursor = $state("");
  const focused = $derived(rows.find(({ id }) => id === cursor) ?? rows.find(({ id }) => id === selected) ?? rows[0]);

  function choose(row: Row): void {
    cursor = row.id;
    onchoose(row);
  }

  function move(row: Row | undefined): void {
    if (row === undefined) return;
    cursor = row.id;
    requestAnimationFrame(() => box.querySelector<HTMLElement>("[tabindex='0']")?.focus());
  }

  function onkeydown(event: KeyboardEvent): void {
    const row = focused;
    if (row === undefined) return;
    const at = rows.indexOf(row);
    const parent = rows.slice(0, at).findLast(({ depth }) => depth < row.depth);
    const handlers: Readonly<Record<string, () => void>> = {
      ArrowDown: () => move(rows[at + 1]),
      ArrowUp: () => move(rows[at - 1]),
      Home: () => move(rows[0]),
      End: () => move(rows.at(-1)),
      ArrowRight: () => (row.open === false ? ontoggle(row) : move(rows[at + 1])),
      ArrowLeft: () => (row.open === true ? ontoggle(row) : move(parent)),
      Enter: () => choose(row),
      " ": () => choose(row),
    };
    const handler = handlers[event.key];
    if (handler === undefined) return;
    event.preventDefault();
    handler();
  }
</script>

<div
  class="scroll tree"
  role="tree"
  aria-label={labels.tree}
  tabindex="-1"
  data-testid={testid}
  bind:this={box}
  {onkeydown}
>
  {#each rows as row (row.id)}
    <div
      class="row"
      role="treeitem"
      tabindex={row === focused ? 0 : -1}
      aria-level={row.depth + 1}
      aria-selected={row.id === selected}
      aria-expanded={row.leaf ? undefined : row.open}
      style:padding-left="{6 + row.depth * 12}px"
      title={row.title}
      data-testid={row.testid}
      onclick={() => choose(row)}
      onkeydown={() => undefined}
    >
      {#if row.leaf}
        <span class="twist"></span>
      {:else}
        <button
          class="twist"
          tabindex="-1"
          aria-label={row.open ? labels.collapse : labels.expand}
          onclick={(event) => {
            event.stopPropagation();
            ontoggle(row);
          }}
        >
          <Icon name={row.open ? "down" : "right"} size={12} />
        </button>
      {/if}
      {@render content(row)}
    </div>
    {@render note?.(row)}
  {/each}
  {@render footer?.()}
</div>

<style>
  .tree {
    border-right: 1px solid var(--line);
    padding: var(--s1) 0;
    overflow-x: hidden;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 2px;
    height: 26px;
    padding-right: var(--s2);
    font-size: var(--t-small);
    border-left: 2px solid transparent;
  }
  .row:hover {
    background: var(--hover);
  }
  .row[aria-selected="true"] {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
  .row:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .twist {
    width: 16px;
    height: 20px;
    display: grid;
    place-items: center;
    color: var(--ink-3);
    flex: none;
  }
</style>
