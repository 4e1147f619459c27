<!-- A member: its status, its actions, its services and its links in both directions. -->
<script lang="ts">
  import { LEADS } from "../../core/contract/control-plane/components.ts";
  import type { MemberView } from "../../core/contract/members/state.ts";
  import { linkActions, memberActions, memberMenu, openMemberPage } from "../actions/index.ts";
  import { count, milliseconds, size } from "../derive/format.ts";
  import { marksOf } from "../derive/fault-marks.ts";
  import { isLive, memberLabel } from "../derive/member-display.ts";
  import Icon from "../parts/Icon.svelte";
  import TermChip from "../parts/TermChip.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import PanelHead from "./PanelHead.svelte";
  import Term from "../glossary/Term.svelte";
  import type { GlossaryId } from "../../core/contract/glossary/terms.ts";
  import { roleTerm, SERVICE_TERMS } from "../glossary/terms.ts";
  import { glossaryText } from "../text/glossary.ts";

  const { member }: { member: MemberView } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const t = text.cluster;
  const raft = $derived(member.raft);
  const live = $derived(isLive(member));
  const actions = $derived(memberActions(app, member));
  const services = $derived(lab.state?.services.filter((service) => service.host === member.host) ?? []);
  const firstPod = $derived(services.find((service) => service.pod === true));
  const others = $derived(lab.members.filter((other) => other.host !== member.host));

  type Fact = readonly [label: string, value: string, term?: GlossaryId];
  const facts = $derived<readonly Fact[]>(
    raft === null
      ? []
      : [
          ...(member.real === undefined ? [] : [[t.realEtcd, member.real] as const]),
          [t.vote, lab.hostOf(raft.vote) || raft.vote || t.none, "election"],
          [t.commit, count(raft.commit), "commit-index"],
          [t.applied, count(raft.applied), "applied-index"],
          [t.revision, count(raft.revision), "revision"],
          [t.db, `${size(raft.dbSize)}, ${size(raft.dbSizeInUse)} ${t.inUse}`, "db-size"],
        ],
  );
  const details = $derived<readonly Fact[]>(
    raft === null || !screen.shows("member-details")
      ? []
      : [
          [t.fsync, milliseconds(raft.fsyncMs), "fsync"],
          [t.keys, count(raft.keys)],
          [t.watchers, count(raft.watchers), "watch"],
          [t.leases, count(raft.leases), "lease"],
          [t.memory, size(raft.residentBytes)],
        ],
  );

  function openLinkMenu(event: MouseEvent, from: string, to: string): void {
    const button = event.currentTarget as HTMLElement;
    const box = button.getBoundingClientRect();
    screen.openMenu({
      x: box.left,
      y: box.bottom + 2,
      label: t.linkHint(from, to),
      actions: linkActions(app, from, to),
      returnTo: button,
    });
  }

  const marksOn = (from: string, to: string): string =>
    marksOf(lab.faults.filter((fault) => fault.host === from && fault.to === to));
</script>

<PanelHead title={member.host} onclose={() => (screen.selection = null)}>
  <span class="muted"><Term id={roleTerm(member)} label={memberLabel(member)} /></span>
  {#if raft !== null}<TermChip term={raft.term} defined />{/if}
</PanelHead>
{#if member.failure !== ""}<p class="failure bad small mono">{member.failure}</p>{/if}
<div class="buttons">
  {#each actions.slice(0, 2) as action (action.id)}
    <button
      class={["btn", { danger: action.tone === "bad" }]}
      disabled={(action.blocked ?? "") !== ""}
      title={action.blocked ?? ""}
      data-testid={action.id}
      onclick={() => action.run()}
    >
      <Icon name={action.icon ?? ""} size={14} />{action.short}
    </button>
  {/each}
  {#each actions.slice(2, 5) as action (action.id)}
    <button
      class="btn"
      disabled={(action.blocked ?? "") !== ""}
      aria-label={action.label}
      title={action.blocked ?? ""}
      onclick={() => action.run()}
    >
      {action.short}
    </button>
  {/each}
  <button
    class="btn icon"
    aria-label={t.more(member.host)}
    aria-haspopup="menu"
    onclick={(event) => {
      const box = event.currentTarget.getBoundingClientRect();
      screen.openMenu({
        x: box.left,
        y: box.bottom + 2,
        label: member.host,
        actions: memberMenu(app, member),
        returnTo: event.currentTarget,
      });
    }}
  >
    <Icon name="more" />
  </button>
  <button
    class="btn"
    aria-label="{text.actions.openPage}: {text.actions.page(member.host)}"
    data-testid="page-{member.host}"
    onclick={() => openMemberPage(app, member.host)}
  >
    <Icon name="members" size={14} />{text.actions.openPage}
  </button>
</div>
<dl class={["kv", { faint: !live }]}>
  {#each [...facts, ...details] as [name, value, term] (name)}
    <dt><Term id={term} label={name} /></dt>
    <dd>{value}</dd>
  {/each}
  {#if screen.shows("member-details")}
    <dt><Term id="client-url" label={t.clientUrl} /></dt>
    <dd class="mono">{member.clientUrl}</dd>
    <dt><Term id="member" label={t.id} /></dt>
    <dd class="mono">{member.id === "" ? t.unknown : member.id}</dd>
    {#if member.pid !== null}
      <dt>{t.pid}</dt>
      <dd class="mono">{member.pid}</dd>
    {/if}
    {#each services as service (service.name)}
      <dt>
        <Term id={SERVICE_TERMS[service.name]} label={service.name} />
      </dt>
      <dd
        class={service.active === "failed" ? "bad" : service.active === "active" ? "" : "muted"}
        title={service.detail}
      >
        {service.detail === LEADS ? `${service.active}, ${text.roles.leader}` : service.active}
        {#if service.pod === true}
          <span class="faint">
            <Term id="static-pod" label={glossaryText.staticPod} focusable={service === firstPod} />
          </span>
        {/if}
      </dd>
    {/each}
  {/if}
</dl>
{#if raft !== null && raft.alarms.length > 0}
  <p class="failure bad small"><Term id="alarm" label={t.alarms} />: {raft.alarms.join(", ")}</p>
{/if}
{#if others.length > 0 && screen.shows("member-details")}
  <h3>{t.links}</h3>
  <ul>
    {#each others as other (other.host)}
      {#each
        [
          [member.host, other.host],
          [other.host, member.host],
        ] as const as [from, to] (`${from} ${to}`)
      }
        <li>
          <button
            class="link"
            aria-haspopup="menu"
            title={t.linkHint(from, to)}
            data-testid="link-{from}-{to}"
            onclick={(event) => openLinkMenu(event, from, to)}
          >
            <b>{from}</b><Icon name="arrow" size={14} /><span class="unseen">{t.to}</span><b>{to}</b>
            <span class="grow bad cut">{marksOn(from, to)}</span>
            <Icon name="more" />
          </button>
        </li>
      {/each}
    {/each}
  </ul>
{/if}

<style>
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    padding: 0 var(--s4) var(--s2);
  }
  .failure {
    padding: 0 var(--s4) var(--s2);
    overflow-wrap: anywhere;
  }
  h3 {
    padding: var(--s2) var(--s4) var(--s1);
  }
  ul {
    padding-bottom: var(--s2);
  }
  .link {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    height: 26px;
    padding: 0 var(--s3) 0 var(--s4);
    font-size: var(--t-small);
  }
  .link b {
    font-weight: 500;
    width: 24px;
  }
  .link :global(svg) {
    color: var(--ink-3);
  }
  .link:hover {
    background: var(--hover);
  }
  .link:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
</style>
