<!-- A virtual list whose rows are fetched from the backend as they become visible. -->
<script lang="ts" generics="T">
  import { type Snippet, untrack } from "svelte";
  import type { Paged } from "../state/paged.svelte.ts";
  import { text } from "../text/index.ts";
  import VirtualList from "./VirtualList.svelte";

  interface Props {
    readonly paged: Paged<T>;
    readonly label: string;
    readonly selected?: number | null;
    readonly testid?: string;
    readonly onchoose: (row: T, at: number) => void;
    readonly row: Snippet<[T, number]>;
  }
  const { paged, label, selected = null, testid = "", onchoose, row: shown }: Props = $props();

  /** A row that was chosen before it was loaded, as the End key does. */
  let awaited = $state<number | null>(null);

  let visible = $state.raw<readonly [first: number, last: number] | null>(null);

  // Also for another list in the same place, which keeps the scroll position.
  $effect(() => {
    const [list, range] = [paged, visible];
    if (range !== null) untrack(() => list.want(...range));
  });

  function choose(at: number): void {
    const found = paged.row(at);
    awaited = found === undefined ? at : null;
    if (found !== undefined) onchoose(found, at);
  }

  $effect(() => {
    if (awaited !== null && paged.row(awaited) !== undefined) untrack(() => choose(awaited!));
  });
</script>

<VirtualList
  items={paged.items}
  keyOf={(at) => at}
  {label}
  {selected}
  {testid}
  onchoose={choose}
  onvisible={(first, last) => (visible = [first, last])}
>
  {#snippet row(at)}
    {const found = $derived(paged.row(at))}
    {#if found === undefined}
      <span class="wait faint small">{text.snapshots.rowLoading}</span>
    {:else}
      {@render shown(found, at)}
    {/if}
  {/snippet}
</VirtualList>

<style>
  .wait {
    padding-left: 14px;
  }
</style>
