<!-- Asks for an exam's number of tasks, level and topic. -->
<script lang="ts">
  import { DRILL_TOPICS, type ExamSettings } from "../../../core/contract/drills.ts";
  import { act } from "../../actions/act.ts";
  import Dialog from "../../parts/Dialog.svelte";
  import Segments from "../../parts/Segments.svelte";
  import { drills, lab } from "../../state/app.ts";
  import { drillsText } from "../../text/drills.ts";

  const { onclose }: { onclose: () => void } = $props();
  const t = drillsText.exam;
  const numbers = (...all: number[]) => all.map((one) => [String(one), String(one)] as const);
  let tasks = $state("5");
  let level = $state("3");
  let topic = $state<ExamSettings["topic"]>("");
  const fitting = $derived(
    drills.all.filter((one) => one.examined && one.level <= Number(level) && (topic === "" || one.topic === topic))
      .length,
  );

  function draw(): void {
    act(t.draw, "drill.exam", { tasks: Number(tasks), level: Number(level), topic, seed: 0 });
    onclose();
  }
</script>

<Dialog title={t.title} {onclose}>
  <p class="muted small">{t.about}</p>
  <div class="wish">
    <span>{t.tasks}</span><Segments
      label={t.tasks}
      choices={numbers(1, 3, 5, 8)}
      value={tasks}
      onchange={(one) => (tasks = one)}
    />
    <span>{t.level}</span><Segments
      label={t.level}
      choices={numbers(1, 2, 3, 4, 5)}
      value={level}
      onchange={(one) => (level = one)}
    />
    <label for="exam-topic">{t.topic}</label>
    <select class="field" id="exam-topic" bind:value={topic}>
      {#each ["", ...DRILL_TOPICS] as const as one (one)}<option value={one}>{t.topics[one]}</option>{/each}
    </select>
  </div>
  <div class="go">
    <span class="small muted grow" role="status">{t.fitting(fitting)}</span>
    <button class="btn main" disabled={fitting === 0 || !lab.online} data-testid="exam-draw" onclick={draw}>
      {t.draw}
    </button>
  </div>
</Dialog>

<style>
  .wish {
    display: grid;
    grid-template-columns: auto 1fr;
    align-items: center;
    justify-items: start;
    gap: var(--s2) var(--s4);
  }
  .go {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
</style>
