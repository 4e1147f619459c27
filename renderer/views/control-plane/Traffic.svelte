<!-- The traffic on the picture's lines that is not a step of the story, and a list of the latest ones for screen readers. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { stable } from "../../state/stable.svelte.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import { displayedTime } from "./displayed-time.ts";
  import type { Layout } from "./layout.ts";
  import { middleOf, routeOf } from "./routes.ts";
  import { StoryPlayer } from "./story-player.svelte.ts";
  import { linkKey } from "./topology.ts";
  import { TrafficAnimations } from "./traffic-animations.ts";
  import { isNotable } from "./traffic-queue.ts";

  interface Props {
    readonly layout: Layout;
    /** Called with the mark whose turn it is, and without a mark after the last turn. */
    readonly onshown: (mark: TrafficMark | undefined) => void;
  }
  const { layout, onshown }: Props = $props();
  const app = useApp();
  const { lab, preferences } = app;
  const storyPlayer = app.feature(StoryPlayer);
  const LISTED_MAX = 10;

  let marks = $state<HTMLElement>();
  let trails = $state<SVGElement>();
  let animations: TrafficAnimations | undefined;
  let latest = $state.raw<readonly TrafficMark[]>([]);
  /** The heartbeats of the last second, and those since then. By their first connection. */
  let beats = $state.raw<ReadonlyMap<string, TrafficMark>>(new Map());
  let coming = new Map<string, TrafficMark>();
  const isPast = $derived(lab.past !== null);
  const situation = $derived.by(
    stable(() => [
      lab.state?.faults.map(({ id }) => id),
      lab.state?.members.map(({ process }) => process),
      lab.state?.services.map(({ active }) => active),
    ]),
  );
  const second = $derived(Math.floor(displayedTime(app) / 1000));

  $effect(() => {
    // Marks of the present must not move in the past, nor the reverse.
    void isPast;
    const current = new TrafficAnimations(marks!, trails!, {
      layout: () => layout,
      still: () => preferences.still,
      onshown,
      isBusy: () => storyPlayer.current !== undefined,
    });
    animations = current;
    const unsubscribe = lab.on("traffic", (change) => {
      // The story has a client's failure, and keeps it.
      const isTold = ({ path, outcome }: TrafficMark): boolean =>
        storyPlayer.story !== null && path[0]?.name === "client" && outcome !== "done";
      current.add(change.marks.filter((mark) => !isTold(mark)));
      const requests = change.marks.filter((mark) => isNotable(mark) && mark.kind === "request");
      if (requests.length > 0) latest = [...latest, ...requests].slice(-LISTED_MAX);
      for (const mark of change.marks) {
        const [from, to] = mark.path;
        // A standby only reads the Lease, and stays idle.
        const isRenewal = mark.resource === "leases" && mark.verb !== "get";
        const isShown = mark.heartbeat && mark.kind === "request" && isRenewal && mark.outcome === "done";
        if (isShown && from !== undefined && to !== undefined) coming.set(linkKey(from, to), mark);
      }
    });
    return () => {
      unsubscribe();
      current.stop();
      coming.clear();
      latest = [];
      onshown(undefined);
    };
  });

  // Delayed marks would show requests from a program that has already stopped.
  $effect(() => {
    void situation;
    untrack(() => animations?.skip());
  });

  $effect(() => {
    void layout;
    animations?.erase();
  });

  // Heartbeats do not move, and appear when the countdowns change. An idle lab then needs no repaint for them.
  $effect(() => {
    void second;
    if (coming.size > 0 || untrack(() => beats.size) > 0) [beats, coming] = [coming, new Map()];
  });
</script>

<svg width={layout.width} height={layout.height} aria-hidden="true">
  <g class="trails" bind:this={trails}></g>
  {#each beats as [key, { path }] (key)}
    {const route = $derived(routeOf(layout, path[0]!, path[1]!))}
    {#if route !== undefined}<circle class="beat" cx={middleOf(route).x} cy={middleOf(route).y} r="2.5" />{/if}
  {/each}
</svg>
<div class="marks" aria-hidden="true" data-testid="traffic" bind:this={marks}></div>
{#if latest.length > 0}
  <ol class="unseen" aria-label={t.latest} data-testid="latest-traffic">
    {#each latest as mark, at (at)}<li>{t.markInFull(mark)}</li>{/each}
  </ol>
{/if}

<style>
  svg,
  .marks {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  .marks {
    z-index: 2;
    overflow: hidden;
  }
  .beat {
    fill: var(--ink-3);
  }
  .marks :global(.request),
  .trails :global(.request) {
    --color: var(--accent);
  }
  .marks :global(.event),
  .trails :global(.event) {
    --color: var(--watch-event);
  }
  .trails :global(path) {
    fill: none;
    stroke: var(--color);
    stroke-width: 1.75;
  }
  .marks :global(.mark) {
    position: absolute;
    left: -6px;
    top: -6px;
    width: 12px;
    height: 12px;
    will-change: transform;
  }
  .marks :global(i) {
    position: absolute;
    inset: 0;
    border-radius: 50%;
    background: var(--color);
    box-shadow: 0 0 0 1.5px var(--surface);
  }
  .marks :global(.event i) {
    inset: 1px;
    border: 2px solid var(--color);
    border-radius: 1px;
    background: var(--surface);
    rotate: 45deg;
  }
  .marks :global(.minor) {
    opacity: 0.6;
  }
  .marks :global(.minor i) {
    scale: 0.6;
  }
  .marks :global(.mark:is(.refused, .failed)) {
    --color: var(--bad);
  }
</style>
