<!-- The side pane with the selection, the recent events and the active faults. -->
<script lang="ts">
  import { detailsPart, storyPart } from "../lazy.ts";
  import Boundary from "../parts/Boundary.svelte";
  import Lazy from "../parts/Lazy.svelte";
  import Splitter from "../parts/Splitter.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { drillFrameText } from "../text/drill-frame.ts";
  import { text } from "../text/index.ts";
  import { SIDE_MIN } from "./arrangement.ts";
  import ActiveFaults from "./ActiveFaults.svelte";
  import RecentEvents from "./RecentEvents.svelte";
  import CauseHint from "./CauseHint.svelte";

  interface Props {
    readonly stale: boolean;
    readonly size: number;
    readonly max: number;
    readonly edge: "start" | "end";
    /** Show only the selection. */
    readonly selectionOnly: boolean;
  }
  const { stale, size, max, edge, selectionOnly }: Props = $props();
  const { lab, preferences, screen } = useApp();
  const selection = $derived(screen.selection);
  /** The timeline already lists the events, so the inspector explains their causes instead. */
  const besideTimeline = $derived(preferences.get("view") === "timeline");
  /** The selection needs the space of the recent events. */
  const tall = $derived(besideTimeline || selection?.kind === "key" || selection?.kind === "difference");
  const concealed = $derived(lab.state?.lab.concealed === true);
  const hasStory = $derived(
    preferences.get("view") === "cluster" &&
      screen.overviewTab === "control-plane" &&
      lab.state?.controlPlane?.stored !== undefined &&
      screen.shows("story") &&
      !selectionOnly,
  );
  /** The queue of step mode needs the space of the recent events. */
  const hasQueue = $derived(hasStory && lab.state?.controlPlane?.step.stepping === true && screen.shows("watch-queue"));
  const member = $derived(selection?.kind === "member" ? lab.member(selection.host) : undefined);
</script>

<aside data-pane="details" aria-label={text.inspector.label} class={{ stale, left: edge === "end" }}>
  <Splitter
    label={text.side.resize}
    axis="x"
    value={size}
    min={SIDE_MIN}
    {max}
    {edge}
    onchange={(value) => preferences.set("sideWidth", value)}
  />
  {#if hasStory}
    <Boundary><Lazy load={storyPart} /></Boundary>
  {/if}
  {#if selection !== null && (selection.kind !== "member" || member !== undefined)}
    <div class={["details scroll", { tall: tall || selectionOnly }]} data-testid="details">
      <Boundary subject={selection}><Lazy load={detailsPart} /></Boundary>
    </div>
  {:else if besideTimeline && !selectionOnly}
    <CauseHint />
  {/if}
  {#if !tall && !hasQueue && !selectionOnly && screen.shows("events")}
    <Boundary><RecentEvents /></Boundary>
  {/if}
  <!-- While a drill hides its faults, the list has only the learner's own. -->
  {#if !selectionOnly && screen.shows("faults") && (!concealed || lab.faults.length > 0)}
    <Boundary>
      <ActiveFaults />
    </Boundary>
  {/if}
  {#if !selectionOnly && concealed}
    <p class="concealed muted small" data-testid="faults-hidden">
      {drillFrameText.concealed}
    </p>
  {/if}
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
  .concealed {
    padding: var(--s3) var(--s4);
    border-top: 1px solid var(--line);
  }
  .stale > :global(:not(.splitter)) {
    filter: grayscale(1) opacity(0.62);
  }
</style>
