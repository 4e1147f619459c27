<!-- The part of a debrief that teaches: the cause, the explanation, and the solution beside the learner's commands. -->
<script lang="ts">
  import type { DrillLesson, DrillReport } from "../../../core/contract/drills/state.ts";
  import { drillsText } from "../../text/drills.ts";
  import Markdown from "./Markdown.svelte";

  /** `typed` is undefined for an exam's task that was not graded. */
  const { lesson, typed }: { lesson: DrillLesson; typed: DrillReport["typed"] | undefined } = $props();
  const t = drillsText.debrief;
</script>

{#if lesson.cause !== ""}
  <h3>{t.cause}</h3>
  <Markdown text={lesson.cause} />
{/if}
<h3>{t.text}</h3>
<Markdown text={lesson.debrief} />
<div class="columns">
  {#if lesson.steps.length > 0}
    <div data-testid="debrief-solution">
      <h3>{t.solution}</h3>
      <ol class="steps">
        {#each lesson.steps as { explanation, commands }, at (at)}
          <li>
            {#if explanation !== ""}<Markdown text={explanation} />{/if}
            {#if commands !== ""}<pre>{commands}</pre>{/if}
          </li>
        {/each}
      </ol>
    </div>
  {/if}
  <div data-testid="debrief-typed">
    <h3>{t.typed}</h3>
    {#if typed === undefined}
      <p class="muted">{t.notGraded}</p>
    {:else if typed.length === 0}
      <p class="muted">{t.noneTyped}</p>
    {:else}
      <ol class="typed mono">
        {#each typed as { host, line, status }, at (at)}
          <li>
            <!-- An exit code is no verdict: diagnose exits with 1 if it finds a cause, and diff if files differ. -->
            <span class="muted">{host}#</span>
            {line}{#if status !== 0}<span class="muted exit">{t.exit(status)}</span>{/if}
          </li>
        {/each}
      </ol>
    {/if}
  </div>
</div>

<style>
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    gap: var(--s3) var(--s5);
  }
  @media (max-width: 900px) {
    .columns {
      grid-template-columns: minmax(0, 1fr);
    }
  }
  .columns h3 {
    margin: var(--s2) 0;
  }
  .steps {
    list-style: decimal;
    padding-left: var(--s5);
  }
  .steps li + li {
    margin-top: var(--s3);
  }
  pre,
  .typed {
    margin: var(--s1) 0 0;
    padding: var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--sunken);
    font-size: var(--t-small);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  .typed li + li {
    margin-top: var(--s1);
  }
  .exit {
    display: block;
  }
</style>
