<!-- The description of the drill that is selected in the catalog, with its seed and the button that starts it. -->
<script lang="ts">
  import type { DrillSummary } from "../../../core/contract/drills/state.ts";
  import { SEED_MAX } from "../../../core/contract/drills/exam.ts";
  import { span } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { catalogText as t } from "../../text/catalog.ts";
  import { text } from "../../text/index.ts";
  import { resultsText } from "../../text/results.ts";
  import Markdown from "./Markdown.svelte";
  import ResultList from "./ResultList.svelte";
  import { ResultsStore } from "./results.svelte.ts";

  const { drill }: { drill: DrillSummary } = $props();
  const app = useApp();
  const { drills, lab, screen } = app;
  const results = app.feature(ResultsStore).keepLoaded();
  const attempts = $derived(results.attempts.filter((one) => one.drill === drill.name));
  let seed = $state("");
  let starting = $state(false);
  const number = $derived(seed.trim() === "" ? 0 : Number(seed));
  const seedWrong = $derived(seed.trim() !== "" && !(/^\d+$/.test(seed.trim()) && number <= SEED_MAX));
  const blocked = $derived(starting || seedWrong || !lab.online);

  function start(name: string): void {
    starting = true;
    drills
      .start(name, number)
      .catch((error: unknown) =>
        screen.notice(text.notices.failed(t.start, error instanceof Error ? error.message : String(error))),
      )
      .finally(() => (starting = false));
  }
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="scroll about" role="region" tabindex="0" aria-label={t.why}>
  {#if drill.problem !== ""}
    <h2>{drill.title}</h2>
    <p class="bad">{t.problem}</p>
    <pre>{drill.problem}</pre>
  {:else}
    <h2>{drill.title}</h2>
    <p class="small muted">
      {t.levelOf(drill.level)}, {t.about(drill.minutes)}, {t.made(drill)}, {t.checksOf(drill.checks)},
      {t.hintsOf(drill.hints)}
    </p>
    <div>
      <button class="btn main" disabled={blocked} data-testid="drill-start" onclick={() => start(drill.name)}>
        {starting ? t.starting : t.start}
      </button>
    </div>
    <Markdown text={drill.why} />
    <p class="small muted">{drill.writes ? t.workload : t.noWorkload} {t.ownLab}</p>
    <p class="small">
      {drill.best === null ? t.notTried : t.best(drill.best.points, span(drill.best.seconds * 1000), drill.attempts)}
    </p>
    <details>
      <summary class="small muted" data-testid="drill-seed-show">
        {seed.trim() === "" ? t.chooseSeed : `${t.seed} ${seed}`}
      </summary>
      <label class="small">
        {t.seed}
        <input
          class="field"
          inputmode="numeric"
          bind:value={seed}
          data-testid="drill-seed"
          aria-invalid={seedWrong}
          onkeydown={({ key }) => key === "Enter" && !blocked && start(drill.name)}
        />
      </label>
      <p class={["small muted", { bad: seedWrong }]}>{seedWrong ? t.seedWrong : t.seedHint}</p>
    </details>
  {/if}
  {#if attempts.length > 0}
    <h3>{resultsText.attempts}</h3>
    <ResultList label={resultsText.attempts} results={attempts} unnamed />
  {/if}
</div>

<style>
  .about {
    display: grid;
    align-content: start;
    gap: var(--s3);
    padding: var(--s4);
    border-left: 1px solid var(--line);
    background: var(--surface);
  }
  .about:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  .btn {
    height: 32px;
    padding: 0 var(--s6);
    font-size: var(--t-body);
  }
  summary {
    width: fit-content;
  }
  label {
    display: block;
    margin-block: var(--s2);
  }
  pre {
    white-space: pre-wrap;
  }
  h2 {
    font-size: var(--t-title);
  }
</style>
