<!-- The trace of the request behind a log entry: each step that a member reported, with its timing. -->
<script lang="ts">
  import type { RaftRequestTrace } from "../../core/contract/raft/state.ts";
  import { milliseconds } from "../derive/format.ts";
  import { summarizeTrace, recordedTrace } from "../derive/request-trace.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Query } from "../state/query.svelte.ts";
  import { text } from "../text/index.ts";

  const { index, term }: { index: number; term: number } = $props();
  const { lab } = useApp();
  const t = text.log.way;
  /** A trace grows while its request is in flight, so it is polled this many times. */
  const ASKS = 5;
  const ASK_MS = 600;

  const live = new Query<{ readonly way: RaftRequestTrace | null }>();
  const way = $derived(lab.past === null ? (live.value?.way ?? null) : recordedTrace(lab.past, index, term));
  const read = $derived(way === null ? null : summarizeTrace(way, (id) => lab.hostOf(id)));

  $effect(() => {
    if (lab.past !== null) return;
    const wanted = { index, term };
    live.clear();
    // After a disconnect, the known steps stay. The banner reports that the UI is not live.
    const request = () => lab.call("request.way", wanted).catch(() => live.value ?? { way: null });
    return live.poll(request, { everyMs: ASK_MS, times: ASKS });
  });
</script>

<h3>{t.title}</h3>
{#if read !== null}
  <p class="muted small" data-testid="way-summary">
    {#if read.refused !== ""}
      {t.failed(read.refused)}
    {:else if read.answered !== null}
      {t.answered(milliseconds(read.answered))}
    {:else}
      {t.open}
    {/if}
    {#if read.longest !== null}{t.longest(milliseconds(read.longest.gap), read.longest.words)}{/if}
  </p>
  <ol aria-label={t.list} data-testid="way">
    {#each read.rows as row (`${row.step.step} ${row.step.host} ${row.step.peer}`)}
      <li class={[row.step.step, { longest: row === read.longest }]}>
        <span class="when mono faint">{milliseconds(row.after)}</span>
        <span class="track" aria-hidden="true">
          <i
            class="wait"
            style:left="{((row.after - row.gap) / Math.max(read.whole, 0.001)) * 100}%"
            style:width="{(row.gap / Math.max(read.whole, 0.001)) * 100}%"
          ></i>
          <i class="dot" style:left="{(row.after / Math.max(read.whole, 0.001)) * 100}%"></i>
        </span>
        <span class="words">{row.words}</span>
      </li>
    {/each}
  </ol>
{:else if lab.past !== null}
  <p class="muted small">{text.rewind.noWay}</p>
{:else if live.value !== null}
  <p class="muted small">{t.none}</p>
{/if}

<style>
  h3 {
    padding: var(--s3) var(--s4) var(--s1);
  }
  p {
    padding: 0 var(--s4) var(--s2);
    line-height: 17px;
  }
  ol {
    list-style: none;
    margin: 0;
    padding: 0 var(--s2) var(--s4);
    font-size: var(--t-small);
  }
  li {
    display: grid;
    grid-template-columns: 54px 24px 1fr;
    align-items: center;
    gap: var(--s2);
    min-height: 20px;
    line-height: var(--lh-tight);
  }
  .when {
    text-align: right;
    white-space: nowrap;
  }
  .track {
    position: relative;
    height: 12px;
    border-left: 1px solid var(--line);
    border-right: 1px solid var(--line);
  }
  .wait {
    position: absolute;
    top: 5px;
    height: 2px;
    background: var(--line-strong);
  }
  .dot {
    position: absolute;
    top: 3px;
    width: 6px;
    height: 6px;
    margin-left: -3px;
    border-radius: 3px;
    background: var(--ink-3);
  }
  .longest .wait {
    background: var(--warn);
  }
  .committed .dot,
  .answered .dot {
    background: var(--good);
  }
  .dropped .dot,
  .failed .dot {
    background: var(--bad);
  }
  .durable .dot {
    background: var(--accent);
  }
  .words {
    overflow-wrap: anywhere;
  }
</style>
