<!-- A timeline event with its causes and effects. -->
<script lang="ts">
  import type { TimelineEvent } from "../../core/contract/timeline/state.ts";
  import { untrack } from "svelte";
  import { causesOf, effectsOf } from "../../core/contract/timeline/causes.ts";
  import { clockMs, milliseconds } from "../derive/format.ts";
  import TermChip from "../parts/TermChip.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import PanelHead from "./PanelHead.svelte";

  const { event }: { event: TimelineEvent } = $props();
  const { lab, screen } = useApp();
  /** Further effects appear only in the timeline. */
  const EFFECTS_SHOWN = 12;
  // Members change constantly, but their names and IDs rarely do, so recompute only when the timeline changes.
  const timeline = $derived(lab.state?.timeline ?? []);
  const history = $derived({ timeline, members: untrack(() => lab.members) });
  const causes = $derived(causesOf(history, event));
  const effects = $derived(effectsOf(history, event).slice(0, EFFECTS_SHOWN));

  function gap(ms: number): string {
    return `${ms < 0 ? "−" : "+"}${milliseconds(Math.abs(ms))}`;
  }
</script>

<PanelHead title={text.timeline.event} onclose={() => (screen.selection = null)}>
  <span class="muted">{text.timeline.kindNames[event.kind]}</span>
  {#if event.term > 0}<TermChip term={event.term} defined />{/if}
</PanelHead>
<p class={event.tone}>{lab.named(event.text)}</p>
<dl class="kv">
  <dt>{text.log.at}</dt>
  <dd class="mono">{clockMs(event.at)}</dd>
  <dt>{text.cluster.host}</dt>
  <dd>
    {#if event.host === ""}
      {text.timeline.lab}
    {:else}
      <button class="btn quiet" onclick={() => (screen.selection = { kind: "member", host: event.host })}>
        {event.host}
      </button>
    {/if}
  </dd>
</dl>

{#if causes.length > 0}
  <h3>{text.timeline.because}</h3>
  <ol data-testid="event-cause">
    {#each causes as cause (cause.id)}{@render line(cause)}{/each}
  </ol>
{/if}
{#if effects.length > 0}
  <h3>{text.timeline.caused}</h3>
  <ol data-testid="event-effects">
    {#each effects as effect (effect.id)}{@render line(effect)}{/each}
  </ol>
{/if}

{#snippet line(one: TimelineEvent)}
  <li>
    <button onclick={() => (screen.selection = { kind: "event", event: one })}>
      <span class="mono faint when">{gap(one.at - event.at)}</span>
      <b>{one.host === "" ? text.timeline.lab : one.host}</b>
      <span class={one.tone === "plain" ? "muted" : one.tone}>{lab.named(one.text)}</span>
    </button>
  </li>
{/snippet}

<style>
  h3 {
    padding: var(--s2) var(--s4) var(--s1);
  }
  ol {
    list-style: none;
    margin: 0;
    padding: 0 0 var(--s2);
  }
  li button {
    display: grid;
    grid-template-columns: 62px 28px 1fr;
    gap: 0 var(--s1);
    width: 100%;
    padding: 5px 12px 5px 14px;
    font-size: 12px;
    line-height: 16px;
    text-align: left;
  }
  li button:hover {
    background: var(--hover);
  }
  .when {
    font-size: 11px;
  }
  p {
    padding: 0 var(--s4) var(--s2);
    overflow-wrap: anywhere;
  }
  .kv {
    padding-bottom: var(--s3);
  }
  .btn {
    padding: 0 6px;
    margin-left: -6px;
    height: 20px;
    vertical-align: top;
    color: var(--accent);
  }
</style>
