<!-- One cause: the risk, the evidence, what not to do, the fix and its drill. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Cause } from "../../../../core/contract/diagnosis/report.ts";
  import { startDrill } from "../../../actions/learn.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Prose from "../Prose.svelte";
  import Verdict from "../Verdict.svelte";
  import Card from "./Card.svelte";
  import EvidenceList from "./EvidenceList.svelte";
  import Steps from "./Steps.svelte";

  /** `others` counts the causes that follow it, and `children` are further buttons. */
  const { cause, others = 0, children }: { cause: Cause; others?: number; children?: Snippet } = $props();
  const app = useApp();
  const { drills, lab } = app;
  /** More would push what not to do off the first screen. */
  const EVIDENCE_SHOWN = 3;
  // With --drills, the catalog may lack it.
  const drill = $derived(drills.all.find(({ name }) => name === cause.drill));
</script>

<Verdict title={cause.summary} tone={cause.dataAtRisk === "yes" ? "bad" : "warn"} testid="diagnosis-verdict">
  <p>
    {#if cause.harmless !== true || cause.dataAtRisk === "no"}<b class="strong">{t.risks[cause.dataAtRisk]}</b>{/if}
    <Prose text={cause.risk} />
  </p>
  <div class="buttons">
    {@render children?.()}
    {#if drill !== undefined}
      <button
        class="btn"
        title={t.practiceHint(drill.title)}
        disabled={!lab.online || drills.drill === undefined}
        onclick={() => startDrill(app, drill)}
      >
        <Icon name="play" size={14} />{t.practice}
      </button>
    {/if}
    {#if cause.members.length > 0}<span class="small muted">{t.affected(cause.members)}</span>{/if}
    {#if others > 0}<span class="small muted">{t.moreCauses(others)}</span>{/if}
  </div>
</Verdict>
<Card title={t.evidence}>
  <EvidenceList evidence={cause.evidence.slice(0, EVIDENCE_SHOWN)} />
  {#if cause.evidence.length > EVIDENCE_SHOWN}
    <details>
      <summary class="small muted">{t.moreEvidence(cause.evidence.length - EVIDENCE_SHOWN)}</summary>
      <EvidenceList evidence={cause.evidence.slice(EVIDENCE_SHOWN)} />
    </details>
  {/if}
</Card>
<Card title={t.avoid} tone="bad" sentences={cause.avoid} />
<Steps title={t.fix} steps={cause.fix} />

<style>
  details[open] summary {
    margin-bottom: var(--s2);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
</style>
