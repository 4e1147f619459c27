<!--
  A listbox with rows of equal height that renders only the visible rows. Up, Down, Home, End, PageUp and PageDown move
  the selection.
-->
<script lang="ts" generics="T">
  import { untrack } from "svelte";
  import { inPixelsOf } from "../styles/zoom.ts";
  import type { Snippet } from "svelte";

  interface Props {
    readonly items: readonly T[];
    readonly keyOf: (item: T) => string | number;
    readonly label: string;
    readonly rowHeight?: number;
    readonly selected?: string | number | null;
    /** Keep the visible rows in place when new items are prepended. */
    readonly anchorTop?: boolean;
    /**
     * For items that change by the hundred: rows are reused instead of recreated, so they must not contain controls.
     */
    readonly flood?: boolean;
    readonly testid?: string;
    readonly onchoose: (item: T) => void;
    readonly onnearend?: () => void;
    /** Reports the visible range, for lists that load items on demand. */
    readonly onvisible?: (first: number, last: number) => void;
    readonly row: Snippet<[T]>;
  }
  const {
    items,
    keyOf,
    label,
    rowHeight = 28,
    selected = null,
    anchorTop = false,
    flood = false,
    testid = "",
    onchoose,
    onnearend,
    onvisible,
    row,
  }: Props = $props();

  const OVERSCAN = 8;
  /** At the top of a rapidly changing list, rendering hidden rows is wasted work. */
  const OVERSCAN_FLOOD = 1;
  const id = $props.id();
  /** Reset to null on unmount, after which a scroll or pointerleave event may still fire. */
  let list: HTMLDivElement | null = null;
  let top = $state(0);
  let height = $state(400);

  const overscan = $derived(flood && top === 0 ? OVERSCAN_FLOOD : OVERSCAN);
  const first = $derived(Math.max(0, Math.floor(top / rowHeight) - overscan));
  const last = $derived(Math.min(items.length, Math.ceil((top + height) / rowHeight) + overscan));
  const visible = $derived(items.slice(first, last));
  const cursor = $derived(selected === null ? -1 : items.findIndex((item) => keyOf(item) === selected));

  // Prepended rows push the others down. Compensate if the list is scrolled or under the pointer, so that a click does
  // not hit the wrong row. When the pointer leaves, the list returns to the newest rows.
  let firstKey: string | number | null = null;
  let pointed = false;
  let held = false;
  $effect.pre(() => {
    // Use `top`: reading scrollTop would force a layout on every update.
    const now = items[0] === undefined ? null : keyOf(items[0]);
    if (anchorTop && firstKey !== null && now !== firstKey && list !== null && (untrack(() => top) > 0 || pointed)) {
      const added = items.findIndex((item) => keyOf(item) === firstKey);
      if (added > 0) {
        held ||= list.scrollTop === 0;
        list.scrollTop += added * rowHeight;
      }
    }
    firstKey = now;
  });

  $effect(() => {
    if (last >= items.length - 100) untrack(() => onnearend?.());
  });

  $effect(() => {
    const [from, to] = [first, last];
    untrack(() => onvisible?.(from, to));
  });

  // Scroll to a new selection, but not to one that only moved because items were added.
  $effect(() => {
    if (selected !== null) untrack(() => cursor >= 0 && show(cursor));
  });

  function pointerLeft(): void {
    pointed = false;
    if (held && list !== null) list.scrollTop = 0;
    held = false;
  }

  function show(at: number): void {
    if (list === null) return;
    const y = at * rowHeight;
    if (y < list.scrollTop) list.scrollTop = y;
    else if (y + rowHeight > list.scrollTop + list.clientHeight) list.scrollTop = y + rowHeight - list.clientHeight;
  }

  /** If rows move between press and release, the click targets their container. Select the row at that position. */
  function clickBetweenRows(event: MouseEvent & { readonly currentTarget: HTMLElement }): void {
    if (event.target !== event.currentTarget) return;
    const y = inPixelsOf(event.currentTarget, event.clientY - event.currentTarget.getBoundingClientRect().top);
    const item = items[Math.floor(y / rowHeight)];
    if (item !== undefined) onchoose(item);
  }

  function onkeydown(event: KeyboardEvent): void {
    const page = Math.max(1, Math.floor(height / rowHeight) - 1);
    const moves: Record<string, number> = {
      ArrowDown: cursor + 1,
      ArrowUp: cursor - 1,
      PageDown: cursor + page,
      PageUp: cursor - page,
      Home: 0,
      End: items.length - 1,
    };
    const wanted = moves[event.key];
    if (wanted === undefined || items.length === 0) return;
    event.preventDefault();
    const at = Math.min(items.length - 1, Math.max(0, wanted));
    const item = items[at];
    if (item === undefined) return;
    onchoose(item);
    show(at);
  }
</script>

<div
  class="scroll list"
  role="listbox"
  tabindex="0"
  aria-label={label}
  aria-activedescendant={cursor >= first && cursor < last ? `${id}-${cursor}` : undefined}
  data-testid={testid}
  bind:this={list}
  bind:clientHeight={height}
  onscroll={(event) => (top = event.currentTarget.scrollTop)}
  onpointerenter={() => (pointed = true)}
  onpointerleave={pointerLeft}
  {onkeydown}
>
  <div class="all" role="presentation" style:height="{items.length * rowHeight}px" onclick={clickBetweenRows}>
    {#each visible as item, at (flood ? at : keyOf(item))}
      <div
        class="row"
        role="option"
        tabindex="-1"
        id="{id}-{first + at}"
        aria-selected={first + at === cursor}
        style:transform="translateY({(first + at) * rowHeight}px)"
        style:height="{rowHeight}px"
        onclick={() => onchoose(item)}
        onkeydown={() => undefined}
      >
        {@render row(item)}
      </div>
    {/each}
  </div>
</div>

<style>
  .list {
    flex: 1;
    position: relative;
    scrollbar-gutter: stable;
  }
  .all {
    position: relative;
    overflow: hidden;
  }
  .row {
    position: absolute;
    left: 0;
    right: 0;
    top: 0;
    display: flex;
    align-items: center;
    contain: strict;
    border-left: 2px solid transparent;
  }
  .row:hover {
    background: var(--hover);
  }
  .row[aria-selected="true"] {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
  .list:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
</style>
