<!-- The last page of a lesson: its summary and sources, and where to go from here. -->
<script lang="ts">
  import { untrack } from "svelte";
  import type { LessonEndView } from "../../core/contract/lessons/state.ts";
  import { useApp } from "../state/app.svelte.ts";
  import type { Attempt } from "../state/attempt.svelte.ts";
  import { lessonText as t } from "../text/lessons.ts";
  import Markdown from "../views/drills/Markdown.svelte";
  import { LearnStore } from "../views/learn/store.svelte.ts";
  import { lessonAfter, TRACKS } from "../views/learn/tracks.ts";
  import { keepLessonLab, leaveForDrill, leaveLesson, startLesson } from "./start.ts";
  import { LessonStore } from "./store.svelte.ts";

  const { end, attempt }: { end: LessonEndView; attempt: Attempt } = $props();
  const app = useApp();
  const { drills, lab, preferences } = app;
  const lesson = app.feature(LessonStore);
  const learn = app.feature(LearnStore);
  const questions = $derived(lesson.view?.pages.filter((page) => page.kind === "question") ?? []);
  const right = $derived(questions.filter(({ choices, answers }) => choices[answers[0] ?? -1]?.correct).length);
  const drill = $derived(drills.all.find(({ name }) => name === end.drill));
  /** The list of drills may be slow or fail, and is needed only for the title. */
  const offersDrill = $derived(end.drill !== "" && !drills.absent && (!drills.loaded || drill !== undefined));
  const following = $derived(lessonAfter(TRACKS[preferences.get("track")], lesson.view?.name ?? "") ?? end.next?.name);
  /** Like the list of drills, the list of lessons may be slow, and is needed only for the title. */
  const summary = $derived([end.next, ...learn.lessons].find((one) => one?.name === following));
  /** The way to what the Learn page marks as next. */
  const recommended = $derived.by(() => {
    if (!learn.loaded) return "";
    const { kind, name } = learn.next ?? {};
    if (kind === "lesson" && name === following) return "following";
    return kind === "drill" && name === end.drill ? "drill" : "learn";
  });

  $effect(() => {
    void learn.changes;
    if (lab.online) untrack(() => void learn.load());
  });
</script>

{#snippet way(id: string, label: string, detail: string, go: () => Promise<void>)}
  <button
    class={["way", { recommended: id === recommended }]}
    data-testid="lesson-{id}"
    aria-disabled={attempt.busy}
    onclick={() => void attempt.run(go)}
  >
    <b class="strong">{label}</b>
    {#if detail !== ""}<span class="small muted">{detail}</span>{/if}
  </button>
{/snippet}

{#if questions.length > 0}<p class="muted" data-testid="lesson-score">{t.score(right, questions.length)}</p>{/if}
{#if end.notSaved !== ""}<p class="bad" role="alert">{t.notSaved(end.notSaved)}</p>{/if}
{#if end.summary !== ""}<Markdown text={end.summary} />{/if}
<div class="ways">
  {#if following !== undefined}
    {const detail = $derived(summary ? t.title(summary.number, summary.title) : "")}
    {@render way("following", t.nextLesson, detail, () => startLesson(app, following, { resume: true }))}
  {/if}
  {#if offersDrill}{@render way("drill", t.drill, drill?.title ?? "", () => leaveForDrill(app, end.drill))}{/if}
  {@render way("learn", t.toLearn, "", () => leaveLesson(app, "learn"))}
  {@render way("keep", t.keep, t.keepHint, () => keepLessonLab(app))}
</div>
{#if end.sources !== ""}
  <div class="small">
    <h4 class="strong">{t.sources}</h4>
    <Markdown text={end.sources} />
  </div>
{/if}

<style>
  .ways {
    display: grid;
    gap: var(--s2);
  }
  .way {
    display: grid;
    padding: 6px var(--s3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--raised);
  }
  .recommended {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  .way:hover {
    background: var(--hover);
  }
  h4 {
    margin-bottom: var(--s1);
    font-size: inherit;
  }
</style>
