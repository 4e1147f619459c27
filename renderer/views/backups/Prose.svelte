<!-- A sentence from the backend, whose commands are in backticks. Its times are shown in the window's zone. -->
<script lang="ts">
  import { withLocalTimes } from "../../derive/format.ts";
  import CodeText from "../../parts/CodeText.svelte";

  const { text }: { text: string } = $props();
</script>

{#each withLocalTimes(text).split(/`([^`]+)`/) as part, at (at)}
  {#if at % 2 === 1}
    <code>
      <CodeText text={part} />
    </code>
  {:else}
    <CodeText text={part} />
  {/if}
{/each}

<style>
  code {
    padding: 1px var(--s1);
    border-radius: var(--radius-s);
    background: var(--hover);
  }
</style>
