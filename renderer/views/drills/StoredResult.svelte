<!-- An attempt or an exam that is opened again. -->
<script lang="ts">
  import type { StoredResult } from "../../../core/contract/drills/results.ts";
  import Empty from "../../parts/Empty.svelte";
  import Loading from "../../parts/Loading.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { Query } from "../../state/query.svelte.ts";
  import { resultsText as t } from "../../text/results.ts";
  import Debrief from "./Debrief.svelte";
  import ExamResult from "./ExamResult.svelte";
  import ResultWithoutDebrief from "./ResultWithoutDebrief.svelte";

  const { id }: { id: string } = $props();
  const { drills, lab } = useApp();
  const query = new Query<StoredResult>();
  const result = $derived(query.value);

  lab.whileOnline(() => void query.run(() => lab.call("results.open", { id })));
</script>

{#snippet back()}
  <button class="btn" data-testid="result-back" onclick={() => (drills.resultId = "")}>{t.back}</button>
{/snippet}

{#if query.failure !== ""}
  <Empty title={t.failed} hint={query.failure}>{@render back()}</Empty>
{:else if result === null}
  <Loading title={t.loading} />
{:else if result.kind === "attempt" && result.details !== null}
  {const { task, report } = $derived(result.details)}
  <Debrief drill={{ name: result.drill, title: result.title, seed: result.seed, task }} {report} {id} leave={back} />
{:else if result.kind === "exam" && result.details !== null}
  {const { exam, debriefs } = $derived(result.details)}
  <ExamResult {exam} {result} stored={{ id, at: result.at, debriefs }} leave={back} />
{:else}
  <ResultWithoutDebrief {result} problem={result.problem} leave={back} />
{/if}
