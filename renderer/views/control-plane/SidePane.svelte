<!-- What the side pane shows of the control plane. In step mode, the queue is here, so that the picture keeps its room. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import Story from "./Story.svelte";
  import WatchQueue from "./WatchQueue.svelte";

  const { lab, screen } = useApp();
  const step = $derived(lab.state?.controlPlane?.step);
  const isStepping = $derived(step?.stepping === true && screen.shows("watch-queue"));
</script>

<div class={{ isStepping }}>
  {#if isStepping}<WatchQueue step={step!} beside />{/if}
  <Story />
</div>

<style>
  div {
    display: contents;
  }
  .isStepping {
    --queue-width: 70%;
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
    min-height: 0;
  }
  .isStepping > :global(:first-child) {
    border-top: 0;
    border-bottom: 1px solid var(--line);
  }
  .isStepping > :global(:last-child) {
    flex: 1 1 0;
  }
</style>
