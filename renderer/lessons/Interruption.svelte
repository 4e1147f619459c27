<!-- Says why a start or a step cannot go on. It is outside the scrolling page, so that it is always in sight. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { LessonStage } from "../../core/contract/lessons/state.ts";
  import Icon from "../parts/Icon.svelte";
  import SelfTestButton from "../parts/SelfTestButton.svelte";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import { reveal } from "./focus.ts";

  interface Props {
    readonly problem: string;
    readonly difference: string;
    /** the learner only needs to type the command again */
    readonly mistyped: boolean;
    /** undefined once the lesson has started */
    readonly failedStage: LessonStage | undefined;
    /** the button that resets the step */
    readonly children: Snippet;
  }
  const { problem, difference, mistyped, failedStage, children }: Props = $props();
</script>

<div class="interruption scroll" data-testid={problem === "" ? "lesson-difference" : "lesson-problem"} {@attach reveal}>
  <div role="alert">
    {#if failedStage === undefined}
      <h3><Icon name="info" />{problem !== "" ? t.problem : mistyped ? t.mistyped : t.difference}</h3>
      {#if problem === ""}<Markdown text={difference} />{:else}<p>{t.problemHint}</p>{/if}
    {:else}
      <h3><Icon name="info" />{t.notStarted}</h3>
      <p>{t.failedAt(t.stages[failedStage])}</p>
    {/if}
  </div>
  {#if !mistyped}
    {@render children()}
    {#if failedStage === undefined}<p class="small muted">{t.resetHint}</p>{:else}<SelfTestButton />{/if}
  {/if}
  {#if problem !== ""}
    <details class="small" open={failedStage !== undefined}>
      <summary>{t.details}</summary>
      <pre>{problem}</pre>
    </details>
  {/if}
</div>

<style>
  .interruption {
    flex: none;
    display: grid;
    gap: var(--s2);
    justify-items: start;
    max-height: 50%;
    padding: var(--s3) var(--s4);
    border-top: 2px solid var(--warn);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }
  .interruption:focus-visible {
    box-shadow: none;
    border-radius: 0;
  }
  h3 {
    display: flex;
    align-items: center;
    gap: 6px;
    margin-bottom: var(--s1);
  }
  pre {
    white-space: pre-wrap;
  }
</style>
