<!-- The debrief of an attempt. What failed comes first, then the lesson, and the timeline last. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { DrillReport, DrillView } from "../../../core/contract/drills/state.ts";
  import { dateTime, span } from "../../derive/format.ts";
  import { drillsText } from "../../text/drills.ts";
  import AttemptDetails from "./AttemptDetails.svelte";
  import ExportButtons from "./ExportButtons.svelte";
  import FailedChecks from "./FailedChecks.svelte";
  import Markdown from "./Markdown.svelte";
  import NextStep from "./NextStep.svelte";
  import Page from "./Page.svelte";
  import Solution from "./Solution.svelte";

  interface Props {
    readonly drill: Pick<DrillView, "name" | "title" | "seed" | "task">;
    readonly report: DrillReport;
    /** The ID of an attempt that is opened again; absent while the attempt's lab is open. */
    readonly id?: string;
    readonly leave: Snippet;
  }
  const { drill, report, id, leave }: Props = $props();
  const t = drillsText.debrief;
  const failed = $derived(report.checks.filter(({ passed }) => !passed).length);
</script>

<Page label={t.title} testid="debrief">
  <h2 class={report.passed ? "good" : "bad"}>{t.result(report.passed)}: {report.points} {t.of}</h2>
  <p class="muted">
    {drill.title}, {drillsText.pane.seed(drill.seed)}, {span(report.submittedAt - report.startedAt)} {t.time}.
    {t.ended(dateTime(report.endedAt))}
    {report.gaveUp ? t.gaveUp : ""}
    {failed > 0 ? t.failedChecks(failed) : ""}
  </p>
  <FailedChecks checks={report.checks} />
  {#if report.notKept !== ""}<p class="bad" role="alert">{t.notKept(report.notKept)}</p>{/if}
  <div class="buttons">
    {@render leave()}
    <ExportButtons label={t.exports} {id} />
  </div>
  {#if id !== undefined}
    <h3>{drillsText.pane.task}</h3>
    <Markdown text={drill.task} />
  {/if}
  <Solution lesson={report} typed={report.typed} />
  <NextStep name={drill.name} passed={report.passed} seed={drill.seed} isStored={id !== undefined} />
  <AttemptDetails {report} />
</Page>
