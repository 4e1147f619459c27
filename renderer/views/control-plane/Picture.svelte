<!-- The live picture of the control plane, with its Leases, its legend, and the queue of step mode. -->
<script lang="ts">
  import { shows } from "../../parts/visible.svelte.ts";
  import { lab } from "../../state/app.ts";
  import Diagram from "./Diagram.svelte";
  import { displayedTime } from "./displayed-time.ts";
  import Elections from "./Elections.svelte";
  import { leastWidth } from "./layout.ts";
  import { isElection } from "./leases.ts";
  import PictureLegend from "./PictureLegend.svelte";
  import { columnsOf, type HostColumn } from "./topology.ts";
  import WatchQueue from "./WatchQueue.svelte";

  /** The room in a window of 1280 by 800. With more room, everything grows. */
  const USUAL = { width: 904, height: 468 };
  const QUEUE_WIDTH = 360;
  const UNDRAWN_MS = 4000;

  let width = $state(USUAL.width);
  let height = $state(USUAL.height);
  let undrawn = $state(0);
  let lagMs = $state(0);
  let undrawnTimer: ReturnType<typeof setTimeout> | undefined;
  const zoom = $derived(Math.max(1, Math.min(width / USUAL.width, height / USUAL.height)));
  // The state changes several times a second, and the columns rarely do.
  const columnsText = $derived(JSON.stringify(lab.state === null ? [] : columnsOf(lab.state)));
  const columns = $derived(JSON.parse(columnsText) as HostColumn[]);
  const now = $derived(displayedTime());
  const controlPlane = $derived(lab.state?.controlPlane);
  const elections = $derived(controlPlane?.leases.filter(isElection) ?? []);
  const step = $derived(controlPlane?.step.stepping && shows("watch-queue") ? controlPlane.step : undefined);
  const beside = $derived(width / zoom - QUEUE_WIDTH >= leastWidth(columns));

  function noteUndrawn(count: number): void {
    undrawn += count;
    clearTimeout(undrawnTimer);
    undrawnTimer = setTimeout(() => (undrawn = 0), UNDRAWN_MS);
  }
</script>

<div class="room" data-testid="control-plane" bind:clientWidth={width} bind:clientHeight={height}>
  <div class="zoomed" class:beside style:zoom style:--queue-width="{QUEUE_WIDTH}px">
    <div class="picture">
      {#if lab.state !== null}<Diagram
          labState={lab.state}
          {columns}
          {now}
          onundrawn={noteUndrawn}
          onlag={(ms) => (lagMs = ms)}
        />{/if}
      <!-- A queue below the picture needs this room. -->
      {#if step === undefined || beside}
        {#if elections.length > 0 && shows("leases")}<Elections leases={elections} {now} />{/if}
        <PictureLegend {undrawn} {lagMs} />
      {/if}
    </div>
    {#if step !== undefined}<WatchQueue {step} {beside} />{/if}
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
  .picture {
    display: flex;
    flex: 1;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    overflow: hidden;
  }
</style>
