<!--
  The links between members: darker from the leader, dotted if an end is down, and labeled with each direction's faults.
  A click opens the link's menu. The inspector has the same actions for keyboard users.
-->
<script lang="ts">
  import type { ActiveFault } from "../../../core/contract/faults/state.ts";
  import { pairMenu } from "../../actions/index.ts";
  import { shapeOf } from "../../derive/member-display.ts";
  import { marksOf } from "../../derive/fault-marks.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { along, rims } from "./geometry.ts";
  import type { Place, Point } from "./geometry.ts";

  const { places }: { places: ReadonlyMap<string, Place> } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const t = text.cluster;
  const RIM = 38;
  /** The position of a label along its link. In a ring of five, other links cross at 0.38 and 0.62. */
  const NEAR_SENDER = 0.24;

  interface Mark {
    readonly key: string;
    readonly at: Point;
    readonly label: string;
    readonly cut: boolean;
  }

  const pairs = $derived(
    lab.members.flatMap((a, at) =>
      lab.members.slice(at + 1).flatMap((b) => {
        const from = places.get(a.host);
        const to = places.get(b.host);
        if (from === undefined || to === undefined) return [];
        const down = [a, b].some((member) => ["down", "starting", "bare"].includes(shapeOf(member)));
        const leader = lab.clusterStatus?.leader?.host;
        const cut = lab.faults.some(
          (fault) =>
            fault.kind === "cut" &&
            ((fault.host === a.host && fault.to === b.host) || (fault.host === b.host && fault.to === a.host)),
        );
        return [
          {
            a: a.host,
            b: b.host,
            ends: rims(from, to, RIM),
            look: cut ? "cut" : down ? "down" : a.host === leader || b.host === leader ? "led" : "plain",
          },
        ];
      }),
    ),
  );

  /**
   * A cut in both directions gets one mark in the middle. Other faults are marked on their direction, near the sender.
   * A zone's fault is marked once, on the zone.
   */
  const marks = $derived.by(() => {
    const found: Mark[] = [];
    for (const { a, b, ends } of pairs) {
      const of = (from: string, to: string): ActiveFault[] =>
        lab.directFaults.filter((fault) => fault.host === from && fault.to === to);
      const there = of(a, b);
      const back = of(b, a);
      const cutThere = there.some((fault) => fault.kind === "cut");
      const cutBack = back.some((fault) => fault.kind === "cut");
      if (cutThere && cutBack) found.push({ key: `${a}=${b}`, at: along(...ends, 0.5), label: "", cut: true });
      for (const [from, to, faults, cut, other] of [
        [a, b, there, cutThere, cutBack],
        [b, a, back, cutBack, cutThere],
      ] as const) {
        const rest = faults.filter((fault) => fault.kind !== "cut");
        const way: readonly [Point, Point] = from === a ? ends : [ends[1], ends[0]];
        if (cut && !other)
          found.push({
            key: `${from}x${to}`,
            at: along(way[0], way[1], NEAR_SENDER, 6),
            label: t.linkLabel(from, to),
            cut: true,
          });
        if (rest.length > 0)
          found.push({
            key: `${from}~${to}`,
            at: along(way[0], way[1], NEAR_SENDER, 12),
            label: marksOf(rest),
            cut: false,
          });
      }
    }
    return found;
  });

  function open(event: MouseEvent, a: string, b: string): void {
    event.preventDefault();
    screen.openMenu({
      x: event.clientX,
      y: event.clientY,
      label: `${a}, ${b}`,
      actions: pairMenu(app, a, b),
      returnTo: null,
    });
  }
</script>

{#each pairs as { a, b, ends, look } (`${a} ${b}`)}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
  <g class="link {look}" onclick={(event) => open(event, a, b)} oncontextmenu={(event) => open(event, a, b)}>
    <title>{a}, {b}</title>
    <path class="hit" d="M{ends[0].x} {ends[0].y}L{ends[1].x} {ends[1].y}" />
    <path class="line" d="M{ends[0].x} {ends[0].y}L{ends[1].x} {ends[1].y}" />
  </g>
{/each}
{#each marks as mark (mark.key)}
  <g class="mark" transform="translate({mark.at.x} {mark.at.y})">
    {#if mark.cut}<path class="cross" d="M-6 -6l12 12M-6 6l12 -12" />{/if}
    {#if mark.label !== ""}
      <text class={{ warn: !mark.cut }} y={mark.cut ? -13 : 4} text-anchor="middle">
        {mark.label}
      </text>
    {/if}
  </g>
{/each}

<style>
  .hit {
    stroke: transparent;
    stroke-width: 18;
    fill: none;
    pointer-events: stroke;
  }
  .line {
    fill: none;
    stroke: var(--line);
    stroke-width: 1;
    transition: stroke var(--change);
    pointer-events: none;
  }
  .led .line {
    stroke: var(--line-strong);
  }
  .down .line {
    stroke-dasharray: 2 4;
  }
  .cut .line {
    stroke: var(--bad);
    stroke-dasharray: 2 4;
    opacity: 0.7;
  }
  .link:hover .line {
    stroke: var(--accent);
    stroke-width: 1.5;
    opacity: 1;
  }
  .mark {
    pointer-events: none;
  }
  .cross {
    stroke: var(--bad);
    stroke-width: 2;
    fill: none;
  }
  text {
    font: 11px/1 var(--sans);
    fill: var(--ink-2);
    stroke: var(--background);
    stroke-width: 4;
    paint-order: stroke;
  }
  text.warn {
    fill: var(--warn);
  }
</style>
