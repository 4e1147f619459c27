<!-- The hosts, the etcd cluster and the connections. An arrow points from the program that opened a connection. -->
<script lang="ts">
  import { pictureText as t } from "../../text/control-plane.ts";
  import { Layer, type Layout } from "./layout.ts";
  import { middleOf, pathOf, routeOf } from "./routes.ts";
  import { keyOf, type Link, linkKey } from "./topology.ts";

  interface Props {
    readonly layout: Layout;
    readonly links: readonly Link[];
    /** The key of the box whose lines stand out. */
    readonly pointed: string;
    /** All members belong to the same etcd cluster. */
    readonly oneCluster: boolean;
  }
  const { layout, links, pointed, oneCluster }: Props = $props();
  const members = $derived([...layout.boxes.values()].filter(({ layer }) => layer === Layer.etcd));
  /** The gap between two members that the cluster's label needs. */
  const LABEL_WIDTH = 90;
</script>

<svg width={layout.width} height={layout.height} aria-hidden="true">
  {#each layout.hosts as { host, x, y, width, height } (host)}
    <rect class="host" {x} y={y + 0.5} {width} {height} rx="10" />
    <text class="name" x={x + 9} y={y + 17}>{host}</text>
  {/each}
  {#if oneCluster && members.length > 1}
    {@const { x, y, width, height } = members[0]!}
    {@const gap = members[1]!.x - x - width}
    <rect class="cluster" x={x + width / 2} y={y + height / 2 - 11} width={members.at(-1)!.x - x} height="22" />
    {#if gap >= LABEL_WIDTH}
      <text class="caption" x={x + width + gap / 2} y={y + height / 2 + 4}>{t.etcdCluster}</text>
    {/if}
  {/if}
  {#each links as { from, to, kind } (linkKey(from, to))}
    {@const route = routeOf(layout, from, to)}
    {#if route !== undefined}
      {@const end = route.at(-1)!}
      {@const middle = middleOf(route)}
      <g
        class="line {kind}"
        class:pointed={pointed === keyOf(from) || pointed === keyOf(to)}
        data-link={linkKey(from, to)}
      >
        <path class="course" d={pathOf(route)} />
        {#if kind === "open"}<path d="M{end.x - 3} {end.y - 5.5}l3 4.5l3 -4.5" />{/if}
        {#if kind === "cut"}<path class="cross" d="M{middle.x - 5} {middle.y - 5}l10 10m0 -10l-10 10" />{/if}
      </g>
    {/if}
  {/each}
</svg>

<style>
  svg {
    position: absolute;
    inset: 0;
  }
  .host {
    fill: var(--surface);
    stroke: var(--line);
  }
  .name {
    font: 600 var(--t-small) var(--sans);
    fill: var(--ink-2);
  }
  .cluster {
    fill: var(--hover);
  }
  .caption {
    font: var(--t-micro) var(--sans);
    fill: var(--ink-2);
    text-anchor: middle;
  }
  .line {
    fill: none;
    stroke: color-mix(in srgb, var(--line-strong), var(--ink-3) 40%);
    stroke-width: 1.1;
    stroke-linejoin: round;
  }
  .line.pointed {
    stroke: var(--ink);
    stroke-width: 1.6;
  }
  .line.cut {
    stroke: var(--bad);
  }
  .cut .course,
  .embedded .course {
    stroke-dasharray: 2 3;
  }
  .cross {
    stroke-width: 2;
  }
</style>
