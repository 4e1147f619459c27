<!-- The hosts with their programs, connections and traffic, as large as the room allows. -->
<script lang="ts">
  import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
  import type { LabState } from "../../../core/contract/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { stable } from "../../state/stable.svelte.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import { lanesHeight } from "../zones/frames.ts";
  import ZoneRegions from "../zones/ZoneRegions.svelte";
  import { layOut, nearestBox } from "./layout.ts";
  import Lines from "./Lines.svelte";
  import { before, podsOf } from "./pods.ts";
  import Pods from "./Pods.svelte";
  import ProgramBox from "./ProgramBox.svelte";
  import Stored from "./Stored.svelte";
  import { StoryPlayer } from "./story-player.svelte.ts";
  import StoryMarks from "./StoryMarks.svelte";
  import { type HostColumn, keyOf, linksOf, peerLinksOf } from "./topology.ts";
  import Traffic from "./Traffic.svelte";
  import VirtualIps from "./VirtualIps.svelte";

  interface Props {
    readonly labState: LabState;
    readonly columns: readonly HostColumn[];
    readonly now: number;
    readonly hasPods: boolean;
    readonly onshown: (mark: TrafficMark | undefined) => void;
  }
  const { labState, columns, now, hasPods, onshown }: Props = $props();
  const app = useApp();
  const { lab } = app;
  const storyPlayer = app.feature(StoryPlayer);
  /** Rounding must not bring up a scroll bar. */
  const SLACK = 2;

  let width = $state(0);
  let height = $state(0);
  let pointed = $state("");
  let focused = $state("");
  const below = $derived(lanesHeight(lab.zoneLatencies));
  const layout = $derived(layOut(columns, width - SLACK, height - SLACK, { below, hasPods }));
  const links = $derived.by(stable(() => linksOf(labState, lab.clusterStatus)));
  const peers = $derived.by(stable(() => peerLinksOf(labState)));
  const off = $derived(lab.faults.filter(({ kind }) => kind === "powered-off").map(({ host }) => host));
  const stored = $derived(labState.controlPlane?.stored ?? undefined);
  const running = $derived(labState.controlPlane?.running);
  const work = $derived(stored && before({ stored, running: running ?? [] }, storyPlayer.ahead));
  const pods = $derived(work === undefined ? [] : podsOf(work));
  const isStale = $derived(lab.clusterStatus?.running.length === 0);
  const tabStop = $derived(layout.boxes.has(focused) ? focused : [...layout.boxes.keys()][0]);

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const from = layout.boxes.get(focused);
    if (from === undefined || !event.key.startsWith("Arrow")) return;
    event.preventDefault();
    const to = nearestBox(layout, from, event.key) ?? from;
    event.currentTarget.querySelector<HTMLElement>(`[data-testid="component-${keyOf(to.endpoint)}"]`)?.focus();
  }
</script>

<div class="room" bind:clientWidth={width} bind:clientHeight={height}>
  <div class="scroll">
    {#if width > 0}
      <div class="diagram" style:zoom={layout.scale} style:width="{layout.width}px" style:height="{layout.height}px">
        {#if layout.zones.length > 0}<ZoneRegions frames={layout.zones} latencies={lab.zoneLatencies} />{/if}
        <Lines {layout} {links} {peers} {pointed} {off} />
        <Traffic {layout} {onshown} />
        <StoryMarks {layout} />
        <!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
        <ul aria-label={t.programs} {onkeydown}>
          {#each layout.boxes as [key, box] (key)}
            <ProgramBox
              {box}
              {labState}
              {links}
              {now}
              {peers}
              isTabStop={key === tabStop}
              onpoint={(isPointed) => (pointed = isPointed ? key : "")}
              onfocus={() => (focused = key)}
            />
          {/each}
        </ul>
        <VirtualIps {layout} {labState} />
        {#if work !== undefined && layout.tray !== undefined && layout.stored !== undefined}
          <Pods {layout} tray={layout.tray} nodes={work.stored.nodes} {pods} {isStale} {off} />
          <Stored
            area={layout.stored}
            stored={work.stored}
            {pods}
            {isStale}
            isFrozen={lab.clusterStatus?.leader === null}
          />
        {/if}
      </div>
    {/if}
  </div>
</div>

<style>
  .room {
    position: relative;
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
  .scroll {
    position: absolute;
    inset: 0;
  }
  .diagram {
    position: relative;
    overflow: hidden;
  }
</style>
