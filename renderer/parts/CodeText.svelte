<!-- A command or a path. It wraps at spaces and after the slashes of a long path, but not at hyphens. -->
<script lang="ts">
  const { text }: { text: string } = $props();
  /** A longer word may not fit on one line of a narrow pane. */
  const UNBROKEN_MAX = 32;
  /** A short word as a whole, and a longer one by its names. */
  const WORDS = new RegExp(String.raw`((?<!\S)\S{1,${UNBROKEN_MAX}}(?!\S)|[\w-]+/?)`);
  const isUnbroken = (piece: string): boolean => piece.includes("-") && piece.length <= UNBROKEN_MAX;
</script>

{#each text.split(WORDS) as piece, at (at)}
  {#if isUnbroken(piece)}
    <span class="nowrap">
      {piece}
    </span>
  {:else}
    {piece}
  {/if}{#if /\w\/$/.test(piece)}<wbr />{/if}
{/each}
