<!-- What the learner is to do in a step, a button that does it, and help if the step does not complete. -->
<script lang="ts">
  import type { LessonStepView } from "../../core/contract/lessons/state.ts";
  import { act, offlineOr } from "../actions/act.ts";
  import CodeText from "../parts/CodeText.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import { LessonStore } from "./store.svelte.ts";

  /** `interrupted`: the pane shows a difference or a problem. Only running the command again may help then. */
  const { step, interrupted }: { step: LessonStepView; interrupted: boolean } = $props();
  const app = useApp();
  const { lab, terminals } = app;
  const lesson = app.feature(LessonStore);
  /** After this long without a result, the help opens by itself. */
  const STUCK_MS = 30_000;
  const typing = new Attempt();
  let stuck = $state(false);
  let ran = $state(false);
  const hasButton = $derived(step.command !== "" || step.button !== "");
  const underWay = $derived(ran || step.acting || !hasButton);

  $effect(() => {
    if (!underWay) return;
    const timer = setTimeout(() => (stuck = true), STUCK_MS);
    return () => clearTimeout(timer);
  });

  async function go(): Promise<void> {
    if (!lab.connected || step.acting) return;
    if (step.command === "") act(app, step.button, "lessons.act", lesson.place, (done) => (ran ||= done));
    else if ((await terminals.type(step.host, step.command, "run", step.hangs)) !== undefined) ran = true;
  }
</script>

{#if step.instruction !== ""}<Markdown text={step.instruction} />{/if}
{#if step.command !== ""}
  <p class="small muted">{t.typeIn(step.host)}</p>
  <code class="command">
    <CodeText text={step.command} />
  </code>
{/if}
<div class="buttons">
  {#if interrupted ? step.command !== "" : hasButton}
    <button
      class={["btn", { main: !interrupted || step.hangs }]}
      aria-disabled={!lab.connected || step.acting}
      data-testid="lesson-act"
      onclick={() => void typing.run(go)}
    >
      {step.hangs ? t.stopAndRun : step.button || (interrupted && ran ? t.runAgain : t.run)}
    </button>
  {/if}
  {#if step.slow && underWay && !interrupted}
    <button
      class="btn quiet"
      data-testid="lesson-hurry"
      onclick={() => act(app, t.hurry, "lessons.hurry", lesson.place)}
    >
      {t.hurry}
    </button>
  {/if}
</div>
<p class="small {lab.connected ? 'muted' : 'warn'}" role="status">
  {offlineOr(app, underWay && !interrupted ? step.waiting || t.waiting : "")}
</p>
{#if !interrupted}
  <details class="small muted" bind:open={stuck}>
    <summary>{t.stuck}</summary>
    {#if step.pending !== ""}
      <div data-testid="lesson-pending"><Markdown text={step.pending} /></div>
    {/if}
    <p>{t.resetHint}</p>
  </details>
{/if}

<style>
  .command {
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  .btn.main {
    height: auto;
    min-height: var(--control);
    max-width: 100%;
    white-space: normal;
  }
  [aria-disabled="true"] {
    opacity: 0.55;
  }
  p:empty,
  .buttons:not(:has(button)) {
    position: absolute;
  }
  summary {
    padding-block: var(--s1);
  }
  details div {
    margin-bottom: var(--s2);
  }
</style>
