<!-- The evidence of a cause. All but its first lines are folded. -->
<script lang="ts">
  import type { Evidence } from "../../../../core/contract/diagnosis/report.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Card from "./Card.svelte";
  import EvidenceList from "./EvidenceList.svelte";

  const { evidence }: { evidence: readonly Evidence[] } = $props();
  /** More would push what not to do off the first screen. */
  const SHOWN = 3;
</script>

{#if evidence.length > 0}
  <Card title={t.evidence}>
    <EvidenceList evidence={evidence.slice(0, SHOWN)} />
    {#if evidence.length > SHOWN}
      <details>
        <summary class="small muted">{t.moreEvidence(evidence.length - SHOWN)}</summary>
        <EvidenceList evidence={evidence.slice(SHOWN)} />
      </details>
    {/if}
  </Card>
{/if}

<style>
  details[open] summary {
    margin-bottom: var(--s2);
  }
</style>
