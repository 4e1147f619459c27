<!-- The stages of a long wait, so that it can be told from a hang. The last one is in progress. -->
<script lang="ts">
  import { text } from "../text/index.ts";
  import Icon from "./Icon.svelte";

  const { stages }: { stages: readonly string[] } = $props();
</script>

<div role="status">
  <ol data-testid="stages">
    {#each stages as stage, at (stage)}
      {const now = $derived(at === stages.length - 1)}
      <li class={{ now }}>
        <Icon name={now ? "clock" : "check"} />{stage}<span class="unseen">
          : {now ? text.stages.now : text.stages.done}
        </span>
      </li>
    {/each}
  </ol>
</div>

<style>
  ol {
    display: grid;
    gap: var(--s2);
  }
  li {
    display: flex;
    gap: var(--s2);
    color: var(--ink-2);
  }
  li :global(svg) {
    flex: none;
    margin-top: 2px;
    color: var(--good);
  }
  li.now {
    color: var(--ink);
  }
  li.now :global(svg) {
    color: var(--accent);
  }
</style>
