<!-- The tracks, the next step, and the steps of the chosen track by topic. -->
<script lang="ts">
  import { examAction } from "../../actions/learn.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { learnText as t } from "../../text/learn.ts";
  import { resultsText } from "../../text/results.ts";
  import ResultList from "../drills/ResultList.svelte";
  import { ResultsStore } from "../drills/results.svelte.ts";
  import NextStep from "./NextStep.svelte";
  import { pathOf, stepsOf } from "./path.ts";
  import StepList from "./StepList.svelte";
  import { LearnStore } from "./store.svelte.ts";
  import TrackChoice from "./TrackChoice.svelte";
  import { TRACKS } from "./tracks.ts";

  const app = useApp();
  const { drills, lab, preferences } = app;
  const learn = app.feature(LearnStore);
  const results = app.feature(ResultsStore).keepLoaded();
  const installed = $derived(stepsOf(learn.lessons, drills.all));
  const track = $derived(TRACKS[preferences.get("track")]);
  const path = $derived(pathOf(track, installed));
  const unfinished = $derived(installed.filter((step) => step.place !== "" && step !== path.next));
  const exam = $derived(drills.all.some(({ examined }) => examined) ? track.exam : undefined);
  const failures = $derived([
    ...(learn.failure === "" ? [] : [t.lessonsFailed(learn.failure)]),
    ...(drills.failure === "" ? [] : [t.drillsFailed(drills.failure)]),
  ]);
</script>

{#if drills.absent && learn.lessons.length === 0}
  <Empty title={t.absent} hint={t.absentHint} />
{:else if !learn.loaded && !lab.online}
  <Empty title={lab.sentence.first} hint={lab.sentence.rest} />
{:else if !learn.loaded}
  <Loading title={t.loading} />
{:else}
  <div class="scroll">
    <div class="page">
      {#if failures.length > 0}
        <div class="failures" role="alert">
          <div class="grow">
            {#each failures as failure (failure)}<p class="bad">{failure}</p>{/each}
          </div>
          <button class="btn" disabled={!lab.online} onclick={() => void learn.load()}>{t.again}</button>
        </div>
      {/if}
      <TrackChoice {installed} />
      <NextStep {path} track={track.name} {exam} />
      {#if unfinished.length > 0}<StepList title={t.unfinished} steps={unfinished} />{/if}
      {#if path.added.length > 0}<StepList title={t.added} steps={path.added} next={path.next} />{/if}
      {#each path.topics as { title, steps } (title)}<StepList {title} {steps} next={path.next} />{/each}
      {#if exam !== undefined}
        <section class="exam" data-testid="learn-exam">
          <div class="grow">
            <h2>{t.exam}</h2>
            <p class="small muted">{exam}</p>
          </div>
          <button class="btn" disabled={examAction(app).blocked !== ""} onclick={() => examAction(app).run()}>
            {t.takeExam}
          </button>
        </section>
      {/if}
      {#if results.exams.length > 0}
        <section class="results" data-testid="learn-exams">
          <h2>{resultsText.exams}</h2>
          <ResultList label={resultsText.exams} results={results.exams} />
        </section>
      {/if}
      {#if path.otherLessons.length > 0}<StepList title={t.otherLessons} steps={path.otherLessons} />{/if}
      {#if drills.all.length > 0}
        <div>
          <button class="btn" onclick={() => preferences.set("view", "drills")}>
            {t.allDrills(drills.all.length)}
          </button>
        </div>
      {/if}
    </div>
  </div>
{/if}

<style>
  .scroll {
    flex: 1;
    container: learn / inline-size;
  }
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    max-width: 960px;
    margin: 0 auto;
    padding: var(--s1) var(--s4) var(--s6);
  }
  .results h2 {
    margin-bottom: var(--s1);
  }
  .failures,
  .exam {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
    overflow-wrap: anywhere;
  }
</style>
