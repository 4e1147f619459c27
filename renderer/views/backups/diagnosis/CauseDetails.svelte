<!-- One cause: the risk, the evidence, what not to do, the fix and its drill. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import type { Cause } from "../../../../core/contract/diagnosis/report.ts";
  import { startDrill } from "../../../actions/learn.ts";
  import CodeText from "../../../parts/CodeText.svelte";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { diagnosisText as t } from "../../../text/diagnosis.ts";
  import Prose from "../Prose.svelte";
  import Verdict from "../Verdict.svelte";
  import Card from "./Card.svelte";
  import EvidenceCard from "./EvidenceCard.svelte";
  import Steps from "./Steps.svelte";

  interface Props {
    readonly cause: Cause;
    readonly headline?: string;
    /** how many causes follow it */
    readonly others?: number;
    /** false if the page shows the evidence elsewhere */
    readonly withEvidence?: boolean;
    /** further buttons */
    readonly children?: Snippet;
  }
  const { cause, headline = cause.summary, others = 0, withEvidence = true, children }: Props = $props();
  const app = useApp();
  const { drills, lab } = app;
  // With --drills, the catalog may lack it.
  const drill = $derived(drills.all.find(({ name }) => name === cause.drill));
</script>

<Verdict title={headline} tone={cause.dataAtRisk === "yes" ? "bad" : "warn"} testid="diagnosis-verdict">
  {#if !headline.includes(cause.summary)}
    <p><Prose text={cause.summary} /></p>
  {/if}
  {#if cause.link !== undefined}
    <p data-testid="diagnosis-place">
      <b class="strong">{t.chain.linkOn(cause.link, cause.host)}</b>
      {#if cause.place}
        <code><CodeText text={cause.place} /></code>
      {/if}
    </p>
  {/if}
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
{#if withEvidence}<EvidenceCard evidence={cause.evidence} />{/if}
<Card title={t.avoid} tone="bad" sentences={cause.avoid} />
<Steps title={t.fix} steps={cause.fix} />

<style>
  code {
    margin-left: var(--s1);
  }
  .buttons {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2);
  }
</style>
