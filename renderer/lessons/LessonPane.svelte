<!-- A lesson: its progress, the displayed page, and the buttons that move between pages, reset and leave. -->
<script lang="ts">
  import { onMount } from "svelte";
  import Icon from "../parts/Icon.svelte";
  import { asksForHeal } from "./visible-parts.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { placeLabel } from "../text/lesson-names.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Choices from "./Choices.svelte";
  import EndPage from "./EndPage.svelte";
  import { reveal } from "./focus.ts";
  import Interruption from "./Interruption.svelte";
  import { confirmStartOver, leaveLesson, resetStep, startLesson } from "./start.ts";
  import SetupProgress from "./SetupProgress.svelte";
  import StepPage from "./StepPage.svelte";
  import { LessonStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab, labs, rewind, screen } = app;
  const lesson = app.feature(LessonStore);
  const attempt = new Attempt();
  let resetting = $state(false);
  const { view, page, index, difference } = $derived(lesson);
  const problem = $derived(view?.problem ?? "");
  const interrupted = $derived(problem !== "" || difference !== "");
  const mistyped = $derived(problem === "" && difference !== "" && page?.kind === "step" && page.mistyped);
  const steps = $derived(view?.steps ?? 0);
  const complete = $derived(
    page?.kind === "question"
      ? page.answers.some((at) => page.choices[at]?.correct)
      : page?.kind === "step" && page.phase === "done" && (lesson.isEarlier || !interrupted),
  );
  const position = $derived.by(() => {
    if (page?.kind === "step") return t.step(index + 1, steps);
    return page?.kind === "question" ? t.question(index - steps + 1, view?.questions ?? 0) : "";
  });
  const heading = $derived(page?.kind === "step" ? page.title : page?.kind === "question" ? t.check : t.complete);
  /** The bar counts what `position` counts. */
  const progress = $derived(
    page?.kind === "question"
      ? { length: view?.questions ?? 0, at: index - steps }
      : { length: steps, at: view?.returningTo ?? index },
  );

  onMount(() => lesson.follow());
  $effect(() => {
    screen.parts = lesson.showsEverything ? null : lesson.parts;
    screen.lessonAsksForHeal = asksForHeal(page);
  });

  /** Commands go to the backend only while the window shows the present. */
  function live(action: () => Promise<void>): void {
    if (lab.past !== null) rewind.goLive();
    void attempt.run(action);
  }

  async function reset(): Promise<void> {
    resetting = true;
    await resetStep(app).finally(() => (resetting = false));
  }

  async function restart(): Promise<void> {
    if (view === null) return;
    const place = placeLabel({ place: view.returningTo ?? view.pages.length - 1, steps });
    const isOver = view.pages.at(-1)?.kind === "end";
    if (place === "" || isOver || (await confirmStartOver(app, view.title, place))) await startLesson(app, view.name);
  }

  /** Restarting discards the learner's place, so it is in a menu, away from Reset. */
  function openMenu({ currentTarget: button }: { currentTarget: HTMLElement }): void {
    const { left, bottom } = button.getBoundingClientRect();
    const run = (): void => live(restart);
    const actions = [{ id: "lesson-restart", label: t.restart, run }];
    screen.openMenu({ x: left, y: bottom + 2, label: t.more, actions, returnTo: button });
  }
</script>

{#snippet resetButton(look: "main" | "quiet")}
  <button
    class="btn {look}"
    title={t.resetHint}
    aria-disabled={resetting}
    data-testid="lesson-reset"
    onclick={() => live(reset)}
  >
    <Icon name="restart" size={14} />{resetting ? t.resetting : page === undefined ? t.retry : t.reset}
  </button>
{/snippet}

<div
  class="view"
  data-testid="lesson"
  data-lesson={view?.name}
  data-page={index}
  data-phase={page?.kind === "step" ? page.phase : page?.kind}
>
  <div class="head">
    <h2 class="grow">{view === null ? t.starting : t.title(view.number, view.title)}</h2>
    <button
      class="btn quiet icon"
      aria-label={t.more}
      title={t.more}
      aria-haspopup="menu"
      disabled={view === null}
      data-testid="lesson-more"
      onclick={openMenu}
    >
      <Icon name="more" />
    </button>
    <button
      class="btn quiet icon"
      aria-label={t.leave}
      title={t.leave}
      data-testid="lesson-leave"
      onclick={() => live(() => leaveLesson(app))}
    >
      <Icon name="close" size={14} />
    </button>
  </div>
  <div class="progress" aria-hidden="true">
    {#each { length: progress.length }, at (at)}<i class={{ reached: at <= progress.at }}></i>{/each}
  </div>
  {#key index}
    <!-- svelte-ignore a11y_no_noninteractive_tabindex (a scrolling region must be reachable by keyboard) -->
    <div class="body scroll" tabindex="0" role="group" aria-label={page === undefined ? t.starting : heading}>
      {#if page === undefined}
        <h3>{view?.question ?? t.starting}</h3>
        {#if view !== null && !interrupted}<SetupProgress {view} />{/if}
      {:else}
        <h3 {@attach reveal}>{heading}</h3>
        {#if lesson.isEarlier && page.kind === "step"}<p class="small muted">{t.earlier}</p>{/if}
        {#if lesson.isRebuilt}<p class="small muted" data-testid="lesson-rebuilt">{t.rebuilt}</p>{/if}
        {#if page.kind === "step"}
          <StepPage step={page} />
        {:else if page.kind === "question"}
          <Choices question={page} assessed />
        {:else}
          <EndPage end={page} {attempt} />
        {/if}
      {/if}
    </div>
  {/key}
  {#if interrupted}
    <Interruption {problem} {difference} {mistyped} failedStage={view?.setup?.stages.at(-1)}>
      {@render resetButton("main")}
    </Interruption>
  {/if}
  {#if labs.moving && !resetting}<p class="note small muted" role="status">{t.switching}</p>{/if}
  {#if attempt.failure !== ""}<p class="note small bad" role="alert">{t.failed(attempt.failure)}</p>{/if}
  {#if view?.placeNotSaved !== undefined}
    <p class="note small warn" role="status">{t.placeNotSaved(view.placeNotSaved)}</p>
  {/if}
  <!-- Next comes first in the tab order, because it is what follows a page. -->
  <div class="foot">
    <button
      class={["btn", { main: complete, absent: page?.kind === "end" }]}
      disabled={!complete}
      data-testid="lesson-next"
      onclick={() => live(() => lesson.next())}
    >
      {t.next}
    </button>
    <span class="small muted" role="status">{position}</span>
    <button
      class="btn quiet"
      disabled={index <= 0}
      data-testid="lesson-back"
      data-repeatable
      onclick={() => lesson.back()}
    >
      {t.back}
    </button>
  </div>
  <div class="tools">
    {#if page?.kind === "step" && !lesson.isEarlier && (!interrupted || mistyped)}{@render resetButton("quiet")}{/if}
    <span class="grow"></span>
    {#if lesson.parts !== null}
      <label class="small muted" title={t.everythingHint}>
        <input type="checkbox" data-testid="lesson-everything" bind:checked={lesson.showsEverything} />{t.everything}
      </label>
    {/if}
  </div>
</div>

<style>
  .head {
    display: flex;
    align-items: center;
    padding: var(--s2) var(--s2) var(--s1) var(--s4);
  }
  h2 {
    color: var(--ink-2);
    font-weight: 500;
    overflow-wrap: anywhere;
  }
  h3 {
    font-size: var(--t-title);
    scroll-margin-top: var(--s4);
  }
  h3:focus-visible {
    box-shadow: none;
  }
  .progress {
    display: flex;
    gap: 3px;
    padding: 0 var(--s4) var(--s1);
  }
  .progress i {
    flex: 1;
    height: 3px;
    border-radius: 2px;
    background: var(--line-strong);
  }
  .progress .reached {
    background: var(--accent);
  }
  .body {
    flex: 1;
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s3);
    align-content: start;
    padding: var(--s3) var(--s4);
    overflow-wrap: anywhere;
  }
  .body:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  input {
    accent-color: var(--accent-fill);
  }
  .note {
    padding: var(--s2) var(--s4);
  }
  .foot {
    display: flex;
    flex-direction: row-reverse;
    align-items: center;
    justify-content: space-between;
    padding: var(--s2) var(--s4);
    border-top: 1px solid var(--line);
  }
  .tools,
  label {
    display: flex;
    align-items: center;
    gap: 0 6px;
  }
  .tools {
    flex: none;
    flex-wrap: wrap;
    min-height: 34px;
    padding: 0 var(--s4);
    border-top: 1px solid var(--line);
  }
  .absent {
    visibility: hidden;
  }
</style>
