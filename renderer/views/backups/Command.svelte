<!-- A command for the user's shell, with a button that copies it. -->
<script lang="ts">
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { backupsText } from "../../text/backups.ts";
  import { copy } from "../../parts/copy.ts";

  const { command }: { command: string } = $props();
  const app = useApp();
  const label = backupsText.object.copy;
</script>

<div class="command">
  <code class="grow">
    {#each command.split(/(\s+)/) as part, at (at)}<span class={{ word: at % 2 === 0 }}>{part}</span>{/each}
  </code>
  <button
    type="button"
    class="btn quiet icon"
    aria-label="{label}: {command}"
    title={label}
    onclick={() => copy(app, command)}
  >
    <Icon name="copy" size={14} />
  </button>
</div>

<style>
  .command {
    display: flex;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
  }
  code {
    padding: 5px var(--s2);
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  span {
    white-space: pre-wrap;
  }
  /* Do not wrap a flag at its hyphens. */
  .word {
    display: inline-block;
  }
</style>
