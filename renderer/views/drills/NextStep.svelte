<!-- What to do after a debrief: the next drill, the lesson that leads to this one, or another attempt. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { LessonSummary } from "../../../core/contract/lessons/state.ts";
  import { nextDrill } from "../../../core/contract/drills/next-drill.ts";
  import { drillNameOf, SCENARIOS } from "../../../core/contract/rehearsal/state.ts";
  import { startLessonAfterDrill } from "../../actions/drills.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import { attempt } from "./attempt.ts";

  interface Props {
    readonly name: string;
    readonly passed: boolean;
    /** Absent for an exam task. */
    readonly seed?: number;
    /** The result is opened again, so its lab is gone, and its drill may be gone too. */
    readonly isStored: boolean;
  }
  const { name, passed, seed, isStored }: Props = $props();
  const app = useApp();
  const { drills, lab } = app;
  const t = drillsText.debrief;
  let lessons = $state.raw<readonly LessonSummary[]>([]);
  let busy = $state(false);
  const lesson = $derived(lessons.find(({ drill, problem }) => drill === name && problem === ""));
  // A rehearsal is not in the list, and has no next drill.
  const listed = $derived(drills.all.find((one) => one.name === name));
  const isRehearsal = $derived(listed === undefined && SCENARIOS.some((one) => drillNameOf(one) === name));
  const candidates = $derived(drills.all.filter(({ best, problem }) => problem === "" && best?.passed !== true));
  const next = $derived(passed && listed !== undefined ? nextDrill(candidates, listed) : undefined);
  const learn = $derived(!passed && lesson !== undefined && !lesson.completed);
  const disabled = $derived(busy || !lab.online);
  const upcoming = $derived(seed === undefined || isStored ? undefined : next?.name);
  const isGone = $derived(isStored && listed === undefined);

  $effect(() => (upcoming === undefined ? undefined : drills.prepare(upcoming)));

  onMount(() => {
    // Without the list, the page only lacks one suggestion.
    lab.call("lessons.list", {}).then(
      (reply) => (lessons = reply.lessons),
      () => undefined,
    );
  });

  async function go(what: string, action: Promise<void>): Promise<void> {
    busy = true;
    await attempt(app, what, action);
    busy = false;
  }

  const start = (drill: string, chosen = 0): Promise<void> =>
    drills.drill?.phase === "over"
      ? drills.again(chosen, drill === name && !isStored ? undefined : drill)
      : drills.start(drill, chosen);

  async function takeLesson(lessonName: string): Promise<void> {
    const reloads = drills.shown;
    await drills.leaveForLesson(lessonName);
    if (!reloads) startLessonAfterDrill(app);
  }
</script>

<h3>{t.next}</h3>
{#if isGone}<p class="muted">{t.drillGone}</p>{/if}
{#if listed !== undefined && (next !== undefined || !passed)}
  <p class="muted">{passed ? t.nextPassed : learn ? t.nextLearn : t.nextFailed}</p>
{/if}
<div class="buttons" data-testid="debrief-next">
  {#if next !== undefined}
    <button class="btn main" {disabled} data-testid="drill-next" onclick={() => go(t.next, start(next.name))}>
      {t.nextDrill(next.title)}
    </button>
  {/if}
  {#if lesson !== undefined}
    <button
      class={["btn", { main: learn }]}
      {disabled}
      data-testid="drill-lesson"
      onclick={() => go(t.next, takeLesson(lesson.name))}
    >
      {t.nextLesson(lesson.number, lesson.title)}
    </button>
  {/if}
  {#if isRehearsal}
    <button
      class="btn main"
      {disabled}
      data-testid="drill-runbook"
      onclick={() => go(t.toRunbook, drills.leaveForBackups())}
    >
      {t.toRunbook}
    </button>
  {:else if !isGone}
    <button class={["btn", { main: !passed && !learn }]} {disabled} onclick={() => go(t.newSeed, start(name))}>
      {t.newSeed}
    </button>
  {/if}
  {#if seed !== undefined && !isGone}
    <button class="btn" {disabled} data-testid="drill-again" onclick={() => go(t.again, start(name, seed))}>
      {isRehearsal ? t.rehearseAgain : t.again}
    </button>
  {/if}
  <span class="small muted" role="status">{busy ? t.starting : ""}</span>
</div>
