<!-- Opens the command palette. -->
<script lang="ts">
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { screen } = useApp();
</script>

<button class="find" aria-haspopup="dialog" data-testid="find" onclick={() => (screen.paletteOpen = true)}>
  <Icon name="search" size={14} />{text.top.find} <kbd>Ctrl K</kbd>
</button>

<style>
  .find {
    display: flex;
    align-items: center;
    gap: var(--s2);
    height: var(--control);
    padding: 0 6px 0 8px;
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    color: var(--ink-3);
    font-size: var(--t-small);
    background: var(--sunken);
    white-space: nowrap;
    flex: none;
  }
  .find:hover {
    color: var(--ink-2);
    background: var(--hover);
  }
  .find:focus-visible {
    border-radius: var(--radius);
  }
</style>
