<!-- Asks for an exam's settings, or for a code that contains them. -->
<script lang="ts">
  import { onMount, untrack } from "svelte";
  import { DRILL_TOPICS } from "../../../core/contract/drills/topics.ts";
  import { parseExamCode } from "../../../core/contract/drills/exam-code.ts";
  import { type ExamSettings } from "../../../core/contract/drills/exam.ts";
  import Dialog from "../../parts/Dialog.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { topicNames } from "../../text/catalog.ts";
  import { examText as t } from "../../text/exam.ts";

  const { code, onclose }: { code: string; onclose: () => void } = $props();
  const { drills, lab, preferences } = useApp();
  const numbers = (...all: number[]) =>
    all
      .filter((one, at) => all.indexOf(one) === at)
      .sort((a, b) => a - b)
      .map((one) => [String(one), String(one)] as const);

  let typed = $state(untrack(() => code));
  let chosen = $state.raw<ExamSettings>({
    tasks: 5,
    level: 3,
    topic: "",
    seed: 0,
    kubernetes: preferences.get("track") === "cka",
  });
  let failure = $state("");
  const fromCode = $derived(parseExamCode(typed));
  // Ten digits or more are a mistyped code rather than a seed.
  const seed = $derived(/^\d{0,9}$/.test(typed.trim()) ? Number(typed) : undefined);
  const wrong = $derived(fromCode === undefined && seed === undefined);
  const settings = $derived(fromCode === undefined ? { ...chosen, seed: seed ?? 0 } : { fingerprint: 0, ...fromCode });
  const fitting = $derived(
    drills.all.filter(
      ({ examined, level, topic, kubernetes }) =>
        examined &&
        level <= settings.level &&
        (settings.topic === "" || topic === settings.topic) &&
        (settings.kubernetes !== true || kubernetes === true),
    ).length,
  );
  const blocked = $derived(wrong || !lab.online || (fromCode === undefined && fitting === 0));

  onMount(() => void drills.load());

  async function create(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (blocked) return;
    try {
      await drills.createExam(settings);
      onclose();
    } catch (error) {
      failure = error instanceof Error ? error.message : String(error);
    }
  }
</script>

<Dialog title={t.title} wide {onclose}>
  <p class="muted small">{t.about}</p>
  <form onsubmit={create} oninput={() => (failure = "")}>
    <fieldset class="settings" disabled={fromCode !== undefined}>
      <span>{t.tasks}</span><Segments
        label={t.tasks}
        choices={numbers(1, 3, 5, 8, settings.tasks)}
        value={String(settings.tasks)}
        onchange={(one) => (chosen = { ...chosen, tasks: Number(one) })}
      />
      <span>{t.level}</span><Segments
        label={t.level}
        choices={numbers(1, 2, 3, 4, 5)}
        value={String(settings.level)}
        onchange={(one) => (chosen = { ...chosen, level: Number(one) })}
      />
      <label for="exam-topic">{t.topic}</label>
      <select
        class="field"
        id="exam-topic"
        bind:value={() => settings.topic, (topic) => (chosen = { ...chosen, topic })}
      >
        <option value="">{t.allTopics}</option>
        {#each DRILL_TOPICS as one (one)}<option value={one}>{topicNames[one]}</option>{/each}
      </select>
      <label class="option">
        <input
          type="checkbox"
          bind:checked={() => settings.kubernetes === true, (kubernetes) => (chosen = { ...chosen, kubernetes })}
        />{t.kubernetes}
      </label>
    </fieldset>
    <div class="settings">
      <label for="exam-code">{t.code}</label>
      <input
        class="field mono"
        id="exam-code"
        autocomplete="off"
        spellcheck="false"
        aria-invalid={wrong}
        aria-describedby="exam-code-hint"
        bind:value={typed}
      />
      <p id="exam-code-hint" class={["small", { muted: !wrong, bad: wrong }]}>
        {wrong ? t.codeWrong : fromCode === undefined ? t.codeHint : t.fromCode}
      </p>
    </div>
    {#if failure !== ""}<p class="bad" role="alert">{failure}</p>{/if}
    <div class="go">
      <span class="small muted grow" role="status">
        {drills.loaded && fromCode === undefined ? t.fitting(fitting) : ""}
      </span>
      <button class="btn main" disabled={blocked} data-testid="exam-draw">{t.draw}</button>
    </div>
  </form>
</Dialog>

<style>
  form {
    display: grid;
    gap: var(--s3);
  }
  .settings {
    display: grid;
    grid-template-columns: 96px 1fr;
    align-items: center;
    justify-items: start;
    gap: var(--s2) var(--s4);
    margin: 0;
    padding: 0;
    border: 0;
  }
  fieldset:disabled {
    opacity: 0.7;
  }
  .option,
  .settings p {
    grid-column: 2;
  }
  .option,
  .go {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
