<!-- Starts a lesson or, if the learner has a place in it, resumes it or starts it over. -->
<script lang="ts">
  import { lessonAction, startOverAction } from "../../actions/learn.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { learnText as t } from "../../text/learn.ts";
  import type { Step } from "./path.ts";
  import { LearnStore } from "./store.svelte.ts";

  /** `main`: it is the page's recommendation. */
  const { step, main = false }: { step: Step; main?: boolean } = $props();
  const app = useApp();
  const { lab, labs } = app;
  const learn = app.feature(LearnStore);
  const action = $derived(lessonAction(app, step));
  const label = $derived(step.place !== "" ? t.resume : main ? t.startNext.lesson : t.start);
  const disabled = $derived(!lab.online || (labs.moving && learn.starting !== step.name));
</script>

{#snippet startOver()}
  {#if step.place !== ""}
    {const over = $derived(startOverAction(app, step))}
    <button class="btn quiet" aria-label={over.label} {disabled} data-not-in-palette onclick={() => over.run()}>
      {t.startOver}
    </button>
  {/if}
{/snippet}

<!-- In a list, Resume is where the other rows have Start. -->
{#if !main}{@render startOver()}{/if}
<!-- Not disabled while its lesson starts, because the button would lose the focus. -->
<button
  class={["btn", { main }]}
  aria-label={learn.starting === step.name ? undefined : action.label}
  {disabled}
  data-testid={main ? "learn-start" : undefined}
  onclick={() => action.run()}
>
  {learn.starting === step.name ? t.starting : label}
</button>
{#if main}{@render startOver()}{/if}
