<!-- The measurements of an attempt: checks, score, RPO and RTO, and last the timeline. -->
<script lang="ts">
  import type { DrillReport } from "../../../core/contract/drills/state.ts";
  import { count, milliseconds, span } from "../../derive/format.ts";
  import Term from "../../glossary/Term.svelte";
  import WithCode from "../../parts/WithCode.svelte";
  import { drillsText } from "../../text/drills.ts";
  import Checks from "./Checks.svelte";
  import Link from "./Link.svelte";
  import TimeBar from "./TimeBar.svelte";

  const { report }: { report: DrillReport } = $props();
  const t = drillsText.debrief;
  const { rpo, rto } = $derived(report);
</script>

<h3>{t.checks}</h3>
<Checks checks={report.checks} from={report.startedAt} final />
<h3>{t.account}</h3>
<ul class="dots">
  {#each report.account as line, at (at)}<li>{line}</li>{/each}
</ul>
{#each [true, false] as counts (counts)}
  {const dangers = $derived(report.dangers.filter((one) => one.counts === counts))}
  {#if dangers.length > 0}
    <h3>{counts ? t.dangers : t.expectedRisks}</h3>
    <ul class="dots">
      {#each dangers as one, at (at)}
        <li>
          <b>{one.text}.</b>
          {counts ? "" : t.belongs}
          <WithCode text={one.words} />
        </li>
      {/each}
    </ul>
  {/if}
{/each}
{#if rto === null}
  <p class="muted">{t.noWorkload}</p>
{:else}
  <div class="two">
    {#if rpo !== null}
      <div>
        <h3><Term id="rpo" label={t.rpo} /></h3>
        <p><b>{rpo.known ? count(rpo.lost) : "?"}</b> {t.rpoWords(rpo.lost, rpo.acknowledged)}</p>
        <p class="small muted">
          {rpo.known ? (rpo.lost === 0 ? t.rpoNone : rpo.expected ? t.rpoExpected : t.rpoSome) : t.rpoUnknown}
        </p>
        {#if rpo.names.length > 0}
          <p class="small">
            {t.lost}: <span class="mono">{rpo.names.slice(0, 20).join(", ")}</span>
            {rpo.lost > 20 ? t.more(rpo.lost - 20) : ""}
          </p>
        {/if}
      </div>
    {/if}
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
{#if report.faults.length > 0}
  <h3><Term id="fault-injection" label={t.faults} /></h3>
  <table class="small" data-testid="debrief-faults">
    <thead>
      <tr>
        <th scope="col">{t.fault.text}</th>
        <th scope="col">{t.fault.at}</th>
        <th scope="col">{t.fault.found}</th>
        <th scope="col">
          {t.fault.fixed}
        </th>
      </tr>
    </thead>
    <tbody>
      {#each report.faults as { text: words, at, foundAt, mendedAt }, index (index)}
        <tr>
          <td>{words}</td>
          <td class="mono">+{span(at - report.startedAt)}</td>
          <td class={["mono", { bad: foundAt === null }]}>
            {foundAt === null ? t.fault.never : span(foundAt - at)}
          </td>
          <td class={["mono", { bad: mendedAt === null }]}>
            {mendedAt === null ? t.fault.never : span(mendedAt - at)}
          </td>
        </tr>
      {/each}
    </tbody>
  </table>
{/if}
{#if report.wrongWays.length > 0}
  <h3>{t.ways}</h3>
  <ul class="dots">
    {#each report.wrongWays as way, at (at)}
      <li>
        <b>{t.misconception}</b> <q><WithCode text={way.title} />.</q>
        <WithCode text={way.costs} />
      </li>
    {/each}
  </ul>
{/if}
{#if report.links.length > 0}
  <h3>{t.links}</h3>
  <ul class="dots">
    {#each report.links as url (url)}
      <li><Link {url} text={url} /></li>
    {/each}
  </ul>
{/if}
<h3>{t.timeline} <span class="small faint">{t.lines(report.timeline.length)}</span></h3>
<TimeBar {report} />
<table data-testid="debrief-timeline">
  <tbody>
    {#each report.timeline as line, at (at)}
      <tr class={line.kind}>
        <td class="mono">+{span(line.at - report.startedAt)}</td>
        <td class="small muted">{t.kinds[line.kind]}</td>
        <td class="small">
          {line.host}
        </td>
        <td class={["what", { mono: line.kind === "command", small: line.kind !== "command" }]}>
          {#if line.kind === "command"}{line.text}{:else}<WithCode text={line.text} />{/if}
        </td>
      </tr>
    {/each}
  </tbody>
</table>

<style>
  table {
    justify-self: start;
  }
  .two {
    margin-top: var(--s2);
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
