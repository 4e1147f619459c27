<!-- The header of an inspector panel: title, optional badge and close button. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import Icon from "../parts/Icon.svelte";
  import { text } from "../text/index.ts";

  const {
    title,
    mono = false,
    onclose,
    children,
  }: { title: string; mono?: boolean; onclose: () => void; children?: Snippet } = $props();
</script>

<div class="pane-head">
  <h2 class={["cut", { mono }]} {title}>{title}</h2>
  {@render children?.()}
  <span class="grow"></span>
  <button class="btn quiet icon" aria-label={text.inspector.close} onclick={onclose}>
    <Icon name="close" size={14} />
  </button>
</div>

<style>
  .pane-head {
    position: sticky;
    top: 0;
    background: var(--surface);
    z-index: 1;
    padding-right: var(--s1);
  }
</style>
