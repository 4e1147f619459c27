<!-- Shown beside the timeline while no event is selected: a hint, and a button that explains the last election. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";

  const { lab, screen } = useApp();
  const election = $derived(lab.events.findLast((event) => event.what === "leader-elected"));
</script>

<div class="pane-head"><h2>{text.happened.why}</h2></div>
<div class="hint">
  <p class="muted small">{text.happened.whyHint}</p>
  {#if election !== undefined}
    <button class="btn" onclick={() => (screen.selection = { kind: "event", event: election })}>
      {text.happened.lastLeader}
    </button>
  {/if}
</div>

<style>
  .hint {
    flex: 1 1 0;
    padding: 0 var(--s4);
  }
  p {
    margin: 0 0 var(--s3);
  }
</style>
