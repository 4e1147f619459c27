<!-- The hosts, the links between etcd's members, and the connections. An arrow points from the program that opened a connection. -->
<script lang="ts">
  import type { Point } from "../cluster/geometry.ts";
  import { pictureText as t } from "../../text/control-plane.ts";
  import type { Layout } from "./layout.ts";
  import { middleOf, pathOf, peerRouteOf, routeOf } from "./routes.ts";
  import { keyOf, type Link, linkKey, type PeerLink } from "./topology.ts";

  interface Props {
    readonly layout: Layout;
    readonly links: readonly Link[];
    /** The key of the box whose lines stand out. */
    readonly pointed: string;
    readonly peers: readonly PeerLink[];
    /** the hosts that are powered off */
    readonly off: readonly string[];
  }
  const { layout, links, pointed, peers, off }: Props = $props();
  /** The points of a cut link that are left out on each side of its cross. */
  const GAP = 1;

  /** The point of a link that has the cross. On an arc, it is near the member that has lost more links, and below no other member. */
  function crossOf(route: readonly Point[], hosts: readonly [string, string]): number {
    const middle = (route.length - 1) / 2;
    const [first, second] = hosts.map(
      (host) => peers.filter((peer) => peer.kind === "cut" && peer.hosts.includes(host)).length,
    );
    return route[middle]!.y === route[0]!.y ? middle : middle + (first! > second! ? -5 : 5);
  }
</script>

<svg width={layout.width} height={layout.height} aria-hidden="true">
  {#each layout.hosts as { host, x, y, width, height } (host)}
    <rect class={["host", { off: off.includes(host) }]} {x} y={y + 0.5} {width} {height} rx="10" />
    <text class="name" x={x + 9} y={y + 16}>
      {host}{#if off.includes(host)}<tspan dx="4">{t.off}</tspan>{/if}
    </text>
  {/each}
  {#each peers as { hosts, kind } (hosts.join())}
    {const route = $derived(peerRouteOf(layout, ...hosts))}
    {#if route !== undefined}
      {const half = $derived(crossOf(route, hosts))}
      {const { x, y } = $derived(route[half]!)}
      <g class="peer {kind}" data-peers={hosts.join(" ")} data-kind={kind}>
        {#if kind === "cut"}
          <path class="course" d={pathOf(route.slice(0, half - GAP + 1)) + pathOf(route.slice(half + GAP))} />
          <circle cx={x} cy={y} r="7" />
          <path class="cross" d="M{x - 5} {y - 5}l10 10m0 -10l-10 10" />
        {:else}
          <path class="course" d={pathOf(route)} />
        {/if}
      </g>
    {/if}
  {/each}
  {#each links as { from, to, kind } (linkKey(from, to))}
    {const route = $derived(routeOf(layout, from, to))}
    {#if route !== undefined}
      {const end = $derived(route.at(-1)!)}
      <!-- Above etcd, the middle has the API server's note. -->
      {const middle = $derived(to.name === "etcd" ? { x: end.x, y: end.y - 8 } : middleOf(route))}
      <g
        class={["line", kind, { pointed: pointed === keyOf(from) || pointed === keyOf(to) }]}
        data-link={linkKey(from, to)}
        data-kind={kind}
      >
        <path class="course" d={pathOf(route)} />
        {#if kind === "open" || kind === "failing"}<path d="M{end.x - 3} {end.y - 5.5}l3 4.5l3 -4.5" />{/if}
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
    stroke: var(--line-strong);
  }
  .host.off {
    fill: var(--hover);
    stroke: var(--bad);
  }
  tspan {
    fill: var(--bad);
  }
  .name {
    font: 600 var(--t-small) var(--sans);
    fill: var(--ink-2);
  }
  .peer {
    fill: none;
    stroke: var(--ink-3);
    stroke-width: 3;
    stroke-linecap: round;
  }
  .peer.down {
    stroke: var(--line-strong);
    stroke-width: 1.5;
  }
  .peer.cut {
    stroke: var(--bad);
    stroke-width: 2;
  }
  .peer circle {
    fill: var(--surface);
    stroke: none;
  }
  .peer:is(.down, .cut) .course {
    stroke-dasharray: 2 5;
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
  .line.failing {
    stroke: color-mix(in srgb, var(--warn) 60%, var(--warn-fill));
    stroke-width: 1.6;
  }
  .line.cut {
    stroke: var(--bad);
  }
  .line.cut .course,
  .embedded .course {
    stroke-dasharray: 2 3;
  }
  .cross {
    stroke-width: 2;
  }
</style>
