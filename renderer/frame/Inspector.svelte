<!-- The right side: what is selected, what happened, which faults are in force. -->
<script lang="ts">
  import { detailsPart } from "../later.ts";
  import Later from "../parts/Later.svelte";
  import Splitter from "../parts/Splitter.svelte";
  import { lab, preferences, screen } from "../state/app.ts";
  import { text } from "../text/index.ts";
  import { SIDE_MIN } from "./arrangement.ts";
  import FaultsInForce from "./FaultsInForce.svelte";
  import WhatHappened from "./WhatHappened.svelte";
  import WhyHint from "./WhyHint.svelte";

  interface Props {
    readonly stale: boolean;
    readonly size: number;
    readonly max: number;
    readonly edge: "start" | "end";
    /** only what is selected */
    readonly brief: boolean;
  }
  const { stale, size, max, edge, brief }: Props = $props();
  const selection = $derived(screen.selection);
  /** the view beside tells what happened already: here is room for why */
  const told = $derived(preferences.get("view") === "timeline");
  /** what needs the room more than what happened does */
  const tall = $derived(told || selection?.kind === "key" || selection?.kind === "difference");
  const member = $derived(selection?.kind === "member" ? lab.member(selection.host) : undefined);
</script>

<aside data-pane="details" aria-label={text.inspector.label} class:stale class:left={edge === "end"}>
  <Splitter
    label={text.side.resize}
    axis="x"
    value={size}
    min={SIDE_MIN}
    {max}
    {edge}
    onchange={(value) => preferences.set("sideWidth", value)}
  />
  {#if selection !== null && (selection.kind !== "member" || member !== undefined)}
    <div class="details scroll" class:tall={tall || brief} data-testid="details">
      <Later load={detailsPart} />
    </div>
  {:else if told && !brief}
    <WhyHint />
  {/if}
  {#if !tall && !brief}<WhatHappened />{/if}
  {#if !brief}<FaultsInForce />{/if}
</aside>

<style>
  aside {
    grid-area: side;
    position: relative;
    border-left: 1px solid var(--line);
    background: var(--surface);
    display: flex;
    flex-direction: column;
    min-height: 0;
    min-width: 0;
  }
  aside.left {
    border-left: 0;
    border-right: 1px solid var(--line);
  }
  .details {
    flex: 0 1 auto;
    max-height: 72%;
    border-bottom: 1px solid var(--line);
  }
  .details.tall {
    flex: 1 1 0;
    max-height: none;
  }
  .stale > :global(:not(.splitter)) {
    filter: grayscale(1) opacity(0.62);
  }
</style>
