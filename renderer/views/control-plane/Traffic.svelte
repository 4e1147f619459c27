<!-- The requests, watch events and heartbeats on the picture's lines, and a list of the latest ones for screen readers. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { TrafficMark } from "../../../core/contract/control-plane.ts";
  import { lab, preferences } from "../../state/app.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import { displayedTime } from "./displayed-time.ts";
  import type { Layout } from "./layout.ts";
  import { middleOf, pathOf, routeOf } from "./routes.ts";
  import { linkKey } from "./topology.ts";
  import { TrafficAnimations } from "./traffic-animations.ts";

  interface Props {
    readonly layout: Layout;
    readonly onundrawn: (count: number) => void;
    /** Called with the age of the mark that is shown, in ms; with 0 when none is. */
    readonly onlag: (ms: number) => void;
  }
  const { layout, onundrawn, onlag }: Props = $props();
  const LISTED_MAX = 10;

  let marks = $state<HTMLElement>();
  let trails = $state<SVGElement>();
  let animations: TrafficAnimations | undefined;
  let latest = $state.raw<readonly TrafficMark[]>([]);
  /** The heartbeats of the last second, and those since then. By their first connection. */
  let beats = $state.raw<ReadonlyMap<string, TrafficMark>>(new Map());
  let coming = new Map<string, TrafficMark>();
  const isPast = $derived(lab.past !== null);
  const situation = $derived(
    JSON.stringify([
      lab.state?.faults.map(({ id }) => id),
      lab.state?.members.map(({ process }) => process),
      lab.state?.services.map(({ active }) => active),
    ]),
  );
  const second = $derived(Math.floor(displayedTime() / 1000));

  $effect(() => {
    // Marks of the present must not move in the past, nor the reverse.
    void isPast;
    const current = new TrafficAnimations(marks!, trails!, {
      layout: () => layout,
      still: () => preferences.still,
      onshown: (mark) => {
        if (mark !== undefined) latest = [...latest, mark].slice(-LISTED_MAX);
        onlag(mark === undefined ? 0 : displayedTime() - mark.at);
      },
      onundrawn,
    });
    animations = current;
    const unsubscribe = lab.on("traffic", (change) => {
      current.add(change.marks);
      for (const mark of change.marks) {
        const [from, to] = mark.path;
        // A standby only reads the Lease, and stays idle.
        const isRenewal = mark.resource === "leases" && mark.verb !== "get";
        const isShown = mark.heartbeat && mark.kind === "request" && (isRenewal || mark.outcome === "failed");
        if (isShown && from !== undefined && to !== undefined) coming.set(linkKey(from, to), mark);
      }
    });
    return () => {
      unsubscribe();
      current.stop();
      coming.clear();
      latest = [];
      onlag(0);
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
  {#each beats as [key, { path, outcome }] (key)}
    {@const route = routeOf(layout, path[0]!, path[1]!)}
    {#if route !== undefined}
      {@const { x, y } = middleOf(route)}
      {#if outcome === "done"}<circle class="beat" cx={x} cy={y} r="2.5" />
      {:else}<path class="attempt" d={pathOf(route)} /><path
          class="missed"
          d="M{x - 3.5} {y - 3.5}l7 7m0 -7l-7 7"
        />{/if}
    {/if}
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
  .attempt {
    fill: none;
    stroke: var(--bad);
    stroke-dasharray: 2 3;
  }
  .missed {
    stroke: var(--bad);
    stroke-width: 2;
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
  .marks :global(.mark:has(span)) {
    z-index: 1;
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
  .marks :global(:is(.refused, .failed) i) {
    inset: -1px;
    border: 0;
    border-radius: 0;
    background: var(--color);
    rotate: 0deg;
    clip-path: polygon(
      15% 0,
      50% 35%,
      85% 0,
      100% 15%,
      65% 50%,
      100% 85%,
      85% 100%,
      50% 65%,
      15% 100%,
      0 85%,
      35% 50%,
      0 15%
    );
  }
  .marks :global(span) {
    position: absolute;
    left: 6px;
    top: -22px;
    padding: 0 6px;
    border: 1px solid var(--color);
    border-radius: 9px;
    font: 500 var(--t-micro) / 16px var(--sans);
    white-space: nowrap;
    color: var(--color);
    background: var(--raised);
  }
</style>
