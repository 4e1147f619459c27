<!-- The lessons and drills under one heading, each with its tick and a button to start it. -->
<script lang="ts">
  import { showDrill } from "../../actions/drills.ts";
  import Icon from "../../parts/Icon.svelte";
  import Tick from "../../parts/Tick.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { learnText as t } from "../../text/learn.ts";
  import { lessonLabel } from "../../text/lesson-names.ts";
  import LessonButtons from "./LessonButtons.svelte";
  import { keyOf, progressOf, type Step } from "./path.ts";

  const { title, steps, next }: { title: string; steps: readonly Step[]; next?: Step | undefined } = $props();
  const app = useApp();
  const { done, total } = $derived(progressOf(steps));
</script>

<section>
  <div class="head">
    <h2>{title}</h2>
    {#if total > 0}<span class="small faint">{t.doneOf(done, total)}</span>{/if}
  </div>
  <ol aria-label={title}>
    {#each steps as step (keyOf(step))}
      {const invalid = $derived(step.problem !== "")}
      <li class={{ next: step === next }} data-testid="step-{keyOf(step)}">
        <Tick done={step.done} {invalid} label={invalid ? t.invalid : step.done ? t.done : t.open} />
        <span class="kind small muted">
          <Icon name={step.kind === "lesson" ? "learn" : "drills"} size={14} />{step.kind === "lesson"
            ? lessonLabel(step.number)
            : t.drill}
        </span>
        <div class="grow words">
          <p class={{ strong: step === next }}>{step.title}</p>
          {#if invalid}
            <p class="small bad">{t.problem[step.kind]}</p>
            <pre>{step.problem}</pre>
          {:else if step.question !== ""}
            <p class="small muted">{step.question}</p>
          {/if}
        </div>
        {#if !invalid}
          {#if step === next}<span class="badge accent">{t.next}</span>{/if}
          {#if step.points !== null}<span class="small muted nowrap">{t.points(step.points)}</span>{/if}
          {#if step.place === ""}
            <span class="minutes small muted">{t.minutes(step.minutes)}</span>
          {:else}
            <span class="small muted nowrap">{t.at(step.place)}</span>
          {/if}
          {#if step.kind === "lesson"}
            <LessonButtons {step} />
          {:else}
            <button
              class="btn"
              aria-label={text.actions.drillStart(step.title)}
              onclick={() => showDrill(app, step.name)}
            >
              {t.startDrill}
            </button>
          {/if}
        {/if}
      </li>
    {/each}
  </ol>
</section>

<style>
  .head {
    display: flex;
    align-items: baseline;
    gap: var(--s2);
    margin-bottom: var(--s1);
  }
  ol {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }
  li {
    display: flex;
    align-items: center;
    gap: var(--s3);
    min-height: 40px;
    padding: var(--s1) var(--s2) var(--s1) var(--s3);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  li.next {
    box-shadow: inset 2px 0 var(--accent);
  }
  .kind {
    display: flex;
    align-items: center;
    gap: 6px;
    flex: 0 0 84px;
  }
  .words {
    overflow-wrap: anywhere;
  }
  pre {
    white-space: pre-wrap;
  }
  .minutes {
    flex: 0 0 44px;
    text-align: right;
    white-space: nowrap;
  }
  li :global(.btn) {
    min-width: 64px;
    justify-content: center;
  }
  @container learn (max-width: 560px) {
    .minutes,
    .badge {
      display: none;
    }
  }
</style>
