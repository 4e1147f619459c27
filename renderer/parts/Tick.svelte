<!-- Whether a lesson or a drill is done. It is not green, because green means healthy. -->
<script lang="ts">
  import Icon from "./Icon.svelte";

  const { done, invalid, label }: { done: boolean; invalid: boolean; label: string } = $props();
</script>

<span class={["tick", { done: done && !invalid, invalid }]} role="img" aria-label={label}>
  {#if invalid}<Icon name="alarm" />{:else if done}<Icon name="heal" size={12} />{/if}
</span>

<style>
  .tick {
    display: grid;
    place-items: center;
    flex: none;
    width: 16px;
    height: 16px;
    border: 1.5px solid var(--ink-3);
    border-radius: 50%;
  }
  .done {
    border: 0;
    background: var(--accent-fill);
    color: var(--accent-ink);
  }
  .invalid {
    border: 0;
    color: var(--bad);
  }
</style>
