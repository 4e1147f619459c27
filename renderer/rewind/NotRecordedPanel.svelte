<!-- Replaces an inspector panel that needs the live cluster while the past is displayed. -->
<script lang="ts">
  import PanelHead from "../inspect/PanelHead.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { screen } = useApp();
</script>

<PanelHead title={text.rewind.notThenTitle} onclose={() => (screen.selection = null)} />
<p class="muted">{text.rewind.panel}</p>

<style>
  p {
    padding: 0 var(--s4) var(--s3);
  }
</style>
