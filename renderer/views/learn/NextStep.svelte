<!-- What comes next: the first open step, or the exam at the end of the track. -->
<script lang="ts">
  import { examAction, startDrill } from "../../actions/learn.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { learnText as t } from "../../text/learn.ts";
  import { lessonLabel } from "../../text/lesson-names.ts";
  import LessonButtons from "./LessonButtons.svelte";
  import type { Path } from "./path.ts";

  /** `exam` describes the exam; it is undefined if the track does not end in one. */
  const { path, track, exam }: { path: Path; track: string; exam: string | undefined } = $props();
  const app = useApp();
  const { lab } = app;
  const { next, progress } = $derived(path);
</script>

<section data-testid="learn-next">
  {#if next !== undefined}
    <div class="grow">
      <p class="small strong accent">{next.place !== "" ? t.at(next.place) : progress.done === 0 ? t.first : t.next}</p>
      <h2>{next.kind === "lesson" ? `${lessonLabel(next.number)}: ${next.title}` : next.title}</h2>
      <p class="muted">{next.question} {t.about[next.kind](next.minutes)}</p>
    </div>
    {#if next.kind === "lesson"}
      <LessonButtons step={next} main />
    {:else}
      <button class="btn main" disabled={!lab.online} data-testid="learn-start" onclick={() => startDrill(app, next)}>
        {t.startNext.drill}
      </button>
    {/if}
  {:else if progress.total === 0}
    <div class="grow">
      <h2>{t.emptyTrack}</h2>
      <p class="muted">{t.emptyTrackHint}</p>
    </div>
  {:else}
    <div class="grow">
      <h2>{t.complete(track)}</h2>
      <p class="muted">{exam ?? t.completeHint}</p>
    </div>
    {#if exam !== undefined}
      <button class="btn main" disabled={!lab.online} data-testid="learn-start" onclick={() => examAction(app).run()}>
        {t.takeExam}
      </button>
    {/if}
  {/if}
</section>

<style>
  section {
    display: flex;
    align-items: center;
    gap: var(--s4);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--accent);
    border-radius: var(--radius);
    background: var(--accent-soft);
    overflow-wrap: anywhere;
  }
  h2 {
    margin: 2px 0;
    font-size: var(--t-title);
  }
  section :global(.btn) {
    height: 32px;
    padding: 0 var(--s4);
    font-size: var(--t-body);
  }
</style>
