<!-- A step: its text, the prediction, the action, and then the result compared with the prediction. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { LessonStepView } from "../../core/contract/lessons/state.ts";
  import Icon from "../parts/Icon.svelte";
  import CodeText from "../parts/CodeText.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import Choices from "./Choices.svelte";
  import { show } from "./display.ts";
  import { reveal } from "./focus.ts";
  import Highlight from "./Highlight.svelte";
  import InlineText from "./InlineText.svelte";
  import StepAction from "./StepAction.svelte";
  import { LessonStore } from "./store.svelte.ts";

  const { step }: { step: LessonStepView } = $props();
  const app = useApp();
  const { lab, preferences } = app;
  const lesson = app.feature(LessonStore);
  const chosen = $derived(step.prediction?.choices[step.prediction.answers[0] ?? -1]);
  const correct = $derived(step.prediction?.choices.find((choice) => choice.correct));
  const hasAction = $derived(step.command !== "" || step.button !== "" || step.instruction !== "");
  /** As text, so that an update of the step does not undo what the learner has opened since. */
  const display = $derived(JSON.stringify(step.display));
  const isPreparing = $derived(step.phase === "preparing");
  const interrupted = $derived(lesson.difference !== "" || lesson.view?.problem !== "");

  $effect(() => {
    const key = `${lesson.index} ${display}`;
    const isElsewhere = untrack(() => preferences.get("view") !== step.display.view);
    if (isPreparing || (key === lesson.applied && isElsewhere)) return;
    lesson.applied = key;
    return untrack(() => show(app, step.display));
  });
</script>

{#if step.phase === "preparing"}
  {#if !interrupted}<p class="muted" role="status">{t.preparing}</p>{/if}
{:else if step.text !== ""}
  <Markdown text={step.text} />
{/if}

{#if step.phase === "predict" && step.prediction !== null && !interrupted}
  <div class="part">
    <h4 class="micro accent">{t.predict}</h4>
    <Choices question={step.prediction} assessed={false} />
    <p class="small muted">{t.predictFirst}</p>
  </div>
{:else if step.phase === "act" && (!interrupted || step.command !== "" || step.instruction !== "")}
  {#if chosen !== undefined}
    <div class="part">
      <h4 class="micro muted">{t.prediction}</h4>
      <div class="muted"><Markdown text={step.prediction?.text ?? ""} /></div>
      <p class="strong"><InlineText text={chosen.text} /></p>
    </div>
  {/if}
  <div class="part" {@attach reveal}>
    {#if hasAction}<h4 class="micro accent">{t.act}</h4>{/if}
    <StepAction {step} {interrupted} />
  </div>
{:else if step.phase === "done" && (step.why !== "" || hasAction)}
  <div class="part" data-testid="lesson-result" {@attach reveal}>
    {#if chosen === undefined && step.instruction !== ""}
      <div class="muted">
        <Markdown text={step.instruction} />
      </div>
    {/if}
    {#each step.ran as line, at (at)}
      <p class="muted">
        <code><CodeText text={line} /></code>
      </p>
    {/each}
    {#if chosen !== undefined && correct !== undefined}
      <div class={["verdict", { predicted: chosen.correct }]}>
        <h4 class={chosen.correct ? "good" : "warn"}>
          <Icon name={chosen.correct ? "check" : "info"} size={14} />{chosen.correct ? t.right : t.wrong}
        </h4>
        <div class="muted"><Markdown text={step.prediction?.text ?? ""} /></div>
        <p>
          <span class="muted">{t.yours}</span>
          <span class={{ strong: chosen.correct }}><InlineText text={chosen.text} /></span>
        </p>
        {#if chosen.explanation !== ""}
          <div class="muted"><Markdown text={chosen.explanation} /></div>
        {/if}
        {#if !chosen.correct}
          <p>
            <span class="muted">{t.answer}</span> <b class="strong"><InlineText text={correct.text} /></b>
          </p>
        {/if}
      </div>
    {/if}
    <h4 class="micro accent">{chosen === undefined ? t.result : t.why}</h4>
    <Markdown text={step.why || t.done} />
  </div>
{/if}

{#if lab.connected && !lesson.isEarlier && !interrupted}
  {#each new Set(step.display.highlight) as name (name)}<Highlight {name} />{/each}
{/if}

<style>
  .part {
    position: relative;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2);
    padding-top: var(--s3);
    border-top: 1px solid var(--line);
    scroll-margin-block: var(--s3);
  }
  .part:focus-visible {
    box-shadow: none;
    border-radius: 0;
  }
  h4 {
    font-weight: 600;
  }
  h4.micro {
    text-transform: uppercase;
    letter-spacing: 0.04em;
  }
  .verdict {
    display: grid;
    gap: var(--s1);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-left: 3px solid var(--warn);
    border-radius: var(--radius);
    background: var(--raised);
  }
  .verdict.predicted {
    border-left-color: var(--good);
  }
  .verdict h4 {
    display: flex;
    align-items: center;
    gap: var(--s1);
    font-size: inherit;
  }
</style>
