<!-- What the learner is to do in a step, a button that does it, and a way on if the step does not complete. -->
<script lang="ts">
  import type { LessonStepView } from "../../core/contract/lessons.ts";
  import { act, offlineOr } from "../actions/act.ts";
  import { lab, preferences, terminals } from "../state/app.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import { lesson } from "./store.svelte.ts";

  const { step, onrestart }: { step: LessonStepView; onrestart: () => void } = $props();
  /** After this long without a result, the way to restart opens unasked. */
  const STUCK_MS = 30_000;
  let stuck = $state(false);
  let ran = $state(false);
  const hasButton = $derived(step.command !== "" || step.button !== "");
  const underWay = $derived(ran || step.acting || !hasButton);

  $effect(() => {
    if (!underWay) return;
    const timer = setTimeout(() => (stuck = true), STUCK_MS);
    return () => clearTimeout(timer);
  });

  async function run(): Promise<void> {
    terminals.active = step.host;
    preferences.set("dockOpen", true);
    await terminals.load();
    if (terminals.ready) terminals.session(step.host).run(step.command);
  }

  function go(): void {
    if (!lab.connected || step.acting) return;
    ran = true;
    if (step.command === "") act(step.button, "lessons.act", lesson.place);
    else void run();
  }
</script>

{#if step.instruction !== ""}<Markdown text={step.instruction} />{/if}
{#if step.command !== ""}
  <p class="small muted">{t.typeIn(step.host)}</p>
  <code class="command">
    {#each step.command.split(/(?<= )/) as word, at (at)}<span>{word}</span>{/each}
  </code>
{/if}
<div class="buttons">
  {#if hasButton}
    <button class="btn main" aria-disabled={!lab.connected || step.acting} data-testid="lesson-act" onclick={go}>
      {step.button || t.run}
    </button>
  {/if}
  {#if step.slow && underWay}
    <button class="btn quiet" data-testid="lesson-hurry" onclick={() => act(t.hurry, "lessons.hurry", lesson.place)}>
      {t.hurry}
    </button>
  {/if}
</div>
<p class="small {lab.connected ? 'muted' : 'warn'}" role="status">
  {offlineOr(underWay ? step.waiting || t.waiting : "")}
</p>
<details class="small muted" bind:open={stuck}>
  <summary>{t.stuck}</summary>
  {#if step.pending !== ""}<p data-testid="lesson-pending">{t.pending(step.pending)}</p>{/if}
  <p>{t.stuckHint}</p>
  <button class="btn" onclick={onrestart}>{t.restart}</button>
</details>

<style>
  .command {
    padding: var(--s1) var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
  }
  /* Do not wrap a flag at its hyphens. */
  .command span {
    display: inline-block;
    white-space: pre-wrap;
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
  details p {
    margin-bottom: var(--s2);
  }
</style>
