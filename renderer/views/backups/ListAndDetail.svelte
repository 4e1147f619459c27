<!-- A list with the details of one row: beside it in a wide view, below it in a narrow one. -->
<script lang="ts">
  import type { Snippet } from "svelte";

  const { list, detail }: { list: Snippet; detail: Snippet } = $props();
</script>

<div class="panes">
  <div class="list">{@render list()}</div>
  <div class="detail">{@render detail()}</div>
</div>

<style>
  .panes {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 11fr) minmax(0, 9fr);
    gap: 1px;
    padding-top: 1px;
    background: var(--line);
  }
  @container (max-width: 860px) {
    .panes {
      grid-template: minmax(0, 2fr) minmax(0, 3fr) / minmax(0, 1fr);
    }
  }
  .list,
  .detail {
    display: flex;
    flex-direction: column;
    overflow: hidden;
    background: var(--surface);
  }
</style>
