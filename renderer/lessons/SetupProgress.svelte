<!-- The stages of a lesson's start, reset or resumption. -->
<script lang="ts">
  import type { LessonView } from "../../core/contract/lessons/state.ts";
  import { span } from "../derive/format.ts";
  import Stages from "../parts/Stages.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { lessonText as t } from "../text/lessons.ts";

  const { view }: { view: LessonView } = $props();
  const { screen } = useApp();
  const { setup, returningTo, steps } = $derived(view);
</script>

{#if returningTo === undefined}
  <p role="status">{t.starting}</p>
{:else}
  <p role="status" data-testid="lesson-returning">{t.returning(returningTo, steps)}</p>
  <p class="small muted">{t.returningHint}</p>
{/if}
{#if setup !== undefined}
  <Stages stages={setup.stages.map((stage) => t.stages[stage])} />
  <p class="small muted">
    {#if setup.stages.at(-1) === "replay"}{t.repeating(setup.page, Math.min(returningTo ?? 0, steps))}{/if}
    {t.elapsed(span(Math.max(0, screen.now - setup.startedAt)))}
  </p>
{/if}
