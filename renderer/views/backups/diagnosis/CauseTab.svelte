<!-- The hosts' chains, and the most likely cause beside what shows it. Other causes and symptoms are folded. -->
<script lang="ts">
  import { onMount } from "svelte";
  import type { DiagnosisReport } from "../../../../core/contract/diagnosis/report.ts";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Verdict from "../Verdict.svelte";
  import { advisesSalvage } from "./advice.ts";
  import Card from "./Card.svelte";
  import CauseDetails from "./CauseDetails.svelte";
  import Chains from "./Chains.svelte";
  import { isHealthy } from "./chains.ts";
  import Columns from "./Columns.svelte";
  import Directories from "./Directories.svelte";
  import EvidenceCard from "./EvidenceCard.svelte";
  import EvidenceList from "./EvidenceList.svelte";
  import LogTimeline from "./LogTimeline.svelte";
  import Steps from "./Steps.svelte";
  import { DiagnosisStore } from "./store.svelte.ts";

  const { report }: { report: DiagnosisReport } = $props();
  const app = useApp();
  const { drills, lab } = app;
  const diagnosis = app.feature(DiagnosisStore);
  const { chains = [], causes, symptoms, logs, directories } = $derived(report);
  const hasChains = $derived(chains.length > 0);
  const advised = $derived(causes.some(advisesSalvage));

  onMount(() => {
    drills.follow();
    void drills.load();
  });
</script>

{#snippet salvage()}
  {#if directories.length > 0}
    <button
      class={["btn", { main: advised && causes[0]?.dataAtRisk === "yes" }]}
      title={t.salvage.hint}
      disabled={!lab.online}
      onclick={() => void diagnosis.salvage()}
    >
      {t.salvage.start}
    </button>
  {:else if advised}
    <button class="btn" disabled={!lab.online} onclick={() => void diagnosis.choose("directory")}>
      {t.salvage.needsDirectory}
    </button>
  {/if}
{/snippet}

{#snippet platform()}
  {#if report.platform !== undefined}<span class="small muted">{t.platform(report.platform)}</span>{/if}
{/snippet}

{#snippet drawnChains()}<Chains {chains} first={causes[0]} />{/snippet}

<Columns top={hasChains ? drawnChains : undefined}>
  {#if causes[0] === undefined}
    <Verdict title={report.verdict} tone={isHealthy(report) ? "good" : "muted"} testid="diagnosis-verdict">
      {@render salvage()}
      {@render platform()}
    </Verdict>
    {#if report.next !== undefined}<Steps title={t.nextStep} steps={[report.next]} />{/if}
  {:else}
    <CauseDetails
      cause={causes[0]}
      headline={hasChains ? report.verdict : causes[0].summary}
      others={causes.length - 1}
      withEvidence={!hasChains}
    >
      {@render salvage()}{@render platform()}
    </CauseDetails>
  {/if}
  {#each causes.slice(1) as cause, at (at)}
    <details>
      <summary>{t.otherCause(cause)}</summary>
      <div><CauseDetails {cause} /></div>
    </details>
  {/each}
  {#if symptoms.length > 0}
    <details open={causes.length === 0 && !hasChains}>
      <summary class="muted">{t.symptoms(symptoms.length)}</summary>
      <div>
        {#each symptoms as { summary, count, evidence }, at (at)}
          <p>{summary} <span class="small muted">{t.times(count)}</span></p>
          <EvidenceList {evidence} />
        {/each}
      </div>
    </details>
  {/if}
  {#snippet side()}
    <!-- The chains take the height that the evidence would have above the fix. -->
    {#if hasChains && causes[0] !== undefined}<EvidenceCard evidence={causes[0].evidence} />{/if}
    {#each chains as { host, warnings }, at (at)}
      <Card title={t.chain.warnings(host)} tone="warn" sentences={warnings} />
    {/each}
    {#if logs.length > 0}<LogTimeline {logs} {causes} />{/if}
    {#if directories.length > 0}<Directories {report} />{/if}
    <Card title={t.notes} sentences={report.notes} />
  {/snippet}
</Columns>

<style>
  summary {
    width: fit-content;
    padding-inline: var(--s1);
  }
  details div {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    padding: var(--s2) 0 0 var(--s4);
  }
</style>
