<!-- What the salvaged snapshot has and lacks, and what to do with it. -->
<script lang="ts">
  import type { SalvagedFile, SalvageSummary } from "../../../../core/contract/diagnosis/commands.ts";
  import type { Cause } from "../../../../core/contract/diagnosis/report.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { Attempt } from "../../../state/attempt.svelte.ts";
  import { diagnosisText } from "../../../text/diagnosis.ts";
  import Verdict from "../Verdict.svelte";
  import { advisesSalvage } from "./advice.ts";
  import Card from "./Card.svelte";
  import Columns from "./Columns.svelte";
  import Steps from "./Steps.svelte";
  import { DiagnosisStore } from "./store.svelte.ts";
  import { saveSalvaged } from "./transfer.ts";

  const { report, doubtfulKeys, causes = [] }: SalvageSummary & { causes: readonly Cause[] | undefined } = $props();
  const app = useApp();
  const { lab, screen } = app;
  const diagnosis = app.feature(DiagnosisStore);
  const t = diagnosisText.salvage;
  const attempt = new Attempt();
  const unlisted = $derived(doubtfulKeys - report.doubtfulKeys.length);

  function save(file: SalvagedFile): void {
    void attempt.run(async () => (await saveSalvaged(app, file)) && screen.notice(t.saved, "plain"));
  }
</script>

<Columns>
  <Verdict
    title={report.verdict}
    tone={report.exact && report.missing.length === 0 ? "good" : "warn"}
    testid="salvage-verdict"
  >
    <p>{t.facts(report)}</p>
    {#if causes.length > 0 && !causes.some(advisesSalvage)}<p class="strong">{t.notAdvised}</p>{/if}
    <div class="buttons">
      <button class="btn main" disabled={!lab.online} onclick={() => save("snapshot")}>
        <Icon name="save" size={14} />{t.save.snapshot}
      </button>
      <button class="btn" disabled={!lab.online} onclick={() => void attempt.run(() => diagnosis.openAsBackup(null))}>
        {diagnosisText.openAsBackup}
      </button>
      <button class="btn" disabled={!lab.online} onclick={() => save("report")}>{t.save.report}</button>
    </div>
    {#if attempt.failure !== ""}<p class="strong" role="alert">{attempt.failure}</p>{/if}
    <p class="small muted">{attempt.busy ? t.copying : t.temporary}</p>
  </Verdict>
  <Card title={t.sections.missing} tone="warn" sentences={report.missing} />
  <Card title={t.sections.warnings} tone="warn" sentences={report.warnings} />
  <Card title={t.sections.unused} tone="warn" sentences={report.unusedFiles} />
  <Steps title={t.next} steps={report.next} />
  {#snippet side()}
    <Card title={t.sections.sources} sentences={report.sources} />
    {#if doubtfulKeys > 0}
      <Card title={t.doubtful(doubtfulKeys)} tone="warn">
        <ul class="small">
          {#each report.doubtfulKeys as { key, object, doubt }, at (at)}
            <li><span class="grow" title={key}>{object || key}</span><span class="muted">{t.doubts[doubt]}</span></li>
          {/each}
        </ul>
        {#if unlisted > 0}<p class="small muted">{t.more(unlisted)}</p>{/if}
      </Card>
    {/if}
  {/snippet}
</Columns>

<style>
  .buttons,
  li {
    display: flex;
    flex-wrap: wrap;
    gap: var(--s2);
  }
  li + li {
    margin-top: var(--s1);
  }
</style>
