<!--
  Replaces a view that needs the live cluster while the past is displayed, so that live data is not mistaken for it.
-->
<script lang="ts">
  import Empty from "../parts/Empty.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { name }: { name: string } = $props();
  const { rewind } = useApp();
  const t = text.rewind;
</script>

<section class="view" aria-label={name} data-testid="not-then">
  <div class="pane-head"><h1>{name}</h1></div>
  <Empty title={t.unavailable(name)} hint={t.unavailableHint}>
    {#if rewind.facts === null}<button class="btn" onclick={() => rewind.goLive()}>{t.goLive}</button>{/if}
  </Empty>
</section>
