<!-- The members as a table, for comparing figures and for screen readers. -->
<script lang="ts">
  import { count, milliseconds, size } from "../../derive/format.ts";
  import { isLive, roleOf, memberLabel } from "../../derive/member-display.ts";
  import { healthOf } from "../../derive/member-health.ts";
  import TermChip from "../../parts/TermChip.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { zonesText } from "../../text/zones.ts";
  import ZoneLabel from "../zones/ZoneLabel.svelte";
  import MemberButtons from "./MemberButtons.svelte";
  import Term from "../../glossary/Term.svelte";
  import { roleTerm } from "../../glossary/terms.ts";

  const { lab, screen } = useApp();
  const t = text.cluster;
  const selected = $derived(screen.selection?.kind === "member" ? screen.selection.host : "");
</script>

<div class="scroll grow">
  <table>
    <thead>
      <tr>
        <th><Term id="member" label={t.host} /></th>
        <th>{t.role}</th>
        {#if screen.shows("terms")}
          <th>
            <Term id="term" label={t.term} />
          </th>
        {/if}
        <th class="right">
          <Term id="commit-index" label={t.commit} />
        </th>
        <th class="right">
          <Term id="applied-index" label={t.applied} />
        </th>
        <th class="right">
          <Term id="revision" label={t.revision} />
        </th>
        <th class="right">{t.keys}</th>
        <th class="right"><Term id="db-size" label={t.db} /></th>
        <th class="right">
          <Term id="fsync" label={t.fsync} />
        </th>
        <th>
          <span class="unseen">{t.more("")}</span>
        </th>
      </tr>
    </thead>
    {#each lab.hostGroups as group (group.name)}
      <tbody data-testid={group.name === "" ? undefined : `zone-${group.name}`}>
        {#if lab.zones.length > 0}
          <tr class="zone">
            <th scope="rowgroup" colspan={screen.shows("terms") ? 10 : 9}><ZoneLabel {group} /></th>
          </tr>
        {/if}
        {#each lab.members.filter(({ host }) => group.hosts.includes(host)) as member (member.host)}
          {const raft = $derived(member.raft)}
          {const health = $derived(healthOf(member, lab.clusterStatus))}
          <tr
            class={{ sel: member.host === selected, faint: !isLive(member) }}
            data-testid="member-{member.host}"
            data-role={roleOf(member) ?? ""}
            data-process={member.process}
            data-health={health.tone}
          >
            <th scope="row">
              <button
                class="name"
                aria-pressed={member.host === selected}
                onclick={() => (screen.selection = { kind: "member", host: member.host })}
              >
                <span class="dot {health.tone}"></span>{member.host}
              </button>
              {#if health.problem !== ""}<span class="badge {health.tone}">{health.problem}</span>{/if}
            </th>
            <td data-testid="role-{member.host}" class={{ strong: roleOf(member) === "leader" }}>
              <Term id={roleTerm(member)} label={memberLabel(member)} focusable={false} />
            </td>
            {#if screen.shows("terms")}
              <td>
                {#if raft !== null}<TermChip term={raft.term} />{/if}
              </td>
            {/if}
            <td class="right">{raft === null ? "" : count(raft.commit)}</td>
            <td class="right">{raft === null ? "" : count(raft.applied)}</td>
            <td class="right">{raft === null ? "" : count(raft.revision)}</td>
            <td class="right">{raft === null ? "" : count(raft.keys)}</td>
            <td class="right">{raft === null ? "" : size(raft.dbSize)}</td>
            <td class={["right", { warn: raft !== null && raft.fsyncMs >= 10 }]}>
              {raft === null ? "" : milliseconds(raft.fsyncMs)}
            </td>
            <td class="actions">
              <MemberButtons {member} count={2} />
            </td>
          </tr>
        {/each}
      </tbody>
    {/each}
  </table>
  {#each lab.zoneLatencies as { zones, ms } (zones.join(" "))}
    <p class="latency small muted">{zonesText.latency.between(...zones, ms)}</p>
  {/each}
</div>

<style>
  .scroll {
    padding: 0 var(--s4);
  }
  table {
    width: 100%;
    border-collapse: collapse;
    font-size: var(--t-small);
  }
  th {
    font-weight: 500;
    color: var(--ink-3);
    text-align: left;
  }
  thead th {
    height: 28px;
    border-bottom: 1px solid var(--line);
    position: sticky;
    top: 0;
    z-index: 2;
    background: var(--background);
  }
  td,
  th {
    padding: 0 var(--s2);
    white-space: nowrap;
  }
  th.right {
    text-align: right;
  }
  tbody tr {
    height: 36px;
    border-bottom: 1px solid var(--line);
  }
  tbody tr:hover {
    background: var(--hover);
  }
  tbody .zone,
  tbody .zone:hover {
    height: 32px;
    background: var(--sunken);
    border-bottom-color: var(--line-strong);
  }
  .zone th {
    padding: 0 var(--s1);
  }
  .latency {
    margin: var(--s2);
    overflow-wrap: anywhere;
  }
  .sel {
    background: var(--accent-soft);
  }
  .name {
    display: inline-flex;
    align-items: center;
    gap: 6px;
    font-weight: 600;
    color: var(--ink);
    height: 28px;
    padding: 0 var(--s1);
  }
  .actions {
    text-align: right;
  }
  .actions :global(.btn) {
    height: 26px;
  }
</style>
