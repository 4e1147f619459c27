<!-- What the shapes mean, as far as there is room for whole words, and how much is not drawn. -->
<script lang="ts">
  import { lab } from "../../state/app.ts";
  import { text } from "../../text/index.ts";

  const { undrawn }: { undrawn: number } = $props();
  const t = text.cluster.legend;
</script>

<div class="legend">
  <div class="shapes">
    {#if lab.members.length > 1}
      <span><i class="filled"></i>{t.request}</span>
      <span><i></i>{t.reply}</span>
      <span><i class="filled beat"></i>{t.beat}</span>
    {/if}
    <span>{t.leader}</span>
    {#if lab.members.length > 1}<span>{t.arc}</span>{/if}
  </div>
  <span aria-live="off">{undrawn > 0 ? text.cluster.notDrawn(undrawn) : ""}</span>
</div>

<style>
  .legend {
    display: flex;
    gap: var(--s4);
    padding: 0 var(--s4) var(--s2);
    font-size: var(--t-micro);
    line-height: 20px;
    height: 28px;
    color: var(--ink-3);
    flex: none;
    white-space: nowrap;
  }
  /* what does not fit goes to a second line, which is out of sight */
  .shapes {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
    height: 20px;
    overflow: hidden;
    flex: 1 1 0;
    min-width: 0;
  }
  span {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    height: 20px;
  }
  i {
    width: 8px;
    height: 8px;
    border-radius: 50%;
    border: 1.5px solid currentColor;
  }
  .filled {
    background: currentColor;
  }
  .beat {
    width: 5px;
    height: 5px;
  }
</style>
