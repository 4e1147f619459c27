<!-- A Raft message: its contents, its outcome, and the neighboring messages between the same two members. -->
<script lang="ts">
  import type { MessageMark } from "../../core/contract/raft/state.ts";
  import { clockMs, milliseconds, size } from "../derive/format.ts";
  import TermChip from "../parts/TermChip.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import { entryAt } from "../views/log/lanes.ts";
  import PanelHead from "./PanelHead.svelte";
  import Term from "../glossary/Term.svelte";

  const { mark }: { mark: MessageMark } = $props();
  const { lab, lastMessages, screen } = useApp();
  const t = text.messages;
  /** How many of the message's entries are listed. */
  const NAMED = 4;
  const host = (name: string): string => lab.hostOf(name) || name;
  const from = $derived(host(mark.from));
  const to = $derived(host(mark.to));
  const refused = $derived(mark.reject ? (t.refusals[mark.type] ?? t.refused) : "");
  const log = $derived(lab.state?.logs.find((one) => one.host === from)?.entries ?? []);
  const carried = $derived(
    Array.from(
      { length: mark.type === "MsgApp" ? Math.min(NAMED, mark.entries) : 0 },
      (_, at) => mark.index + 1 + at,
    ).map((index) => ({
      index,
      entry: entryAt(log, index),
    })),
  );
  const around = $derived(lastMessages.around(mark));
</script>

<PanelHead title={t.way(from, to)} onclose={() => (screen.selection = null)}>
  {#if mark.term > 0}<TermChip term={mark.term} defined />{/if}
</PanelHead>
<p data-testid="message-words">{t.kinds[mark.type] ?? mark.type}</p>
<dl class="kv">
  <dt>{t.sent}</dt>
  <dd class="mono">{clockMs(mark.at)}</dd>
  {#if (mark.like ?? 1) > 1}
    <dt>{t.count}</dt>
    <dd>{t.like(mark.like ?? 1)}</dd>
  {/if}
  <dt>{text.log.size}</dt>
  <dd>{size(mark.bytes)}</dd>
  {#if carried.length > 0}
    <dt><Term id="raft-log" label={t.carried} /></dt>
    <dd>
      {#each carried as { index, entry } (index)}
        <button
          class="btn quiet"
          onclick={() => (screen.selection = { kind: "entry", host: from, index, entry: entry ?? null })}
        >
          {index}
        </button>
        <span class="mono">{entry === undefined ? "" : `${entry.operation} ${entry.key}`}</span><br />
      {/each}
      {#if mark.entries > NAMED}<span class="faint">{t.more(mark.entries - NAMED)}</span>{/if}
    </dd>
  {:else if mark.index > 0}
    <dt><Term id="raft-log" label={text.log.columns.index} /></dt>
    <dd>{mark.index}</dd>
  {/if}
  <dt>{t.outcome}</dt>
  <dd>
    {#if mark.outcome === "dropped"}<span class="bad">{t.dropped(mark.reason)}</span>{:else}{t.delivered}{/if}
    {#if refused !== ""}<span class="warn">{refused}</span>{/if}
  </dd>
</dl>
<h3>{t.around}</h3>
<ol data-testid="messages-around">
  {#each around as one (one.id)}
    <li>
      <button
        aria-pressed={one.id === mark.id}
        class={{ sel: one.id === mark.id }}
        onclick={() => (screen.selection = { kind: "message", mark: one })}
      >
        <span class="mono faint when">{one.at < mark.at ? "−" : "+"}{milliseconds(Math.abs(one.at - mark.at))}</span>
        <b>{host(one.from)}</b>
        <span class={one.outcome === "dropped" ? "bad" : "muted"}>
          {text.message(one) || (t.kinds[one.type] ?? one.type)}
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  p {
    padding: 0 var(--s4) var(--s2);
  }
  h3 {
    padding: var(--s3) var(--s4) var(--s1);
  }
  ol {
    padding-bottom: var(--s3);
  }
  li button {
    display: grid;
    grid-template-columns: 62px 28px 1fr;
    gap: 0 var(--s1);
    width: 100%;
    padding: 4px 12px 4px 14px;
    font-size: 12px;
    line-height: 16px;
  }
  li button:hover {
    background: var(--hover);
  }
  li .sel {
    background: var(--accent-soft);
  }
  li button:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .when {
    font-size: 11px;
  }
  .btn {
    padding: 0 6px;
    margin-left: -6px;
    height: 22px;
    color: var(--accent);
  }
</style>
