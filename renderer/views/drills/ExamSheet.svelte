<!-- An exam between its tasks: the remaining time, the task list and, at the end, the scores. -->
<script lang="ts">
  import type { ExamView } from "../../../core/contract/exam.ts";
  import { act } from "../../actions/act.ts";
  import { span } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import { drills, lab, screen } from "../../state/app.ts";
  import { drillsText } from "../../text/drills.ts";
  import { text } from "../../text/index.ts";

  const { exam }: { exam: ExamView } = $props();
  const t = drillsText.exam;
  const left = $derived(exam.tasks.filter(({ done }) => !done).length);
  let asking = $state(false);

  function begin(name: string): void {
    drills
      .start(name, 0)
      .catch((error: unknown) =>
        screen.notice(text.notices.failed(t.begin, error instanceof Error ? error.message : String(error))),
      );
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll page" role="region" tabindex="0" aria-label={t.title} data-testid="exam">
  {#if exam.result === null}
    <h2>{t.left(span(exam.leftMs))}</h2>
    <p class="muted">{t.rules(exam.passMark)}</p>
  {:else}
    <h2 class:good={exam.result.passed} data-testid="exam-result">
      {t.result(exam.result.passed, exam.result.points)}
    </h2>
    <p class="muted">{t.summary(exam.passMark, span(exam.minutes * 60_000 - exam.leftMs), exam.minutes, exam.seed)}</p>
  {/if}
  <ol>
    {#each exam.tasks as task (task.name)}
      <li>
        <span class="mark" class:good={task.mark?.points === 100}>
          <Icon name={(task.mark === null ? task.done : task.mark.points === 100) ? "check" : "circle"} />
        </span>
        <span class="grow">
          {task.title} <span class="weight small muted nowrap">{t.weight(task.weight, task.minutes)}</span>
          {#each task.mark?.missed ?? [] as line, at (at)}<span class="missed small muted">{line}</span>{/each}
        </span>
        {#if task.mark !== null}<b class="nowrap">{t.points(task.mark.points)}</b>
        {:else if task.done}<span class="small muted">{t.done}</span>
        {:else}<button
            class="btn"
            disabled={!lab.online}
            aria-label="{t.begin}: {task.title}"
            data-testid="exam-begin-{task.name}"
            onclick={() => begin(task.name)}
          >
            {t.begin}
          </button>{/if}
      </li>
    {/each}
  </ol>
  <div class="buttons">
    {#if exam.result !== null}<button
        class="btn main"
        disabled={!lab.online}
        data-testid="exam-close"
        onclick={() => act(t.close, "drill.exam.end", {})}
      >
        {t.close}
      </button>
    {:else}
      <button
        class="btn"
        class:danger={asking}
        disabled={!lab.online}
        data-testid="exam-hand-in"
        onclick={() => (asking ? act(t.handIn, "drill.exam.end", {}) : (asking = true))}
      >
        {t.handIn}
      </button>
      <span class="small" role="status">{asking ? t.handInAnyway(left) : ""}</span>
    {/if}
  </div>
</div>

<style>
  .page {
    flex: 1;
    display: grid;
    align-content: start;
    gap: var(--s3);
    padding: var(--s1) var(--s4) var(--s6);
  }
  .page > * {
    max-width: 720px;
    min-width: 0;
  }
  .page:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  h2 {
    font-size: var(--t-figure);
    line-height: 28px;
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
    color: var(--ink-3);
    padding-top: 5px;
    line-height: 0;
  }
  .mark.good {
    color: var(--good);
  }
  .weight {
    margin-left: var(--s2);
  }
  .missed {
    display: block;
    line-height: 18px;
    overflow-wrap: anywhere;
  }
  .buttons {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
