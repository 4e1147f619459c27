<!-- A member on the ring. Shape shows its role, and color its health, which a caption also says unless it is good. -->
<script lang="ts">
  import type { MemberView } from "../../../core/contract/members/state.ts";
  import { memberActions, memberMenu } from "../../actions/index.ts";
  import { votersOf } from "../../derive/cluster-status.ts";
  import { span } from "../../derive/format.ts";
  import { shapeOf, memberLabel } from "../../derive/member-display.ts";
  import { healthOf } from "../../derive/member-health.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import type { DragState, DraggedMember } from "./drag-state.svelte.ts";
  import { arc } from "./geometry.ts";
  import type { Place } from "./geometry.ts";

  interface Props {
    readonly member: MemberView;
    readonly place: Place;
    readonly apart: DragState;
    /** The member is partitioned from the rest. */
    readonly separated: boolean;
    readonly ondrop: (carried: DraggedMember) => void;
  }
  const { member, place, apart, separated, ondrop }: Props = $props();
  const app = useApp();
  const { lab, screen } = app;
  const SIZE = 80;
  /** Suppresses the click that follows a drag. */
  let dragged = false;
  const CENTER = { x: 40, y: 40 };
  const shape = $derived(shapeOf(member));
  const raft = $derived(member.raft);
  const health = $derived(healthOf(member, lab.clusterStatus));
  const hollow = $derived(shape === "down" || shape === "starting" || shape === "bare" || raft === null);
  const selected = $derived(screen.selection?.kind === "member" && screen.selection.host === member.host);
  /** The elapsed fraction of the election timeout. It is not drawn for a leader. */
  const elapsed = $derived(
    raft === null || raft.electionTimeout <= 0 ? 0 : Math.min(1, raft.electionElapsed / raft.electionTimeout),
  );
  const votes = $derived(
    shape === "candidate" && raft !== null && lab.state !== null
      ? votersOf(lab.state).map((other) => (other.id === member.id ? true : raft.votes[other.id]))
      : [],
  );
  const name = $derived(
    text.cluster.node(member.host, memberLabel(member), hollow || raft === null ? null : raft.term, health.problem),
  );

  function openMenu(event: MouseEvent): void {
    event.preventDefault();
    const button = event.currentTarget as HTMLElement;
    const box = button.getBoundingClientRect();
    const byKey = event.clientX === 0 && event.clientY === 0;
    screen.openMenu({
      x: byKey ? box.right : event.clientX,
      y: byKey ? box.top : event.clientY,
      label: member.host,
      actions: memberMenu(app, member),
      returnTo: button,
    });
  }

  /** The pointer's position in the view's own pixels, corrected for zoom. */
  function pointAt(event: PointerEvent): { x: number; y: number } {
    const scale = (event.currentTarget as HTMLElement).getBoundingClientRect().width / SIZE || 1;
    return { x: event.clientX / scale, y: event.clientY / scale };
  }

  function onpointerdown(event: PointerEvent): void {
    dragged = false;
    if (event.button === 0 && lab.connected && lab.members.length > 1) apart.press(pointAt(event));
  }

  function onpointermove(event: PointerEvent): void {
    // After a fast drag, the button was released outside, before the pointer had been captured.
    if (event.buttons === 0) return apart.cancel();
    if (!apart.drag(member.host, pointAt(event))) return;
    if (!dragged) (event.currentTarget as HTMLElement).setPointerCapture(event.pointerId);
    dragged = true;
  }

  function onpointerup(): void {
    const carried = apart.drop();
    if (carried !== null) ondrop(carried);
  }

  /** The keyboard alternative to dragging: I isolates or reconnects the member, and Escape reconnects it. */
  function separateByKey(event: KeyboardEvent): boolean {
    const wanted = event.key === "i" || event.key === "I" || (event.key === "Escape" && separated);
    const action = memberActions(app, member).find(
      (one) => one.id === `${separated ? "join" : "isolate"}-${member.host}`,
    );
    if (!wanted || action === undefined || event.ctrlKey || event.metaKey || event.altKey) return false;
    if ((action.blocked ?? "") === "") action.run();
    return true;
  }

  function onkeydown(event: KeyboardEvent): void {
    if (separateByKey(event)) return event.preventDefault();
    const step =
      event.key === "ArrowRight" || event.key === "ArrowDown"
        ? 1
        : event.key === "ArrowLeft" || event.key === "ArrowUp"
          ? -1
          : 0;
    if (step === 0) return;
    event.preventDefault();
    const nodes = [...document.querySelectorAll<HTMLElement>(".member-node")];
    const at = nodes.indexOf(event.currentTarget as HTMLElement);
    nodes[(at + step + nodes.length) % nodes.length]?.focus();
  }
</script>

<button
  class={["member-node", { selected }]}
  data-health={health.tone}
  style:left="{place.x - 40}px"
  style:top="{place.y - 40}px"
  aria-label={name}
  aria-pressed={selected}
  aria-keyshortcuts="I"
  title={separated ? text.cluster.dragBack : text.cluster.dragAway}
  data-testid="node-{member.host}"
  onclick={() => !dragged && (screen.selection = selected ? null : { kind: "member", host: member.host })}
  {onpointerdown}
  {onpointermove}
  {onpointerup}
  onpointercancel={() => apart.cancel()}
  oncontextmenu={openMenu}
  {onkeydown}
>
  <svg width="80" height="80" viewBox="0 0 80 80" aria-hidden="true">
    {#if hollow}
      <circle class={["hollow", { dashed: shape !== "down" }]} cx="40" cy="40" r="30" />
      {#if shape === "down"}
        <path class="hollow" d="M30 30l20 20M30 50l20 -20" />
      {:else}
        <text class="name open" x="40" y="44">{member.host}</text>
      {/if}
    {:else if raft !== null}
      {#if shape === "learner"}
        <rect class="body" x="13" y="13" width="54" height="54" rx="8" />
      {:else}
        <circle class={["body", { faded: shape === "paused" }]} cx="40" cy="40" r="30" />
      {/if}
      {#if shape === "leader"}
        <circle class="rim lead" cx="40" cy="40" r="35" />
      {:else if shape === "candidate"}
        <circle class="rim stand" cx="40" cy="40" r="35" />
      {:else if shape === "follower" && screen.shows("election-timer")}
        <circle class="rim" cx="40" cy="40" r="35" />
        <path class="rim elapsed" d={arc(CENTER, 35, elapsed)} />
      {:else if shape === "paused"}
        <circle class="rim" cx="40" cy="40" r="35" />
      {/if}
      <text class="name" x="40" y={screen.shows("terms") || shape === "paused" || votes.length > 0 ? 38 : 45}>
        {member.host}
      </text>
      {#if shape === "paused"}
        <path class="bars" d="M36.5 44v9M43.5 44v9" />
      {:else if votes.length > 0}
        <g transform="translate({40 - (votes.length - 1) * 4} 49)">
          {#each votes as vote, at (at)}
            <circle class={["vote", { have: vote === true, no: vote === false }]} cx={at * 8} cy="0" r="2.6" />
          {/each}
        </g>
      {:else if screen.shows("terms")}
        <text class="tm" x="40" y="53">{text.cluster.termOf(raft.term)}</text>
      {/if}
    {/if}
  </svg>
</button>
{#if shape === "down" || shape === "paused"}
  <p class="since" data-testid="since" style:left="{place.x - 80}px" style:top="{place.y + 42}px">
    {text.cluster.since(member.host, text.process[member.process], span(screen.now - member.processSince))}
  </p>
{:else if health.problem !== ""}
  <!-- A candidate shows its votes in place of its term. -->
  <p class="since" aria-hidden="true" style:left="{place.x - 80}px" style:top="{place.y + 42}px">
    {votes.length > 0 && raft !== null && screen.shows("terms")
      ? `${text.cluster.termOf(raft.term)}, ${health.problem}`
      : health.problem}
  </p>
{/if}

<style>
  /* Above the cards, so that members that were dragged close together can still be grabbed. */
  .member-node {
    position: absolute;
    z-index: 1;
    width: 80px;
    height: 80px;
    border-radius: 50%;
    touch-action: none;
  }
  .member-node[data-health="good"] {
    --health: var(--good);
    --health-fill: var(--good-fill);
  }
  .member-node[data-health="warn"] {
    --health: var(--warn);
    --health-fill: var(--warn-fill);
  }
  .member-node[data-health="bad"] {
    --health: var(--bad);
    --health-fill: var(--bad-soft);
  }
  .member-node:focus-visible {
    border-radius: 50%;
  }
  .member-node.selected::after {
    content: "";
    position: absolute;
    inset: -3px;
    border-radius: 50%;
    border: 2px solid var(--accent);
  }
  svg {
    display: block;
  }
  .body {
    fill: var(--health-fill);
    stroke: var(--edge);
    stroke-width: 1.5;
    transition: fill var(--change);
  }
  .faded {
    fill-opacity: 0.45;
  }
  .rim {
    fill: none;
    stroke: var(--track);
    stroke-width: 2;
  }
  /* Colored, so that a timer that is about to expire does not look like the leader's ring. */
  .rim.elapsed {
    stroke: var(--accent);
    stroke-width: 3;
    stroke-linecap: round;
  }
  .rim.lead {
    stroke: var(--ink);
    stroke-width: 4;
  }
  .rim.stand {
    stroke: var(--ink);
    stroke-dasharray: 5 4;
  }
  .hollow {
    fill: var(--health-fill, none);
    stroke: var(--health, var(--ink-3));
    stroke-width: 1.5;
  }
  .hollow.dashed {
    fill: none;
    stroke-dasharray: 4 4;
  }
  .name {
    font: 600 14px var(--sans);
    fill: var(--ink);
    text-anchor: middle;
  }
  .name.open {
    fill: var(--ink-2);
  }
  .tm {
    font: 500 10px var(--sans);
    fill: var(--ink);
    text-anchor: middle;
  }
  .bars {
    stroke: var(--ink);
    stroke-width: 2.5;
  }
  .vote {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.2;
  }
  .vote.have {
    fill: var(--ink);
  }
  .vote.no {
    stroke-dasharray: 1.5 1.5;
  }
  .since {
    position: absolute;
    width: 160px;
    text-align: center;
    font-size: 11px;
    line-height: 16px;
    color: var(--ink-2);
    pointer-events: none;
  }
</style>
