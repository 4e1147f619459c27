<!-- The few numbers that matter, beside the member they belong to, and the three things done most. -->
<script lang="ts">
  import type { MemberView } from "../../../core/contract/state.ts";
  import { memberActions, memberMenu } from "../../actions.ts";
  import { count, milliseconds, size } from "../../derive/format.ts";
  import { isBare, isLive, roleOf, wordFor } from "../../derive/member-look.ts";
  import Icon from "../../parts/Icon.svelte";
  import { lab, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";
  import { FACTS_WIDTH, FACTS_WIDTH_TIGHT, factsTop, NODE_RADIUS } from "./geometry.ts";
  import type { Place } from "./geometry.ts";

  interface Props {
    readonly member: MemberView;
    readonly place: Place;
    readonly tight: boolean;
    /** two lines and the buttons, above the link that runs below them; the rest is in the inspector */
    readonly short: boolean;
    /** of the box that it all stands in */
    readonly height: number;
  }
  const { member, place, tight, short, height }: Props = $props();
  const t = text.cluster;
  const SLOW_FSYNC_MS = 10;
  const CROWD = 6;
  const raft = $derived(member.raft);
  const live = $derived(isLive(member));
  const actions = $derived(memberActions(member).slice(0, 3));
  const lag = $derived(raft === null ? 0 : raft.commit - raft.applied);
  /** entries the leader has committed that this one has not: only while the lab shows both */
  const behind = $derived(Math.max(0, (lab.standing?.leader?.raft?.commit ?? 0) - (raft?.commit ?? 0)));
  /** among many only those say something that are not as most are */
  const usual = $derived(lab.members.length > CROWD && live && roleOf(member) === "follower" && behind === 0);
  const gap = $derived(NODE_RADIUS + (tight ? 8 : 16));
  const room = $derived(tight ? FACTS_WIDTH_TIGHT - 12 : FACTS_WIDTH - 16);
  const left = $derived(place.side === "left" ? place.x - gap - room : place.x + gap);
</script>

{#if tight && !usual}
  <p
    class="tight"
    class:leftward={place.side === "left"}
    class:faint={!live}
    style:left="{left}px"
    style:top="{place.y - 18}px"
    style:width="{room}px"
  >
    <span data-testid="role-{member.host}" class:lead={roleOf(member) === "leader"}>{wordFor(member)}</span>
    {#if raft !== null}<span>
        {count(raft.commit)}{#if live && behind > 0}<span class="lag warn">−{count(behind)}</span>{/if}
      </span>{/if}
  </p>
{:else if !tight}
  <div class="facts" style:left="{left}px" style:top="{factsTop(place, height, short)}px" style:width="{room}px">
    <dl class:faint={!live}>
      <dt>{t.role}</dt>
      <dd data-testid="role-{member.host}" class:faint={!live}>{wordFor(member)}</dd>
      {#if raft !== null && live}
        <dt>{t.commit}</dt>
        <dd>
          {count(raft.commit)}{#if behind > 0}<span class="lag warn">−{count(behind)}</span>{/if}
        </dd>
        {#if !short}
          <dt>{t.applied}</dt>
          <dd>
            {count(raft.applied)}{#if lag > 0}<span class="lag {lag > 20 ? 'warn' : 'faint'}">−{count(lag)}</span>{/if}
          </dd>
          <dt>{t.db}</dt>
          <dd>{size(raft.dbSize)}</dd>
          <dt>{t.fsync}</dt>
          <dd class:warn={raft.fsyncMs >= SLOW_FSYNC_MS}>{milliseconds(raft.fsyncMs)}</dd>
        {/if}
      {:else if raft !== null}
        <dt>{t.lastSeen}</dt>
        <dd>{t.termOf(raft.term)}</dd>
        <dt>{t.commit}</dt>
        <dd>{count(raft.commit)}</dd>
        {#if behind > 0}<dt>{t.behind}</dt>
          <dd>{t.entries(behind)}</dd>{/if}
      {:else if !isBare(member)}
        <dt>{t.state}</dt>
        <dd class="faint">{t.unknown}</dd>
      {/if}
    </dl>
    <div class="actions">
      {#each actions as action (action.id)}
        <button
          class="btn quiet icon"
          class:danger={action.tone === "bad"}
          aria-label={action.label}
          title={action.blocked || action.label}
          disabled={(action.blocked ?? "") !== ""}
          data-testid={action.id}
          onclick={() => action.run()}
        >
          <Icon name={action.icon ?? ""} size={14} />
        </button>
      {/each}
      <button
        class="btn quiet icon"
        aria-label={t.more(member.host)}
        aria-haspopup="menu"
        onclick={(event) => {
          const box = event.currentTarget.getBoundingClientRect();
          screen.openMenu({
            x: box.left,
            y: box.bottom + 2,
            label: member.host,
            actions: memberMenu(member),
            returnTo: event.currentTarget,
          });
        }}
      >
        <Icon name="more" />
      </button>
    </div>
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
  .btn {
    height: 24px;
    width: 26px;
    color: var(--ink-3);
  }
  .btn:hover:not(:disabled) {
    color: var(--ink);
  }
  .btn.danger:hover:not(:disabled),
  .btn.danger:focus-visible {
    color: var(--bad);
  }
</style>
