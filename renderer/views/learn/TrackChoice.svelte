<!-- The tracks as radio buttons, each with the learner's progress. -->
<script lang="ts">
  import { useApp } from "../../state/app.svelte.ts";
  import { learnText as t } from "../../text/learn.ts";
  import { type Path, pathOf, progressOf, type Step } from "./path.ts";
  import { TRACK_IDS, TRACKS } from "./tracks.ts";

  const { installed }: { installed: readonly Step[] } = $props();
  const { preferences } = useApp();
  const STEPS: Readonly<Record<string, number>> = { ArrowRight: 1, ArrowDown: 1, ArrowLeft: -1, ArrowUp: -1 };
  const chosen = $derived(preferences.get("track"));

  /** Counted by kind, so that the total agrees with the lessons' numbers. */
  function countOf({ topics }: Path, kind: Step["kind"]): string {
    const { done, total } = progressOf(topics.flatMap(({ steps }) => steps.filter((step) => step.kind === kind)));
    return t.countOf(done, total, kind);
  }

  function onkeydown(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const to = (TRACK_IDS.indexOf(chosen) + step + TRACK_IDS.length) % TRACK_IDS.length;
    preferences.set("track", TRACK_IDS[to]!);
    event.currentTarget.querySelectorAll("button")[to]?.focus();
  }
</script>

<div class="tracks" role="radiogroup" aria-label={t.track} tabindex="-1" {onkeydown}>
  {#each TRACK_IDS as track (track)}
    {const path = $derived(pathOf(TRACKS[track], installed))}
    {const { done, total, minutesLeft } = $derived(path.progress)}
    <button
      role="radio"
      aria-checked={track === chosen}
      tabindex={track === chosen ? 0 : -1}
      data-testid="track-{track}"
      onclick={() => preferences.set("track", track)}
    >
      <b class="strong">{TRACKS[track].name}</b>
      <span class="goal small muted">{TRACKS[track].goal}</span>
      <span class="bar"><i style:width="{(100 * done) / Math.max(1, total)}%"></i></span>
      <span class="small muted">
        {countOf(path, "lesson")}, {countOf(path, "drill")}{minutesLeft > 0 ? `, ${t.left(minutesLeft)}` : ""}
      </span>
    </button>
  {/each}
</div>

<style>
  .tracks {
    display: grid;
    grid-template-columns: repeat(3, minmax(0, 1fr));
    gap: var(--s2);
  }
  button {
    display: flex;
    flex-direction: column;
    gap: var(--s1);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    background: var(--surface);
  }
  button:hover {
    background: var(--hover);
  }
  button[aria-checked="true"] {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
  button[aria-checked="true"] b {
    color: var(--accent);
  }
  button:focus-visible {
    border-radius: var(--radius);
  }
  .goal {
    flex: 1;
  }
  .bar {
    width: 100%;
    height: 4px;
    border-radius: 2px;
    background: var(--track);
    overflow: hidden;
  }
  i {
    display: block;
    height: 100%;
    background: var(--accent);
  }
  @container learn (max-width: 560px) {
    .tracks {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .goal {
      display: none;
    }
  }
</style>
