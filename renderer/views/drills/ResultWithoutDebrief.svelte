<!-- All that the learner's record has about an attempt or an exam whose debrief is not stored or cannot be read. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { ResultSummary } from "../../../core/contract/drills/results.ts";
  import { count, dateTime, milliseconds, span } from "../../derive/format.ts";
  import { examText } from "../../text/exam.ts";
  import { resultsText as t } from "../../text/results.ts";
  import Page from "./Page.svelte";

  const { result, problem, leave }: { result: ResultSummary; problem: string; leave: Snippet } = $props();
  const f = t.facts;
  const rows = $derived.by((): (readonly [string, string])[] => {
    if (result.kind === "exam") return result.tasks.map(({ title, points }) => [title, examText.points(points)]);
    const { seed, seconds, hints, dangers, lost, outageMs, failed } = result;
    return [
      ...(failed.length === 0 ? [] : [[f.failed, failed.join("\n")] as const]),
      [f.seed, String(seed)],
      [f.time, span(seconds * 1000)],
      [f.hints, String(hints)],
      [f.dangers, dangers.join(", ") || f.none],
      [f.lost, lost === null ? f.notMeasured : count(lost)],
      [f.outage, outageMs === null ? f.notMeasured : milliseconds(outageMs)],
    ];
  });
</script>

<Page label={t.name(result)} testid="result-summary">
  <h2 class={result.passed ? "good" : "bad"}>{t.score(result)}</h2>
  <p class="muted">{t.name(result)}, {dateTime(result.at)}.</p>
  {#if result.kind === "exam" && result.interrupted}<p>{examText.interrupted}</p>{/if}
  {#if problem === ""}<p>{t.notStored}</p>{:else}<p class="bad" role="alert">{t.unreadable(problem)}</p>{/if}
  <div class="buttons">{@render leave()}</div>
  <table>
    <tbody>
      {#each rows as [name, value], at (at)}
        <tr>
          <th scope="row">{name}</th>
          <td>{value}</td>
        </tr>
      {/each}
    </tbody>
  </table>
</Page>

<style>
  table {
    justify-self: start;
    border-collapse: collapse;
  }
  th,
  td {
    padding: var(--s1) var(--s5) var(--s1) 0;
    border-top: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
    white-space: pre-line;
  }
  th {
    font-weight: 400;
    color: var(--ink-2);
  }
</style>
