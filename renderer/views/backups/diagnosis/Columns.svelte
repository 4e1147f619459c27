<!-- The scrolling page of a report: a main column and a narrower one, below an optional part of full width. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  const { top, children, side }: { top?: Snippet | undefined; children: Snippet; side: Snippet } = $props();
</script>

<div class="grow scroll">
  <div class="columns">
    {#if top !== undefined}<div class="top">{@render top()}</div>{/if}
    <div class="main">{@render children()}</div>
    <div>{@render side()}</div>
  </div>
</div>

<style>
  .columns {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s4);
    max-width: 1440px;
    margin-inline: auto;
    padding: var(--s4);
    overflow-wrap: anywhere;
  }
  .columns > div {
    flex: 2 1 320px;
    display: flex;
    flex-direction: column;
    gap: var(--s3);
    min-width: 0;
  }
  .columns > .top {
    flex-basis: 100%;
  }
  .columns > .main {
    flex: 3 1 520px;
  }
</style>
