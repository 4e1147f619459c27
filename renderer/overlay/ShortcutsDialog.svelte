<!-- Lists the keyboard shortcuts. -->
<script lang="ts">
  import Dialog from "../parts/Dialog.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { offersHeal } from "../state/guidance.ts";
  import { text } from "../text/index.ts";

  const { onclose }: { onclose: () => void } = $props();
  const app = useApp();
  const rows = $derived(text.shortcuts.rows.filter(([keys]) => keys !== "H" || offersHeal(app)));
</script>

<Dialog title={text.shortcuts.title} wide {onclose}>
  <dl>
    {#each rows as [keys, what] (keys)}
      <dt><kbd>{keys}</kbd></dt>
      <dd class="muted">{what}</dd>
    {/each}
  </dl>
</Dialog>

<style>
  dl {
    display: grid;
    grid-template-columns: 150px 1fr;
    row-gap: 6px;
    align-items: baseline;
    font-size: var(--t-small);
  }
  dd {
    line-height: 17px;
  }
</style>
