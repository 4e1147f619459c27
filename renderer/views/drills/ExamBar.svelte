<!-- Replaces the status bar during an exam task: the task's position, the clock, the flag and the way back. -->
<script lang="ts">
  import { span } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { examText as t } from "../../text/exam.ts";
  import { attempt } from "./attempt.ts";
  import FlagButton from "./FlagButton.svelte";

  const app = useApp();
  const { drills, lab, screen } = app;
  const WARNING_MS = 5 * 60_000;
  const tasks = $derived(drills.exam?.tasks ?? []);
  const at = $derived(tasks.findIndex(({ name }) => name === drills.drill?.name));
  const task = $derived(tasks[at]);
  const leftMs = $derived(Math.max(0, drills.examLeftMs(screen.now)));
</script>

<div class="bar" data-testid="exam-bar">
  <b>{t.title}</b>
  {#if task !== undefined}
    <span class="muted grow">{t.position(at + 1, tasks.length, task.weight)}</span>
    <b class={["clock", { bad: leftMs < WARNING_MS }]} role="timer">{t.left(span(leftMs))}</b>
    <FlagButton {task} />
  {/if}
  <button
    class="btn"
    disabled={!lab.online}
    data-testid="exam-tasks"
    onclick={() => attempt(app, t.allTasks, drills.leave())}
  >
    {t.allTasks}
  </button>
</div>

<style>
  .bar {
    height: 100%;
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0 var(--s3) 0 var(--s4);
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .clock {
    font-variant-numeric: tabular-nums;
  }
</style>
