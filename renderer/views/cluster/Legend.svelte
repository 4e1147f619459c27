<!-- The ring's legend, limited to the items that fit, and the number of messages that are not drawn. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { zonesText } from "../../text/zones.ts";
  import Term from "../../glossary/Term.svelte";

  const { undrawn }: { undrawn: number } = $props();
  const { lab, screen } = useApp();
  const t = text.cluster.legend;
  const builtIn = $derived(lab.members.filter(({ real }) => real === undefined).length);
</script>

<div class="legend">
  <!-- Focusing an item on the hidden second line scrolls to it. -->
  <div class="shapes" onfocusout={(event) => (event.currentTarget.scrollTop = 0)}>
    {#if builtIn < lab.members.length}<span data-testid="real-etcd-legend">{t.real}</span>{/if}
    {#if screen.shows("legend-health")}
      <span class="health" data-testid="health-legend">
        <i class="good"></i>{t.serving}<i class="warn"></i>{t.impaired}<i class="bad"></i>{t.down}
      </span>
    {/if}
    {#if screen.shows("legend-leader")}
      <span><Term id="leader" label={t.leader} /></span>
    {/if}
    {#if lab.zones.length > 0 && screen.shows("zone-buttons")}
      <span>
        <Term id="zone" label={zonesText.legend} />
      </span>
    {/if}
    {#if lab.members.length > 1 && builtIn > 0}
      {#if screen.shows("election-timer")}
        <span><Term id="election-timeout" label={t.arc} /></span>
      {/if}
      {#if screen.shows("legend-messages")}
        <span><i class="filled"></i>{t.request}</span>
        <span><i></i>{t.reply}</span>
        <span><i class="filled beat"></i><Term id="heartbeat" label={t.beat} /></span>
      {/if}
    {/if}
  </div>
  <span aria-live="off">{undrawn > 0 && screen.shows("legend-messages") ? text.cluster.notDrawn(undrawn) : ""}</span>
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
  /* Items that do not fit wrap to a second line, which is hidden. */
  .shapes {
    display: flex;
    flex-wrap: wrap;
    gap: 0 var(--s4);
    height: 20px;
    overflow: hidden;
    margin-left: -2px;
    padding-left: 2px;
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
  .health i {
    width: 10px;
    height: 10px;
    border-width: 1px;
  }
  .health i:not(:first-child) {
    margin-left: var(--s1);
  }
  .good {
    background: var(--good-fill);
  }
  .warn {
    background: var(--warn-fill);
  }
  .bad {
    background: var(--bad-soft);
  }
  .filled {
    background: currentColor;
  }
  .beat {
    width: 5px;
    height: 5px;
  }
</style>
