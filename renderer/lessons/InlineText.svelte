<!-- One line of a lesson, such as a choice, in which only `code` is formatted. -->
<script lang="ts">
  const { text }: { text: string } = $props();
</script>

{#each text.split("`") as piece, at (at)}{#if at % 2 === 1}<code>{piece}</code>{:else}{piece}{/if}{/each}
