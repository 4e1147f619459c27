<!-- The live picture of the control plane, with its Leases, its legend, its story, and the queue of step mode. -->
<script lang="ts">
  import { onDestroy, untrack } from "svelte";
  import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { stable } from "../../state/stable.svelte.ts";
  import Diagram from "./Diagram.svelte";
  import { displayedTime } from "./displayed-time.ts";
  import Elections from "./Elections.svelte";
  import { leastWidth } from "./layout.ts";
  import { isElection } from "./leases.ts";
  import PictureLegend from "./PictureLegend.svelte";
  import { StoryPlayer } from "./story-player.svelte.ts";
  import Story from "./Story.svelte";
  import { columnsOf } from "./topology.ts";
  import WatchQueue from "./WatchQueue.svelte";

  const app = useApp();
  const { lab, rewind, screen } = app;
  const storyPlayer = app.feature(StoryPlayer);

  /** The room in a window of 1280 by 800. With more room, everything grows. */
  const USUAL = { width: 904, height: 468 };
  const SIDE_WIDTH = 290;
  /** The picture shrinks this far to have the story and the queue beside it. */
  const SHRINK = 0.9;
  const PRESENTER_ZOOM = 0.75;

  let width = $state(USUAL.width);
  let height = $state(USUAL.height);
  let shown = $state.raw<TrafficMark | undefined>();
  const columns = $derived.by(stable(() => (lab.state === null ? [] : columnsOf(lab.state))));
  const now = $derived(displayedTime(app));
  const controlPlane = $derived(lab.state?.controlPlane);
  const hasPods = $derived(controlPlane?.stored !== undefined && lab.state?.lab.rehearsal !== true);
  const story = $derived(controlPlane?.story ?? null);
  const elections = $derived(controlPlane?.leases.filter(isElection) ?? []);
  const step = $derived(
    controlPlane?.step.stepping && screen.shows("watch-queue") && !storyPlayer.isInSidePane
      ? controlPlane.step
      : undefined,
  );
  const hasStory = $derived(hasPods && screen.shows("story") && !storyPlayer.isInSidePane);
  const hasSide = $derived(hasStory || step !== undefined);
  const needed = $derived(SHRINK * leastWidth(columns, hasPods) + SIDE_WIDTH);
  // Presenter mode enlarges the whole view, and can give some of that up to have the story beside the picture.
  const leastZoom = $derived(
    screen.presenting && hasSide && width >= PRESENTER_ZOOM * needed ? Math.min(1, width / needed) : 1,
  );
  const beside = $derived(leastZoom < 1 || width >= needed);
  const zoom = $derived(
    Math.max(leastZoom, Math.min(width / Math.max(USUAL.width, hasSide ? needed / SHRINK : 0), height / USUAL.height)),
  );
  const faults = $derived(lab.faults.map(({ id }) => id).join());
  let isOpen = false;

  $effect(() => {
    const current = story;
    // A story that is there when the view opens, or after a jump in a recording, is over.
    untrack(() =>
      storyPlayer.follow(current, isOpen && screen.shows("story") && (lab.past === null || rewind.playing)),
    );
    isOpen = true;
  });
  // The effect of a fault must not wait behind a story.
  $effect(() => {
    void faults;
    untrack(() => storyPlayer.finish());
  });
  onDestroy(() => storyPlayer.follow(null, false));
</script>

<div class="room" data-testid="control-plane" bind:clientWidth={width} bind:clientHeight={height}>
  <div class={["zoomed", { beside }]} style:zoom>
    <div class="picture">
      {#if lab.state !== null}
        <Diagram labState={lab.state} {columns} {now} {hasPods} onshown={(mark) => (shown = mark)} />
      {/if}
      <!-- A queue below the picture needs this room. -->
      {#if step === undefined || beside}
        {#if elections.length > 0 && screen.shows("leases")}<Elections leases={elections} {now} />{/if}
        <PictureLegend {shown} />
      {/if}
    </div>
    {#if beside && hasSide}
      <div class="side" style:width="{SIDE_WIDTH}px" style:--queue-width="70%">
        {#if step !== undefined}<WatchQueue {step} beside />{/if}
        {#if hasStory}<Story place="column" />{/if}
      </div>
    {:else if step !== undefined}
      <WatchQueue {step} beside={false} />
    {:else if hasStory && story !== null}
      <Story place="strip" />
    {/if}
  </div>
</div>

<style>
  .room {
    position: relative;
    flex: 1;
    min-height: 0;
  }
  .zoomed {
    position: absolute;
    inset: 0;
    display: flex;
    flex-direction: column;
  }
  .beside {
    flex-direction: row;
  }
  .side {
    display: flex;
    flex: none;
    flex-direction: column;
    border-top: 1px solid var(--line);
    border-left: 1px solid var(--line);
    background: var(--surface);
  }
  .side > :global(:only-child) {
    flex: 1 1 0;
  }
  .picture {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
</style>
