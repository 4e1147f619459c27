<!-- A teacher's overview of the results that learners have handed in. -->
<script lang="ts">
  import { OVERVIEW_FORMATS } from "../../core/contract/classroom/state.ts";
  import ChainMap from "../parts/ChainMap.svelte";
  import { chooseFiles } from "../parts/choose-file.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { Attempt } from "../state/attempt.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import { mapText } from "../text/practice-map.ts";
  import { save } from "../views/drills/files.ts";
  import FailuresTable from "./FailuresTable.svelte";
  import ResultsTable from "./ResultsTable.svelte";
  import Section from "./Section.svelte";
  import { ClassroomStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab } = app;
  const classroom = app.feature(ClassroomStore);
  const t = classText.overview;
  const clearing = new Attempt();
  const { overview, skipped, collecting } = $derived(classroom);
  const learners = $derived(overview?.rows.length ?? 0);
  let adder = $state<HTMLButtonElement>();

  async function add(): Promise<void> {
    const files = await chooseFiles(".json,.zip,.gz");
    if (files.length > 0) await classroom.collect(files);
  }

  function cancel(): void {
    adder?.focus();
    classroom.stopCollecting();
  }

  function clear(): void {
    adder?.focus();
    void clearing.run(() => classroom.clear());
  }
</script>

<Section title={t.title} testid="class-overview">
  {#snippet buttons()}
    <button class="btn" disabled={!lab.online} data-testid="class-collect" bind:this={adder} onclick={add}>
      {t.add}
    </button>
    {#if collecting !== null}
      <button class="btn quiet" onclick={cancel}>{t.cancel}</button>
    {:else if learners > 0 || skipped.length > 0}
      <button class="btn quiet" disabled={!lab.online} data-testid="class-clear" onclick={clear}>{t.clear}</button>
    {/if}
    <span class="muted small" role="status">
      {collecting !== null ? t.reading : learners > 0 ? t.learners(learners) : ""}
    </span>
    {#if collecting !== null}<span class="muted small">{t.of(collecting.done, collecting.all)}</span>{/if}
  {/snippet}
  {#if clearing.failure !== ""}<p class="bad" role="alert">{clearing.failure}</p>{/if}
  {#if skipped.length > 0}
    <div class="skipped small" role="alert" data-testid="class-skipped">
      <p class="strong warn">{t.skipped(skipped.length)}</p>
      <ul>
        {#each skipped as problem, at (at)}<li>{problem}</li>{/each}
      </ul>
    </div>
  {/if}
  {#if overview === undefined || learners === 0}
    <p class="muted small">{t.none} <code class="nowrap">{t.command}</code></p>
  {:else}
    {#if overview.classes.length > 0}
      <label class="formats">
        {t.class}
        <select
          class="field"
          data-testid="class-choice"
          value={overview.shown}
          onchange={({ currentTarget }) => void classroom.choose(currentTarget.value)}
        >
          {#each overview.classes as { name, title } (name)}<option value={name}>{title}</option>{/each}
          <option value="">{t.allResults}</option>
        </select>
      </label>
    {/if}
    <div class="formats">
      <span class="muted small">{t.export}</span>
      {#each OVERVIEW_FORMATS as format (format)}
        {const label = $derived(t.exportAs(t.formats[format]))}
        <button
          class="btn"
          aria-label={label}
          disabled={!lab.online}
          data-testid="overview-{format}"
          onclick={() => save(app, label, lab.call("class.overview", { format, class: overview.shown }))}
        >
          {t.formats[format]}
        </button>
      {/each}
      <span class="muted small">{t.selfReported}</span>
    </div>
    {#if overview.map.some(({ incidents }) => incidents.length > 0)}
      <h3>{mapText.ofClass.title}</h3>
      <ChainMap map={overview.map} ofClass />
    {/if}
    {#if overview.failures.length > 0}<FailuresTable failures={overview.failures} />{/if}
    <ResultsTable {overview} />
    {#each overview.notes as note, at (at)}<p class="muted small">{note}</p>{/each}
  {/if}
</Section>

<style>
  .skipped {
    display: grid;
    gap: var(--s1);
    max-width: 760px;
    padding: var(--s2) var(--s3);
    border-radius: var(--radius);
    background: var(--warn-soft);
  }
  h3 {
    margin-top: var(--s2);
  }
  select {
    max-width: 100%;
  }
  .formats {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
</style>
