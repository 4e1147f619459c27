<!-- The audit logs on the API servers' hosts, as one table, newest first. -->
<script lang="ts">
  import type { Reply } from "../../../core/contract/commands.ts";
  import { clock, zone } from "../../derive/format.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import LongName from "../../parts/LongName.svelte";
  import VirtualList from "../../parts/VirtualList.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { auditText as t } from "../../text/audit.ts";

  const { lab, screen } = useApp();
  const RELOAD_MS = 2000;
  const TYPING_MS = 150;
  const FILTER_CHARS_MAX = 200;
  /** A service account's own name is at the end of its user name. */
  const ACCOUNT_CHARS = 18;
  let containing = $state("");
  let heartbeats = $state(false);
  const query = new Query<Reply<"kubernetes.audit">>();
  const { value: log, failure } = $derived(query);
  let chosen = $state<string | null>(null);
  const selected = $derived(log?.rows.find(({ id }) => id === chosen));

  // Nothing reports that a file has grown, so it is read again while the tab is open.
  $effect(() => {
    const args = { containing, heartbeats };
    if (!lab.connected) return;
    const afterMs = containing === "" ? 0 : TYPING_MS;
    return query.poll(() => lab.call("kubernetes.audit", args), { everyMs: RELOAD_MS, afterMs });
  });
  const named = $derived(zone(log?.rows[0]?.at ?? Date.now()));
</script>

<div class="audit" data-testid="audit">
  {#if failure !== ""}
    <Empty title={t.failed} hint={failure} />
  {:else if log === null}
    <Loading title={t.loading} />
  {:else if log.files.length === 0}
    <div class="off">
      <p class="strong">{t.off}</p>
      {#if screen.shows("toolbar")}
        <p class="muted">{t.offHint}</p>
        <div class="samples small">
          <figure>
            <figcaption class="muted">{t.policyPath}</figcaption>
            <pre>{t.policy}</pre>
          </figure>
          <figure>
            <figcaption class="muted">{t.flagsTitle}</figcaption>
            <pre>{t.flags}</pre>
          </figure>
        </div>
      {/if}
    </div>
  {:else}
    {#if screen.shows("toolbar")}
      <div class="bar small">
        <input
          class="field"
          type="search"
          maxlength={FILTER_CHARS_MAX}
          placeholder={t.filter}
          aria-label={t.filterLabel}
          data-testid="audit-filter"
          bind:value={containing}
        />
        <label title={t.heartbeatsHint}><input type="checkbox" bind:checked={heartbeats} />{t.heartbeats}</label>
        <span class="grow"></span>
        <span class="faint nowrap">{t.count(log.rows.length, log.more)}</span>
      </div>
    {/if}
    {#if log.rows.length === 0}
      <Empty title={containing === "" ? t.empty : t.noMatch} hint={t.emptyHint} />
    {:else}
      <div class="head" aria-hidden="true">
        <div class="cells micro faint">
          {#each Object.entries(t.columns) as [column, name] (column)}
            <span class={column}>
              {column === "time" ? named : name}
            </span>
          {/each}
        </div>
      </div>
      <VirtualList
        items={log.rows}
        keyOf={(event) => event.id}
        label={t.title}
        selected={chosen}
        anchorTop
        testid="audit-list"
        onchoose={(event) => (chosen = event.id)}
      >
        {#snippet row(event)}
          <span class="cells small">
            <span class="mono micro faint">{clock(event.at, named)}</span>
            <LongName text={t.user(event)} tail={ACCOUNT_CHARS} />
            <span class="cut">{event.verb}</span>
            <LongName text={event.object} tail={14} />
            <span class={{ bad: event.code >= 400, strong: event.code >= 400 }}>{event.code || ""}</span>
            <span class="level muted cut">{event.level}</span>
            <span class="source muted cut">{event.source}</span>
          </span>
        {/snippet}
      </VirtualList>
    {/if}
    <div class="foot small" data-testid="audit-detail">
      {#if selected !== undefined}
        <p><b class="strong">{t.user(selected)}</b> {selected.verb} {selected.object}</p>
        <p class="muted">
          {t.client}: {selected.agent} ({selected.source}); {t.server}: {selected.host}; {t.decision}:
          {t.decided(selected)}
        </p>
      {/if}
      <p class="faint micro">{log.files.map(t.file).join(", ")}</p>
    </div>
  {/if}
</div>

<style>
  .audit {
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    border-top: 1px solid var(--line);
  }
  .bar,
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    white-space: nowrap;
    accent-color: var(--accent-fill);
  }
  .bar {
    gap: var(--s3);
    padding: var(--s2) var(--s4) var(--s1);
  }
  .field {
    flex: 0 1 280px;
  }
  .head {
    flex: none;
    padding: var(--s1) 0 var(--s1) 2px;
    overflow: hidden;
    scrollbar-gutter: stable;
    scrollbar-width: thin;
    border-bottom: 1px solid var(--line);
  }
  .cells {
    flex: 1;
    min-width: 0;
    display: grid;
    grid-template-columns: 56px minmax(0, 5fr) 52px minmax(0, 4fr) 30px 62px 82px;
    align-items: center;
    column-gap: var(--s2);
    padding: 0 var(--s2) 0 14px;
  }
  @container (max-width: 640px) {
    .cells {
      grid-template-columns: 56px minmax(0, 1fr) 52px minmax(0, 1fr) 30px;
    }
    .level,
    .source {
      display: none;
    }
  }
  .foot {
    flex: none;
    padding: var(--s1) var(--s4);
    border-top: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
  .off {
    margin: auto;
    padding: var(--s4);
    max-width: 720px;
    display: grid;
    gap: var(--s2);
    text-align: center;
  }
  .samples {
    display: flex;
    flex-wrap: wrap;
    justify-content: center;
    gap: var(--s2) var(--s3);
    text-align: left;
  }
  pre {
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
