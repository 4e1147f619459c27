<!-- The footer of a table of keys: how far a search has come, what is not loaded, and the way to the next rows. -->
<script lang="ts" generics="Row extends { readonly key: string }">
  import type { KeyRows } from "../state/key-rows.svelte.ts";
  import { text } from "../text/index.ts";

  interface Props {
    readonly list: KeyRows<Row>;
    /** The number of keys in the range, whatever the filter. */
    readonly total: number;
    readonly filtered: boolean;
    /** Receives a request for other rows, to report its failure. */
    readonly onload: (request: Promise<unknown>) => void;
  }
  const { list, total, filtered, onload }: Props = $props();
  const t = text.keys.list;

  const upTo = $derived(list.skipped + list.rows.length);
  const progress = $derived.by(() => {
    if (!filtered) return list.more && upTo < total ? [t.below(total - upTo)] : [];
    if (!list.more) return [t.matches(upTo)];
    const waitsForUser = !list.reading && list.rows.length > 0 && !list.isFull;
    // Keys may have been deleted since they were searched.
    const searched = t.searched(Math.min(list.searched, total), total);
    return [searched, t.matchesSoFar(upTo), ...(waitsForUser ? [t.scroll] : [])];
  });
  const isPart = $derived((list.skipped > 0 || list.isFull) && list.rows.length > 0);
  const status = $derived([...(isPart ? [t.rows(list.skipped + 1, upTo)] : []), ...progress].join(" · "));
</script>

{#if status !== "" || list.skipped > 0}
  <div class="progress micro" data-testid="list-progress">
    <span class="muted cut grow">{status}</span>
    {#if list.skipped > 0}
      <button class="btn quiet" onclick={() => onload(list.turnTo("first"))}>{t.first}</button>
    {/if}
    {#if list.isFull}<button class="btn" onclick={() => onload(list.turnTo("next"))}>{t.next}</button>{/if}
  </div>
{/if}

<style>
  .progress {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding: var(--s1) var(--s4);
    border-top: 1px solid var(--line);
    flex: none;
  }
</style>
