<!-- Plain text, in which only backticks have a meaning: what they enclose is shown as code. -->
<script lang="ts">
  const { text }: { text: string } = $props();
</script>

{#each text.split(/`([^`]+)`/) as piece, at (at)}
  {#if at % 2 === 1}<code>{piece}</code>{:else}{piece}{/if}
{/each}

<style>
  code {
    background: var(--hover);
    border-radius: 3px;
    padding: 1px 3px;
  }
</style>
