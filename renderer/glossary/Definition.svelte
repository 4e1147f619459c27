<!-- The text of a definition, with the parts between backticks shown as code. -->
<script lang="ts">
  import { GLOSSARY, type GlossaryId } from "../../core/contract/glossary/terms.ts";

  const { id }: { id: GlossaryId } = $props();
</script>

{#each GLOSSARY[id].definition.split("`") as part, at (at)}
  {#if at % 2 === 1}
    <code>
      {part}
    </code>
  {:else}
    {part}
  {/if}
{/each}

<style>
  code {
    font-size: 0.92em;
    white-space: nowrap;
  }
</style>
