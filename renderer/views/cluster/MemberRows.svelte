<!-- The same members as a table: every number in a column, for reading and for screen readers. -->
<script lang="ts">
  import { memberActions, memberMenu } from "../../actions.ts";
  import { count, milliseconds, size } from "../../derive/format.ts";
  import { isLive, roleOf, wordFor } from "../../derive/member-look.ts";
  import Icon from "../../parts/Icon.svelte";
  import TermChip from "../../parts/TermChip.svelte";
  import { lab, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";

  const t = text.cluster;
  const selected = $derived(screen.selection?.kind === "member" ? screen.selection.host : "");
</script>

<div class="scroll grow">
  <table>
    <thead>
      <tr>
        <th>{t.host}</th><th>{t.role}</th><th>{t.term}</th><th class="right">{t.commit}</th><th class="right">
          {t.applied}
        </th><th class="right">
          {t.revision}
        </th>
        <th class="right">{t.keys}</th><th class="right">{t.db}</th><th class="right">{t.fsync}</th><th>
          <span class="unseen">{t.more("")}</span>
        </th>
      </tr>
    </thead>
    <tbody>
      {#each lab.members as member (member.host)}
        {@const raft = member.raft}
        <tr
          class:sel={member.host === selected}
          class:faint={!isLive(member)}
          data-testid="member-{member.host}"
          data-role={roleOf(member) ?? ""}
          data-process={member.process}
        >
          <th scope="row">
            <button
              class="name"
              aria-pressed={member.host === selected}
              onclick={() => (screen.selection = { kind: "member", host: member.host })}
            >
              {member.host}
            </button>
          </th>
          <td data-testid="role-{member.host}" class:strong={roleOf(member) === "leader"}>{wordFor(member)}</td>
          <td>
            {#if raft !== null}<TermChip term={raft.term} />{/if}
          </td>
          <td class="right">{raft === null ? "" : count(raft.commit)}</td>
          <td class="right">{raft === null ? "" : count(raft.applied)}</td>
          <td class="right">{raft === null ? "" : count(raft.revision)}</td>
          <td class="right">{raft === null ? "" : count(raft.keys)}</td>
          <td class="right">{raft === null ? "" : size(raft.dbSize)}</td>
          <td class="right" class:warn={raft !== null && raft.fsyncMs >= 10}>
            {raft === null ? "" : milliseconds(raft.fsyncMs)}
          </td>
          <td class="actions">
            {#each memberActions(member).slice(0, 2) as action (action.id)}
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
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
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
    background: var(--ground);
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
  .sel {
    background: var(--accent-soft);
  }
  .name {
    font-weight: 600;
    color: var(--ink);
    height: 28px;
    padding: 0 var(--s1);
  }
  .actions {
    text-align: right;
  }
  .actions .btn {
    height: 26px;
  }
</style>
