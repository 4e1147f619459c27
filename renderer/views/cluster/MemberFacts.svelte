<!-- The card beside a member: its key figures and its three most common actions. -->
<script lang="ts">
  import type { MemberView } from "../../../core/contract/members/state.ts";
  import { count, milliseconds, size } from "../../derive/format.ts";
  import { hasNoEtcd, isLive, roleOf, memberLabel } from "../../derive/member-display.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { FACTS_WIDTH, FACTS_WIDTH_TIGHT, factsTop, NODE_RADIUS } from "./geometry.ts";
  import type { Place } from "./geometry.ts";
  import MemberButtons from "./MemberButtons.svelte";
  import Term from "../../glossary/Term.svelte";
  import { roleTerm } from "../../glossary/terms.ts";

  interface Props {
    readonly member: MemberView;
    readonly place: Place;
    readonly tight: boolean;
    /** Show only two lines and the buttons, to stay clear of a link. The inspector has the rest. */
    readonly short: boolean;
    /** The height of the ring's container. */
    readonly height: number;
  }
  const { member, place, tight, short, height }: Props = $props();
  const { lab, screen } = useApp();
  const t = text.cluster;
  const SLOW_FSYNC_MS = 10;
  const CROWD = 6;
  const raft = $derived(member.raft);
  const live = $derived(isLive(member));
  /** Every card has the same labels, so only those of the first running member are tab stops. */
  const focusable = $derived(member.host === (lab.members.find(isLive) ?? lab.members[0])?.host);
  const lag = $derived(raft === null ? 0 : raft.commit - raft.applied);
  /** How far this member's commit index is behind the leader's; 0 without a leader. */
  const behind = $derived(Math.max(0, (lab.clusterStatus?.leader?.raft?.commit ?? 0) - (raft?.commit ?? 0)));
  /** In a large cluster, up-to-date followers get no label. */
  const usual = $derived(lab.members.length > CROWD && live && roleOf(member) === "follower" && behind === 0);
  /** A card with few lines has room for the applied index, and is centered on its member. */
  const sparse = $derived(!screen.shows("member-storage"));
  const showsApplied = $derived(screen.shows("applied") && (sparse || !short));
  const gap = $derived(NODE_RADIUS + (tight ? 8 : 16));
  const cardWidth = $derived(tight ? FACTS_WIDTH_TIGHT - 12 : FACTS_WIDTH - 16);
  const left = $derived(place.side === "left" ? place.x - gap - cardWidth : place.x + gap);
</script>

{#if tight && !usual}
  <p
    class={["tight", { leftward: place.side === "left", faint: !live }]}
    style:left="{left}px"
    style:top="{place.y - 18}px"
    style:width="{cardWidth}px"
  >
    <span data-testid="role-{member.host}" class={{ lead: roleOf(member) === "leader" }}>
      <Term id={roleTerm(member)} label={memberLabel(member)} focusable={false} />
    </span>
    {#if raft !== null && screen.shows("commit")}
      <span>
        {count(raft.commit)}{#if live && behind > 0}<span class="lag warn">−{count(behind)}</span>{/if}
      </span>
    {/if}
  </p>
{:else if !tight}
  <div
    class={["facts", { sparse }]}
    style:left="{left}px"
    style:top="{sparse ? place.y : factsTop(place, height, short)}px"
    style:width="{cardWidth}px"
  >
    <dl class={{ faint: !live }}>
      <dt>{t.role}</dt>
      <dd data-testid="role-{member.host}" class={{ faint: !live }}>
        <Term id={roleTerm(member)} label={memberLabel(member)} focusable={false} />
      </dd>
      {#if raft !== null && live}
        {#if screen.shows("commit")}
          <dt><Term id="commit-index" label={t.commit} {focusable} /></dt>
          <dd>
            {count(raft.commit)}{#if behind > 0}<span class="lag warn">−{count(behind)}</span>{/if}
          </dd>
        {/if}
        {#if showsApplied}
          <dt><Term id="applied-index" label={t.applied} {focusable} /></dt>
          <dd>
            {count(raft.applied)}{#if lag > 0}<span class="lag {lag > 20 ? 'warn' : 'faint'}">−{count(lag)}</span>{/if}
          </dd>
        {/if}
        {#if !short && screen.shows("member-storage")}
          <dt><Term id="db-size" label={t.db} {focusable} /></dt>
          <dd>{size(raft.dbSize)}</dd>
          {#if member.real === undefined}
            <dt><Term id="fsync" label={t.fsync} {focusable} /></dt>
            <dd class={{ warn: raft.fsyncMs >= SLOW_FSYNC_MS }}>{milliseconds(raft.fsyncMs)}</dd>
          {:else}
            <dt>{t.realEtcd}</dt>
            <dd data-testid="real-{member.host}">{member.real}</dd>
          {/if}
        {/if}
      {:else if raft !== null}
        {#if screen.shows("terms")}
          <dt>{t.lastSeen}</dt>
          <dd><Term id="term" label={t.termOf(raft.term)} focusable={false} /></dd>
        {/if}
        {#if screen.shows("commit")}
          <dt><Term id="commit-index" label={t.commit} {focusable} /></dt>
          <dd>{count(raft.commit)}</dd>
          {#if behind > 0}
            <dt>{t.behind}</dt>
            <dd>{t.entries(behind)}</dd>
          {/if}
        {/if}
      {:else if !hasNoEtcd(member)}
        <dt>{t.state}</dt>
        <dd class="faint">{t.unknown}</dd>
      {/if}
    </dl>
    {#if screen.shows("member-buttons")}
      <div class="actions">
        <MemberButtons {member} count={3} />
      </div>
    {/if}
  </div>
{/if}

<style>
  .tight {
    position: absolute;
    display: grid;
    font-size: 12px;
    line-height: 18px;
    color: var(--ink-2);
    pointer-events: none;
  }
  .tight.leftward {
    text-align: right;
  }
  .tight .lead {
    color: var(--ink);
    font-weight: 600;
  }
  .facts {
    position: absolute;
    pointer-events: none;
  }
  .sparse {
    translate: 0 -50%;
  }
  dl {
    display: grid;
    grid-template-columns: 56px auto;
    column-gap: var(--s1);
    font-size: 12px;
    line-height: 18px;
  }
  dt {
    color: var(--ink-3);
    white-space: nowrap;
  }
  dd {
    font-weight: 500;
    white-space: nowrap;
  }
  .lag {
    margin-left: 4px;
  }
  .actions {
    display: flex;
    margin: 2px 0 0 -7px;
    pointer-events: auto;
  }
  .actions :global(.btn) {
    height: 24px;
    width: 26px;
    color: var(--ink-3);
  }
  .actions :global(.btn:hover:not(:disabled)) {
    color: var(--ink);
  }
  .actions :global(.btn.danger:hover:not(:disabled)),
  .actions :global(.btn.danger:focus-visible) {
    color: var(--bad);
  }
</style>
