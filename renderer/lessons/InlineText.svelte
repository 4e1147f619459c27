<!-- One line of a lesson, such as a choice, in which only `code` is formatted. -->
<script lang="ts">
  import CodeText from "../parts/CodeText.svelte";

  const { text }: { text: string } = $props();
</script>

{#each text.split("`") as piece, at (at)}
  {#if at % 2 === 1}
    <code>
      <CodeText text={piece} />
    </code>
  {:else}
    {piece}
  {/if}
{/each}
