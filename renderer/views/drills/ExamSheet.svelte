<!-- An exam between its tasks: the remaining time and the task list. -->
<script lang="ts">
  import { EXAM_LABS_MAX, type ExamView } from "../../../core/contract/drills/exam.ts";
  import { act } from "../../actions/act.ts";
  import { span } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { examText as t } from "../../text/exam.ts";
  import { attempt } from "./attempt.ts";
  import FlagButton from "./FlagButton.svelte";
  import Page from "./Page.svelte";

  const { exam }: { exam: ExamView } = $props();
  const app = useApp();
  const { drills, lab } = app;
  const unopened = $derived(exam.tasks.filter(({ state }) => state === "new").length);
  const isFull = $derived(exam.tasks.filter(({ done }) => !done).length - unopened >= EXAM_LABS_MAX);
  let asking = $state(false);
</script>

<Page label={t.title} testid="exam">
  <h2>{t.title}: {t.left(span(exam.leftMs))}</h2>
  <p class="muted">{t.rules(exam.passMark)} {t.labs(EXAM_LABS_MAX)}</p>
  <p>{t.codeIs}: <b class="mono" data-testid="exam-code">{exam.code}</b> <span class="muted">{t.codeUse}</span></p>
  <ol>
    {#each exam.tasks as task, at (task.name)}
      {const verb = $derived(task.state === "new" ? t.begin : t.resume)}
      <li>
        <span class="muted">{at + 1}.</span>
        <span class="grow">
          {task.title} <span class="weight small muted nowrap">{t.weight(task.weight, task.minutes)}</span>
        </span>
        <span class="small muted">{t.states[task.state]}</span>
        {#if !exam.closed && (task.state === "new" || task.state === "started")}
          <FlagButton {task} />
          <button
            class="btn go"
            disabled={!lab.online || (isFull && task.state === "new")}
            aria-label="{verb}: {task.title}"
            data-testid="exam-begin-{task.name}"
            onclick={() => attempt(app, verb, drills.start(task.name, 0))}
          >
            {verb}
          </button>
        {/if}
      </li>
    {/each}
  </ol>
  <div class="buttons">
    {#if !exam.closed}
      <button
        class={["btn", { danger: asking }]}
        disabled={!lab.online}
        data-testid="exam-hand-in"
        onclick={() => (asking ? act(app, t.handIn, "drill.exam.end", {}) : (asking = true))}
      >
        {t.handIn}
      </button>
    {/if}
    <span role="status">
      {#if exam.closed}
        {t.grading}
      {:else if asking}
        {t.handInAnyway(unopened)}
      {:else if isFull && unopened > 0}
        {t.full(EXAM_LABS_MAX)}
      {/if}
    </span>
  </div>
</Page>

<style>
  ol {
    max-width: 760px;
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 44px;
    padding: var(--s1) 0;
    border-top: 1px solid var(--line);
  }
  .weight {
    margin-left: var(--s2);
  }
  .go {
    min-width: 72px;
    justify-content: center;
  }
</style>
