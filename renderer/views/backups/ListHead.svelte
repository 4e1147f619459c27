<!-- The column headings of a virtual list, aligned with its rows. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  const { children }: { children: Snippet } = $props();
</script>

<div class="head micro faint">{@render children()}</div>

<style>
  .head {
    flex: none;
    display: flex;
    align-items: center;
    height: 26px;
    padding-left: 2px;
    overflow: hidden;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
    border-bottom: 1px solid var(--line);
  }
</style>
