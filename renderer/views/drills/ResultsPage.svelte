<!-- All stored exams and attempts, also those at drills that are no longer installed. -->
<script lang="ts">
  import Empty from "../../parts/Empty.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { resultsText as t } from "../../text/results.ts";
  import Page from "./Page.svelte";
  import ResultList from "./ResultList.svelte";
  import { ResultsStore } from "./results.svelte.ts";

  const app = useApp();
  const { drills } = app;
  const results = app.feature(ResultsStore).keepLoaded();
</script>

<Page label={t.title} testid="results">
  <h2>{t.title}</h2>
  <div class="buttons">
    <button class="btn" data-testid="results-back" onclick={() => (drills.showsResults = false)}>{t.back}</button>
  </div>
  {#if results.list.failure !== ""}
    <Empty title={t.failed} hint={results.list.failure} />
  {:else if results.list.value?.length === 0}
    <Empty title={t.none} hint={t.noneHint} />
  {/if}
  {#if results.exams.length > 0}
    <h3>{t.exams}</h3>
    <ResultList label={t.exams} results={results.exams} />
  {/if}
  {#if results.attempts.length > 0}
    <h3>{t.attempts}</h3>
    <ResultList label={t.attempts} results={results.attempts} />
  {/if}
</Page>
