<!--
  The members on a ring, with their links and the messages in flight. Positions are fixed for given members and zones,
  except that a member that is dragged away is partitioned, and stays there until it is reconnected.
-->
<script lang="ts">
  import { act } from "../../actions/act.ts";
  import { isLive, roleOf } from "../../derive/member-display.ts";
  import { sidesOf } from "../../derive/partition.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { lanesHeight } from "../zones/frames.ts";
  import ZoneRegions from "../zones/ZoneRegions.svelte";
  import { DragState } from "./drag-state.svelte.ts";
  import type { DraggedMember } from "./drag-state.svelte.ts";
  import { MessageAnimations } from "./message-animations.ts";
  import { isCrossed } from "./geometry.ts";
  import Legend from "./Legend.svelte";
  import Links from "./Links.svelte";
  import MemberFacts from "./MemberFacts.svelte";
  import MemberNode from "./MemberNode.svelte";
  import { layOutRing } from "./ring-layout.ts";

  const app = useApp();
  const { activity, lab, preferences, screen } = app;

  /** With more members than this, message labels would overlap them. */
  const WORDED_MAX = 6;

  let width = $state(832);
  let height = $state(400);
  let undrawn = $state(0);
  let undrawnUntil = 0;

  const names = $derived(lab.hostGroups.flatMap(({ hosts }) => hosts));
  const below = $derived(lanesHeight(lab.zoneLatencies));
  const layout = $derived(layOutRing(lab.hostGroups, width, height, below));

  const apart = new DragState();
  const places = $derived(apart.places(layout.places, layout.width, layout.height));
  const all = $derived([...places.values()]);
  // Dragging neither causes nor ends the isolation of a zone.
  const sides = $derived(sidesOf(names, lab.directFaults));

  $effect(() => apart.follow(names, lab.directFaults, lab.connected));

  function dropped({ host, side, home }: DraggedMember): void {
    // Dropping a member on the ring joins the members that were not dragged away.
    const ring = sides.find((one) => one.some((each) => each !== host && !apart.isAway(each))) ?? [];
    const together = home ? [...ring.filter((one) => one !== host), host] : side;
    const already = sides.some((one) => one.length === together.length && together.every((each) => one.includes(each)));
    if (!already)
      act(
        app,
        home ? text.actions.joinOf(host) : text.actions.isolateOf(host),
        "fault.partition",
        { side: together },
        (done) => done || apart.home(host),
      );
  }

  function leaveBe(event: KeyboardEvent): void {
    if (event.key !== "Escape" || apart.carried === null) return;
    event.preventDefault();
    apart.cancel();
  }

  function note(count: number): void {
    const now = performance.now();
    undrawn = now < undrawnUntil ? undrawn + count : count;
    undrawnUntil = now + 1000;
    setTimeout(() => performance.now() >= undrawnUntil && (undrawn = 0), 1100);
  }

  function fly(layer: HTMLElement): () => void {
    // Restart when the ring is resized, because messages in flight would move to the old positions.
    void layout;
    const flights = new MessageAnimations(layer, {
      place: (host) => places.get(host) ?? places.get(lab.hostOf(host)),
      termOf: (host) => (lab.member(host) ?? lab.member(lab.hostOf(host)))?.raft?.term ?? 0,
      still: () => preferences.still,
      calm: () => activity.isCalm,
      worded: () => names.length <= WORDED_MAX,
      onundrawn: note,
      onchoose: (mark) => (screen.selection = { kind: "message", mark }),
    });
    const stop = lab.on("messages", (change) => {
      flights.launch(change.marks);
      if (change.unsampled > 0) note(change.unsampled);
    });
    return () => {
      stop();
      flights.clear();
    };
  }
</script>

<svelte:window onkeydowncapture={leaveBe} />

<div class="stage">
  <div class="ring" bind:clientWidth={width} bind:clientHeight={height}>
    <div class="scaled" style:zoom={layout.scale}>
      {#if layout.frames.length > 0}<ZoneRegions frames={layout.frames} latencies={lab.zoneLatencies} />{/if}
      <svg width={layout.width} height={layout.height} aria-hidden="true">
        <Links {places} />
      </svg>
      <div class="flights" aria-hidden="true" {@attach fly}></div>
      <ul aria-label={text.cluster.members(lab.members.length)}>
        {#each places as [host, place] (host)}
          {const member = $derived(lab.member(host))}
          {#if member !== undefined}
            <li data-testid="member-{member.host}" data-role={roleOf(member) ?? ""} data-process={member.process}>
              <MemberNode
                {member}
                {place}
                {apart}
                separated={sides.length > 1 && (apart.isAway(member.host) || sides[0]?.includes(member.host) !== true)}
                ondrop={dropped}
              />
              {#if apart.carried?.host !== member.host && layout.cards !== "none"}
                <MemberFacts
                  {member}
                  {place}
                  tight={layout.cards === "tight"}
                  height={layout.height}
                  short={isCrossed(place, all) && (isLive(member) || layout.frames.length === 0)}
                />
              {/if}
            </li>
          {/if}
        {/each}
      </ul>
    </div>
    <p class={["carry", { shown: apart.carried !== null }]} role="status" data-testid="carry">
      {apart.carried === null ? "" : text.cluster.carry(apart.carried.host, apart.carried.home, apart.carried.side)}
    </p>
  </div>
</div>
<Legend {undrawn} />

<style>
  .carry {
    position: absolute;
    left: 50%;
    bottom: var(--s2);
    translate: -50% 0;
    max-width: 90%;
    padding: 2px 10px;
    border-radius: var(--radius);
    font-size: var(--t-small);
    pointer-events: none;
    visibility: hidden;
  }
  .carry.shown {
    visibility: visible;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    box-shadow: var(--shadow);
  }
  .stage {
    flex: 1;
    display: flex;
    min-height: 0;
  }
  .ring {
    position: relative;
    flex: 1;
    min-width: 0;
    overflow: hidden;
  }
  .scaled {
    position: absolute;
    inset: 0;
  }
  /* Scale up on very large screens. */
  @container cluster (min-width: 1900px) and (min-height: 1000px) {
    .stage {
      zoom: 1.5;
    }
  }
  @container cluster (min-width: 2900px) and (min-height: 1500px) {
    .stage {
      zoom: 2;
    }
  }
  svg {
    position: absolute;
    left: 0;
    top: 0;
    overflow: visible;
  }
  /* Above the members: an element over an animated one gets its own compositor layer, repainted for each message. */
  .flights {
    position: absolute;
    inset: 0;
    z-index: 2;
    pointer-events: none;
  }
  .flights :global(.flight) {
    position: absolute;
    left: -8px;
    top: -8px;
    width: 16px;
    height: 16px;
    will-change: transform;
    pointer-events: auto;
  }
  /* Enlarge the click target, because it moves. */
  .flights :global(.flight::before) {
    content: "";
    position: absolute;
    inset: -6px;
    border-radius: 50%;
  }
  .flights :global(.flight:hover::before) {
    box-shadow: inset 0 0 0 1.5px var(--accent);
  }
  .flights :global(svg) {
    display: block;
    overflow: visible;
    fill: var(--tc);
    stroke: var(--tc-line);
    stroke-width: 1.5;
  }
  .flights :global(.reply svg) {
    fill: var(--background);
  }
  .flights :global(path) {
    fill: none;
    stroke-width: 1.3;
  }
  .flights :global(.lost svg) {
    stroke: var(--bad);
    stroke-width: 2;
  }
  .flights :global(.lost path) {
    stroke-width: 2;
  }
  .flights :global(span) {
    position: absolute;
    pointer-events: none;
    font: 11px/1 var(--sans);
    white-space: nowrap;
    color: var(--ink-2);
    text-shadow:
      0 0 2px var(--background),
      0 0 2px var(--background),
      0 0 3px var(--background);
  }
</style>
