<!-- The debrief after a drill. The lesson comes first, and the timeline last. -->
<script lang="ts">
  import type { DrillReport, DrillView } from "../../../core/contract/drills/state.ts";
  import { span } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import AttemptDetails from "./AttemptDetails.svelte";
  import ConfirmLeave from "./ConfirmLeave.svelte";
  import ExportButtons from "./ExportButtons.svelte";
  import NextStep from "./NextStep.svelte";
  import Page from "./Page.svelte";
  import Solution from "./Solution.svelte";

  const { drill, report }: { drill: DrillView; report: DrillReport } = $props();
  const { drills } = useApp();
  const t = drillsText.debrief;
  const failed = $derived(report.checks.filter(({ passed }) => !passed));
</script>

<Page label={t.title} testid="debrief">
  <h2 class={report.passed ? "good" : "bad"}>{t.result(report.passed)}: {report.points} {t.of}</h2>
  <p class="muted">
    {drill.title}, {drillsText.pane.seed(drill.seed)}, {span(report.submittedAt - report.startedAt)}
    {t.time}. {report.gaveUp ? t.gaveUp : ""}
    {failed.length > 0 ? t.failedChecks(failed.length, report.checks.length) : ""}
  </p>
  {#if failed.length > 0}
    <ul data-testid="debrief-failed">
      {#each failed as { id, name } (id)}<li><span class="bad">{t.failedCheck}</span> {name}</li>{/each}
    </ul>
  {/if}
  {#if report.notKept !== ""}<p class="bad" role="alert">{t.notKept(report.notKept)}</p>{/if}
  <div class="buttons">
    {#if drills.leaving}<ConfirmLeave />{:else}
      <button class="btn" data-testid="drill-leave" onclick={() => (drills.leaving = true)}>{t.leave}</button>
    {/if}
    <ExportButtons label={t.exports} />
  </div>
  <Solution lesson={report} typed={report.typed} />
  <NextStep name={drill.name} passed={report.passed} seed={drill.seed} />
  <AttemptDetails {report} />
</Page>
