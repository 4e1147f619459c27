<!--
  The current step of the story on the picture's lines: the watch event that woke the actor, its numbered request, and the
  write's way to a majority of etcd. A request that waits or has failed stays where it ended.
-->
<script lang="ts">
  import { untrack } from "svelte";
  import type { Endpoint } from "../../../core/contract/control-plane/endpoint.ts";
  import type { StoryStep } from "../../../core/contract/control-plane/workloads.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import type { Point } from "../cluster/geometry.ts";
  import type { Layout } from "./layout.ts";
  import { middleOf, pathOf, peerRouteOf, routeOf } from "./routes.ts";
  import { ARRIVAL, StoryPlayer } from "./story-player.svelte.ts";

  const { layout }: { layout: Layout } = $props();
  const app = useApp();
  const { preferences } = app;
  const player = app.feature(StoryPlayer);
  /** The share of a step's time in which its watch event travels. */
  const EVENT = 0.25;

  const steps = $derived(player.story?.steps ?? []);
  const unfinished = $derived(steps.findLastIndex(({ outcome }) => outcome !== "done"));
  const index = $derived(player.current ?? unfinished);
  const step = $derived(steps[index]);
  const hops = $derived(hopsOf(step?.path ?? []));
  const isWoken = $derived(player.current !== undefined && step?.path[0]?.name !== "client" && step?.action !== "lose");
  /** From the member that got the request to the leader, and from the leader to each other member that has the write. */
  const copies = $derived.by(() => {
    const [last, { leader = "", copies: hosts = [] } = {}] = [step?.path.at(-1), step?.replication];
    if (last?.name !== "etcd") return [];
    return hosts.flatMap((host) => {
      const onward = peerRouteOf(layout, leader, host);
      return onward === undefined ? [] : [host === last.host ? [...onward.toReversed(), ...onward] : onward];
    });
  });
  /** On the last line, where it covers no box. A request that has not succeeded stands at the door. */
  const resting = $derived.by(() => {
    const last = hops.at(-1);
    if (last === undefined) return undefined;
    return step?.outcome === "done" ? middleOf(last) : { x: last.at(-1)!.x, y: last.at(-1)!.y - 9 };
  });

  function hopsOf(path: readonly Endpoint[]): Point[][] {
    return path
      .slice(1)
      .map((to, n) => routeOf(layout, path[n]!, to))
      .filter((hop) => hop !== undefined);
  }

  const at = ({ x, y }: Point): string => `translate(${x.toFixed(1)}px, ${y.toFixed(1)}px)`;

  /** Moves a mark during a part of the step. It is invisible before that, and while it passes through a box. */
  const travel =
    (route: () => readonly (readonly Point[])[], from: number, to: number) =>
    (element: HTMLElement): (() => void) | undefined =>
      untrack(() => {
        const frames = route().flatMap((hop) =>
          hop.map((point, n) => ({ transform: at(point), opacity: n === 0 || n === hop.length - 1 ? 0 : 1 })),
        );
        if (preferences.still || player.current === undefined || frames.length === 0) return undefined;
        const { stepMs } = player;
        const animation = element.animate(frames, {
          delay: from * stepMs,
          duration: (to - from) * stepMs,
          fill: "backwards",
        });
        return () => animation.cancel();
      });

  const toneOf = ({ outcome }: StoryStep): string => (outcome === "done" ? "" : outcome === "waiting" ? "warn" : "bad");
</script>

{#if step !== undefined && resting !== undefined}
  <!-- A red line that stayed would look like a cut connection. -->
  {#if player.current !== undefined || step.outcome === "waiting"}
    <svg width={layout.width} height={layout.height} aria-hidden="true" class={toneOf(step)} data-testid="story-route">
      <path d={[...hops, ...copies].map(pathOf).join("")} />
    </svg>
  {/if}
  {#key player.starts}
    <div class="marks" aria-hidden="true">
      {#if isWoken}<i class="event" {@attach travel(() => hopsOf(step.path.toReversed()), 0, EVENT)}></i>{/if}
      <span
        class={[
          "number",
          toneOf(step),
          { moving: player.current !== undefined && !player.isPaused && !preferences.still && step.outcome === "done" },
        ]}
        data-testid="story-mark"
        data-outcome={step.outcome}
        style:transform={at(resting)}
        {@attach travel(() => hops, isWoken ? EVENT : 0, ARRIVAL)}
      >
        {index + 1}
      </span>
      {#each copies as route, n (n)}<i class="copy" {@attach travel(() => [route], ARRIVAL, 1)}></i>{/each}
    </div>
  {/key}
{/if}

<style>
  svg,
  .marks {
    position: absolute;
    inset: 0;
    pointer-events: none;
  }
  path {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2.25;
  }
  svg.warn path {
    stroke: var(--warn);
  }
  svg.bad path {
    stroke: var(--bad);
  }
  .marks {
    z-index: 2;
    overflow: hidden;
  }
  .marks > * {
    position: absolute;
    left: -5px;
    top: -5px;
    width: 10px;
    height: 10px;
  }
  i,
  .moving {
    opacity: 0;
  }
  .number {
    left: -8px;
    top: -8px;
    width: 16px;
    height: 16px;
    border-radius: 50%;
    font: 600 10px / 16px var(--sans);
    text-align: center;
    color: var(--accent-ink);
    background: var(--accent-fill);
    box-shadow: 0 0 0 1.5px var(--surface);
  }
  .number.warn {
    color: var(--surface);
    background: var(--warn);
  }
  .number.bad {
    color: var(--surface);
    background: var(--bad);
  }
  .event::after {
    content: "";
    position: absolute;
    inset: 0;
    border: 2px solid var(--watch-event);
    background: var(--surface);
    rotate: 45deg;
  }
  .copy {
    border-radius: 50%;
    background: var(--accent);
  }
</style>
