<!-- The Practice view: the catalog, the setup progress, the open drill, its debrief, or the exam. -->
<script lang="ts">
  import { act } from "../../actions/act.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText as t } from "../../text/drills.ts";
  import { examText } from "../../text/exam.ts";
  import ClusterView from "../cluster/ClusterView.svelte";
  import Catalog from "./Catalog.svelte";
  import ConfirmLeave from "./ConfirmLeave.svelte";
  import Debrief from "./Debrief.svelte";
  import DrillBar from "./DrillBar.svelte";
  import ExamResult from "./ExamResult.svelte";
  import ExamSheet from "./ExamSheet.svelte";
  import ResultsPage from "./ResultsPage.svelte";
  import SetupPage from "./SetupPage.svelte";
  import StoredResult from "./StoredResult.svelte";

  const app = useApp();
  const { drills, lab } = app;
  const drill = $derived(drills.drill);

  lab.whileOnline(() => {
    drills.follow();
    void drills.load();
  });
</script>

{#snippet leaveDrill()}
  {#if drills.leaving}
    <ConfirmLeave />
  {:else}
    <button class="btn" data-testid="drill-leave" onclick={() => (drills.leaving = true)}>{t.debrief.leave}</button>
  {/if}
{/snippet}
{#snippet closeExam()}
  <button
    class="btn main"
    disabled={!lab.online}
    data-testid="exam-close"
    onclick={() => act(app, examText.close, "drill.exam.close", {})}
  >
    {examText.close}
  </button>
{/snippet}

<section class="view" aria-label={t.title} data-testid="drills">
  {#if drills.isWorking}
    <h1 class="unseen">{drill?.title}</h1>
  {:else}
    <div class="pane-head">
      <h1>{t.title}</h1>
      <!-- During an exam, the count would tell whether a task has passed. -->
      {#if drills.loaded && drills.exam === null}
        <span class="count">
          {t.passedOf(drills.all.filter((one) => one.best?.passed).length, drills.all.length)}
        </span>
      {/if}
    </div>
  {/if}
  {#if drills.absent}
    <Empty title={t.none} hint={t.noneHint} />
  {:else if lab.state === null}
    <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
  {:else if drill === undefined && drills.failure === ""}
    <Loading title={t.loading} />
  {:else if drills.resultId !== "" && !drills.isBusy}
    {#key drills.resultId}<StoredResult id={drills.resultId} />{/key}
  {:else if (drill === null || drill === undefined) && drills.exam !== null}
    {#if drills.exam.result === null}
      <ExamSheet exam={drills.exam} />
    {:else}
      <ExamResult exam={drills.exam} result={drills.exam.result} leave={closeExam} />
    {/if}
  {:else if drill === null || drill === undefined}
    {#if drills.showsResults}<ResultsPage />{:else}<Catalog />{/if}
  {:else if drill.phase === "set-up" || drill.phase === "failed"}
    <SetupPage {drill} />
  {:else if drill.report !== null}
    <Debrief {drill} report={drill.report} leave={leaveDrill} />
  {:else if !drills.shown}
    <Empty title={t.pane.elsewhere} hint={t.pane.elsewhereHint(drill.title)}>
      {#if drills.leaving}
        <ConfirmLeave />
      {:else}
        <button class="btn main" disabled={!lab.online} onclick={() => void drills.enter(drill.id)}>
          {t.pane.show}
        </button>
      {/if}
    </Empty>
  {:else if !drills.inExamTask}
    <DrillBar {drill} />
    {#if !drills.showsTerminal}
      <div class="cluster"><ClusterView /></div>
    {/if}
  {/if}
</section>

<style>
  .cluster {
    flex: 1;
    min-width: 0;
    min-height: 0;
  }
</style>
