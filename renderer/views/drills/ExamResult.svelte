<!-- A finished exam: its score, what each task missed, and a debrief for each task. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { ExamDebrief } from "../../../core/contract/drills/state.ts";
  import type { ExamTaskView, ExamView } from "../../../core/contract/drills/exam.ts";
  import { dateTime, span } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import WithCode from "../../parts/WithCode.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { examText as t } from "../../text/exam.ts";
  import { attempt } from "./attempt.ts";
  import AttemptDetails from "./AttemptDetails.svelte";
  import ExportButtons from "./ExportButtons.svelte";
  import FailedChecks from "./FailedChecks.svelte";
  import Markdown from "./Markdown.svelte";
  import NextStep from "./NextStep.svelte";
  import Page from "./Page.svelte";
  import Solution from "./Solution.svelte";

  interface Props {
    readonly exam: ExamView;
    readonly result: NonNullable<ExamView["result"]>;
    /** Present if the exam is opened again. `debriefs` has the order of the tasks. */
    readonly stored?: { readonly id: string; readonly at: number; readonly debriefs: readonly ExamDebrief[] };
    readonly leave: Snippet;
  }
  const { exam, result, stored, leave }: Props = $props();
  const app = useApp();
  const { lab } = app;
  let opened = $state.raw<{ task: ExamTaskView; debrief: ExamDebrief } | null>(null);

  async function open(task: ExamTaskView): Promise<void> {
    const debrief = stored?.debriefs[exam.tasks.indexOf(task)];
    opened = { task, debrief: debrief ?? (await lab.call("drill.exam.debrief", { name: task.name })) };
  }
</script>

{#if opened !== null}
  {const { task, debrief } = $derived(opened)}
  <Page label={t.debrief} testid="debrief">
    <h2>{task.title}: {t.points(task.mark?.points ?? 0)}</h2>
    {#if task.state === "grading"}<p>{t.gradingInterrupted}</p>{/if}
    <FailedChecks checks={debrief.report?.checks ?? []} />
    <div class="buttons">
      <button class="btn" data-testid="exam-back" onclick={() => (opened = null)}>{t.back}</button>
    </div>
    <h3>{t.task}</h3>
    <Markdown text={debrief.task} />
    <Solution lesson={debrief.lesson} typed={debrief.report?.typed} />
    <NextStep name={task.name} passed={debrief.report?.passed === true} isStored={stored !== undefined} />
    {#if debrief.report !== null}<AttemptDetails report={debrief.report} />{/if}
  </Page>
{:else}
  <Page label={t.title} testid="exam">
    <h2 class={result.passed ? "good" : "bad"} data-testid="exam-result">{t.result(result.passed, result.points)}</h2>
    <p class="muted">
      {t.summary(exam.passMark, span(exam.minutes * 60_000 - exam.leftMs), exam.minutes, exam.code)}
      {stored === undefined ? "" : t.began(dateTime(stored.at))}
    </p>
    {#if exam.interrupted}<p data-testid="exam-interrupted">{t.interrupted}</p>{/if}
    {#if exam.notKept !== undefined}<p class="bad" role="alert">{t.notKept(exam.notKept)}</p>{/if}
    <ol>
      {#each exam.tasks as task (task.name)}
        {const missed = $derived(task.mark?.missed ?? [])}
        {const isGraded = $derived(task.state !== "grading")}
        <li>
          <span class="mark {missed.length > 0 ? 'bad' : isGraded ? 'good' : 'muted'}">
            <Icon name={missed.length > 0 ? "close" : isGraded ? "check" : "more"} />
          </span>
          <span class="grow">
            {task.title} <span class="weight small muted nowrap">{t.weight(task.weight, task.minutes)}</span>
            {#if !isGraded}<span class="missed small muted">{t.gradingInterrupted}</span>{/if}
            {#each missed as line, at (at)}
              <span class="missed small">
                <b class="bad">{t.failed}</b>
                <WithCode text={line} />
              </span>
            {/each}
          </span>
          <b class="nowrap">{t.points(task.mark?.points ?? 0)}</b>
          <button
            class="btn"
            disabled={!lab.online}
            aria-label="{t.debrief}: {task.title}"
            data-testid="exam-debrief-{task.name}"
            onclick={() => attempt(app, t.debrief, open(task))}
          >
            {t.debrief}
          </button>
        </li>
      {/each}
    </ol>
    <div class="buttons">
      {@render leave()}
      <ExportButtons label={t.exports} id={stored?.id} />
    </div>
  </Page>
{/if}

<style>
  ol {
    max-width: 860px;
  }
  li {
    display: flex;
    align-items: start;
    gap: var(--s2);
    padding: var(--s2) 0;
    border-top: 1px solid var(--line);
    line-height: 26px;
  }
  .mark {
    padding-top: 5px;
    line-height: 0;
  }
  .weight {
    margin-left: var(--s2);
  }
  .missed {
    display: block;
    line-height: 18px;
    overflow-wrap: anywhere;
  }
</style>
