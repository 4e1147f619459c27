<!-- Flags an exam task as one to return to. -->
<script lang="ts">
  import type { ExamTaskView } from "../../../core/contract/drills/exam.ts";
  import { act } from "../../actions/act.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { examText as t } from "../../text/exam.ts";

  const { task }: { task: ExamTaskView } = $props();
  const app = useApp();
  const { lab } = app;
</script>

<button
  class="btn"
  aria-pressed={task.flagged}
  aria-label={t.flagOf(task.title)}
  disabled={!lab.online}
  data-testid="exam-flag-{task.name}"
  onclick={() => act(app, t.flag, "drill.exam.flag", { name: task.name, flagged: !task.flagged })}
>
  <svg width="14" height="14" viewBox="0 0 16 16" aria-hidden="true" class={{ flagged: task.flagged }}>
    <path d="M3.5 14V2.5h9l-2 3 2 3h-9" />
  </svg>
  {t.flag}
</button>

<style>
  svg {
    fill: none;
    stroke: currentColor;
    stroke-width: 1.5;
    stroke-linejoin: round;
  }
  .flagged {
    fill: currentColor;
  }
</style>
