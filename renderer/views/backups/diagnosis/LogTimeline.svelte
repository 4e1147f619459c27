<!-- The members' logs on one time axis, and their events as one list. Both mark the evidence. -->
<script lang="ts">
  import type { Cause, LogReport } from "../../../../core/contract/diagnosis/report.ts";
  import { diagnosisText } from "../../../text/diagnosis.ts";
  import Card from "./Card.svelte";
  import { laneLabels, timelineOf } from "./timeline.ts";

  const { logs, causes }: { logs: readonly LogReport[]; causes: readonly Cause[] } = $props();
  const t = diagnosisText.timeline;
  const { rows, span } = $derived(timelineOf(logs, causes));
  const labels = $derived(laneLabels(logs));
  const lacksTimes = $derived(
    logs.some(({ events }) => events.length > 0 && events.every(({ time }) => time === undefined)),
  );
  const legend = $derived(Object.entries(t.marks).filter(([mark]) => rows.some((row) => row.mark === mark)));
  let list = $state<HTMLElement>();

  /** Not `scrollIntoView`, which would scroll the page too. */
  function reveal(at: number): void {
    const row = list?.children[Math.max(0, at)];
    if (row instanceof HTMLElement) list!.scrollTop = row.offsetTop;
  }

  // Begin with the event before the first evidence.
  $effect(() => reveal(rows.findIndex(({ mark }) => mark === "evidence") - 1));
</script>

<Card title={t.title}>
  <!-- The list has the same events for the keyboard and for screen readers. -->
  <div class="lanes micro muted" aria-hidden="true">
    {#each logs as log, lane (lane)}
      <span class="label small plain" title={t.about(log)}>{labels[lane]}</span>
      <div class="lane">
        {#each rows as row, at (at)}
          {#if row.lane === lane}
            <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
            <i
              class={row.mark}
              style:left="{100 * row.position}%"
              title={row.event.text}
              onclick={() => reveal(at)}
            ></i>
          {/if}
        {/each}
      </div>
    {/each}
    {#if span !== undefined}
      <p><span class="grow">{t.time(span[0])}</span>{t.time(span[1])} {t.zone}</p>
    {/if}
    <p>
      {#each legend as [mark, label] (mark)}<i class={mark}></i><span class="key">{label}</span>{/each}
    </p>
  </div>
  {#if lacksTimes}<p class="micro muted">{t.noTimes}</p>{/if}
  {#if rows.length === 0}
    <p class="small muted">{t.none}</p>
  {:else}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
    <ol class="scroll" tabindex="0" aria-label={t.events} bind:this={list}>
      {#each rows as { event, lane, mark }, at (at)}
        <li data-mark={mark}>
          <p class="micro muted">
            <b class="label strong plain">{labels[lane]}</b>
            {#if event.time !== undefined}<span class="nowrap">{t.time(event.time)}</span>{/if}
            <span class="nowrap" title={logs[lane]!.file}>{t.line(event.line)}</span>
            <span class="nowrap">{diagnosisText.times(event.count)}</span>
            {#if mark !== "context"}
              <b class="mark nowrap {mark === 'evidence' ? 'bad' : 'warn'}">
                {t.marks[mark]}
              </b>
            {/if}
          </p>
          <p class="small">{event.text}</p>
        </li>
      {/each}
    </ol>
  {/if}
</Card>

<style>
  .lanes {
    display: grid;
    grid-template-columns: fit-content(40%) minmax(0, 1fr);
    align-items: center;
    gap: var(--s1) var(--s3);
  }
  /* Not cut, because the names of logs often differ only at the end. */
  .label {
    min-width: 0;
    overflow-wrap: anywhere;
  }
  .lanes p {
    grid-column: 2;
    display: flex;
    align-items: center;
  }
  .key {
    margin: 0 var(--s3) 0 6px;
  }
  .lane {
    position: relative;
    isolation: isolate;
    height: 1px;
    margin-inline: 6px;
    background: var(--line-strong);
  }
  .lane i {
    position: absolute;
    translate: -50% -50%;
  }
  i {
    width: 2px;
    height: 9px;
    background: var(--ink-3);
    forced-color-adjust: none;
  }
  i.symptom,
  i.other-cause {
    width: 7px;
    height: 7px;
    border: 1px solid var(--warn);
    background: var(--warn-fill);
  }
  i.symptom {
    border-radius: 50%;
  }
  i.evidence {
    z-index: 1;
    width: 9px;
    rotate: 45deg;
    background: var(--bad);
  }
  ol {
    position: relative;
    max-height: max(240px, 100vh - 500px);
    border: 1px solid var(--line);
    border-radius: var(--radius);
  }
  li {
    padding: 6px var(--s2);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li[data-mark="evidence"] {
    background: var(--bad-soft);
  }
  li .micro {
    display: flex;
    gap: var(--s2);
  }
  .mark {
    margin-left: auto;
    font-weight: 500;
  }
</style>
