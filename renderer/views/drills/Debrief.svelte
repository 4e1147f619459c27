<!-- The debrief after a drill: the score, RPO and RTO, the explanation and the timeline. -->
<script lang="ts">
  import type { DrillReport, DrillView } from "../../../core/contract/drills.ts";
  import { count, milliseconds, span } from "../../derive/format.ts";
  import { drills, lab, screen } from "../../state/app.ts";
  import { text } from "../../text/index.ts";
  import { drillsText } from "../../text/drills.ts";
  import Checks from "./Checks.svelte";
  import { saveReport } from "./files.ts";
  import ConfirmLeave from "./ConfirmLeave.svelte";
  import Link from "./Link.svelte";
  import Markdown from "./Markdown.svelte";
  import TimeBar from "./TimeBar.svelte";
  import Term from "../../glossary/Term.svelte";

  const { drill, report }: { drill: DrillView; report: DrillReport } = $props();
  const t = drillsText.debrief;
  const { rpo, rto } = $derived(report);
  let busy = $state(false);

  function again(seed: number): void {
    busy = true;
    drills
      .again(seed)
      .catch((error: unknown) =>
        screen.notice(text.notices.failed(t.again, error instanceof Error ? error.message : String(error))),
      )
      .finally(() => (busy = false));
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll page" role="region" tabindex="0" aria-label={t.title} data-testid="debrief">
  <h2 class:good={report.passed}>{t.result(report.passed)}: {report.points} {t.of}</h2>
  <p class="muted">
    {drill.title}, {drillsText.pane.seed(drill.seed)}, {span(report.endedAt - report.startedAt)}
    {t.time}
  </p>
  {#if report.notKept !== ""}<p class="bad" role="alert">{t.notKept(report.notKept)}</p>{/if}
  <div class="buttons">
    {#if drills.leaving}<ConfirmLeave />{:else}
      <button class="btn" disabled={busy || !lab.online} data-testid="drill-again" onclick={() => again(drill.seed)}>
        {t.again}
      </button>
      <button class="btn" disabled={busy || !lab.online} onclick={() => again(0)}>{t.newSeed}</button>
      <button class="btn main" disabled={busy} data-testid="drill-leave" onclick={() => (drills.leaving = true)}>
        {t.leave}
      </button>
    {/if}
    {#if busy}<span class="small muted" role="status">{t.starting}</span>{/if}
    <span class="small muted">{t.exports}</span>
    {#each ["markdown", "html", "json"] as const as format (format)}
      <button
        class="btn quiet"
        disabled={!lab.online}
        data-testid="export-{format}"
        onclick={() => void saveReport(format)}
      >
        {t.formats[format]}
      </button>
    {/each}
  </div>
  {#if rto === null}<p class="muted">{t.noWorkload}</p>
  {:else}
    <div class="two">
      {#if rpo !== null}<div>
          <h3><Term id="rpo" label={t.rpo} /></h3>
          <p><b>{rpo.known ? count(rpo.lost) : "?"}</b> {t.rpoWords(rpo.lost, rpo.acknowledged)}</p>
          <p class="small muted">
            {rpo.known ? (rpo.lost === 0 ? t.rpoNone : rpo.expected ? t.rpoExpected : t.rpoSome) : t.rpoUnknown}
          </p>
          {#if rpo.names.length > 0}<p class="small">
              {t.lost}: <span class="mono">{rpo.names.slice(0, 20).join(", ")}</span>
              {rpo.lost > 20 ? t.more(rpo.lost - 20) : ""}
            </p>{/if}
        </div>{/if}
      <div>
        <h3><Term id="rto" label={t.rto} /></h3>
        <p><b>{milliseconds(rto.longestMs)}</b> {t.rtoWords(rto.service)}</p>
        <p class="small muted">
          {rto.outages.length === 0
            ? t.rtoNone[rto.service]
            : t.rtoSome(rto.service, milliseconds(rto.totalMs), rto.outages.length)}
        </p>
      </div>
    </div>
  {/if}
  <TimeBar {report} />
  {#if report.faults.length > 0}
    <h3><Term id="fault-injection" label={t.faults} /></h3>
    <table class="small" data-testid="debrief-faults">
      <thead>
        <tr>
          <th scope="col">{t.fault.text}</th><th scope="col">{t.fault.at}</th><th scope="col">{t.fault.found}</th><th
            scope="col"
          >
            {t.fault.fixed}
          </th>
        </tr>
      </thead>
      <tbody>
        {#each report.faults as { text: words, at, foundAt, mendedAt }, index (index)}
          <tr>
            <td>{words}</td><td class="mono">+{span(at - report.startedAt)}</td><td
              class="mono"
              class:bad={foundAt === null}
            >
              {foundAt === null ? t.fault.never : span(foundAt - at)}
            </td><td class="mono" class:bad={mendedAt === null}>
              {mendedAt === null ? t.fault.never : span(mendedAt - at)}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
  <h3>{t.account}</h3>
  <ul class="dots">
    {#each report.account as line, at (at)}<li>{line}</li>{/each}
  </ul>
  {#if report.dangers.length > 0}
    <h3>{t.dangers}</h3>
    <ul class="dots">
      {#each report.dangers as one, at (at)}<li><b>{one.text}.</b> {one.counts ? "" : t.belongs} {one.words}</li>{/each}
    </ul>
  {/if}
  <h3>{t.checks}</h3>
  <Checks checks={report.checks} from={report.startedAt} />
  <h3>{t.text}</h3>
  <Markdown text={report.debrief} />
  {#if report.wrongWays.length > 0}
    <h3>{t.ways}</h3>
    <ul class="dots">
      {#each report.wrongWays as way, at (at)}<li><b>{t.misconception}</b> <q>{way.title}.</q> {way.costs}</li>{/each}
    </ul>
  {/if}
  <h3>{t.timeline} <span class="small faint">{t.lines(report.timeline.length)}</span></h3>
  <table data-testid="debrief-timeline">
    <tbody>
      {#each report.timeline as line, at (at)}<tr class={line.kind}>
          <td class="mono">+{span(line.at - report.startedAt)}</td><td class="small muted">{t.kinds[line.kind]}</td><td
            class="small"
          >
            {line.host}
          </td><td class="what" class:mono={line.kind === "command"} class:small={line.kind !== "command"}>
            {line.kind === "hint" ? line.text.replaceAll("`", "") : line.text}
          </td>
        </tr>{/each}
    </tbody>
  </table>
  <h3>{t.links}</h3>
  <ul class="dots">
    {#each report.links as url (url)}<li><Link {url} text={url} /></li>{/each}
  </ul>
</div>

<style>
  .page {
    flex: 1;
    display: grid;
    align-content: start;
    gap: var(--s3);
    padding: var(--s1) var(--s4) var(--s6);
  }
  .page > :global(*) {
    max-width: 860px;
    min-width: 0;
  }
  .page:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  h2 {
    font-size: var(--t-figure);
    line-height: 28px;
  }
  h3 {
    margin-top: var(--s2);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
  .two {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(220px, 1fr));
    gap: var(--s4);
  }
  .two b {
    font-size: var(--t-figure);
  }
  .dots {
    list-style: disc;
    padding-left: var(--s5);
    display: grid;
    gap: var(--s1);
  }
  th {
    font-weight: 500;
    text-align: left;
    color: var(--ink-2);
    padding-right: var(--s3);
  }
  td {
    vertical-align: baseline;
    padding: 1px var(--s3) 1px 0;
  }
  .what {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .danger .what,
  .outage .what {
    color: var(--bad);
  }
</style>
