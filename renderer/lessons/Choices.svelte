<!-- A prediction or a question, with a button for each choice. A choice that was made shows its explanation. -->
<script lang="ts">
  import type { AnsweredQuestion } from "../../core/contract/lessons/state.ts";
  import { act } from "../actions/act.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import InlineText from "./InlineText.svelte";
  import { LessonStore } from "./store.svelte.ts";

  /** `assessed`: whether an answer is marked as correct or not at once. */
  const { question, assessed }: { question: AnsweredQuestion; assessed: boolean } = $props();
  const app = useApp();
  const lesson = app.feature(LessonStore);
  const id = $props.id();
  const solved = $derived(question.answers.some((at) => question.choices[at]?.correct));
</script>

<div class="strong" {id}><Markdown text={question.text} /></div>
<div class="choices" role="group" aria-labelledby={id}>
  {#each question.choices as { text, correct, explanation }, at (at)}
    {const marked = $derived(assessed && question.answers.includes(at))}
    <div class={["choice", { correct: marked && correct, incorrect: marked && !correct }]}>
      <button
        aria-disabled={marked || solved}
        data-testid="lesson-choice-{at}"
        onclick={() => act(app, t.answer, "lessons.answer", { ...lesson.place, choice: at })}
      >
        <span class="mark micro" aria-hidden="true">
          {#if marked}<Icon name={correct ? "check" : "close"} size={14} />{:else}{String.fromCharCode(65 + at)}{/if}
        </span>
        <span><InlineText {text} /></span>
      </button>
      <div aria-live="polite">
        {#if marked}
          <div class="explanation" {@attach (element) => element.scrollIntoView({ block: "nearest" })}>
            <b class="strong">{correct ? t.correct : solved ? t.incorrect : t.tryAgain}</b>
            <Markdown text={explanation} />
          </div>
        {/if}
      </div>
    </div>
  {/each}
</div>

<style>
  .choices {
    display: grid;
    gap: var(--s2);
  }
  .choice {
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--raised);
  }
  button {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr);
    gap: var(--s2);
    width: 100%;
    padding: var(--s2);
    border-radius: var(--radius);
    overflow-wrap: anywhere;
  }
  button[aria-disabled="false"]:hover {
    background: var(--hover);
  }
  .mark {
    display: grid;
    place-items: center;
    height: 20px;
    border-radius: 50%;
    background: var(--hover);
    font-weight: 600;
  }
  .correct {
    border-color: var(--good);
  }
  .incorrect {
    border-color: var(--bad);
  }
  .correct :is(.mark, b) {
    color: var(--good);
  }
  .incorrect :is(.mark, b) {
    color: var(--bad);
  }
  .explanation {
    padding: var(--s1) var(--s2) var(--s2) calc(20px + 2 * var(--s2));
  }
</style>
