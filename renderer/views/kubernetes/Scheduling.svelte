<!-- The scheduler's latest decision for a pod, as it reported it: each node with its rejection or its score. -->
<script lang="ts">
  import type { PodPlacement } from "../../../core/contract/kubernetes/state.ts";
  import { clock } from "../../derive/format.ts";
  import { useApp } from "../../state/app.svelte.ts";
  import { objectsText } from "../../text/objects.ts";
  import { whyNoDecision } from "./no-decision.ts";
  import { LiveAnswer } from "./object-page.svelte.ts";
  import { KubernetesStore } from "./store.svelte.ts";

  const { uid, pod }: { uid: string; pod: PodPlacement } = $props();
  const app = useApp();
  const { lab } = app;
  const kubernetes = app.feature(KubernetesStore);
  const t = objectsText.scheduling;
  /** The report can arrive after the change in etcd, but not after the scheduler's next request. */
  const lastRequest = $derived(kubernetes.requests.findLast(({ agent }) => agent === "default-scheduler"));
  const answer = new LiveAnswer(
    app,
    () => lab.call("kubernetes.scheduling", { uid }),
    () => [uid, lastRequest],
  );
  const decision = $derived(answer.value);
</script>

{#if decision === undefined}
  <p class={["small", { bad: answer.failure !== "" }]}>{answer.failure || objectsText.loading}</p>
{:else if decision === null}
  <p class="small" data-testid="scheduling"><b class="strong">{t.none}.</b> {whyNoDecision(pod, lab.state)}</p>
{:else}
  {const [outcome, why] = $derived(t.outcome(decision))}
  {const isScored = $derived(decision.outcome === "bound")}
  <div class="all small" data-testid="scheduling" data-outcome={decision.outcome}>
    <p>
      <b class={["strong", { warn: !isScored }]}>{outcome}</b>
      {why}
      {#if !isScored && pod.node !== ""}{t.boundByOther(pod.node)}{/if}
      <span class="faint nowrap">{t.by(decision.host, clock(decision.at))}</span>
    </p>
    {#if decision.victims.length > 0}
      <p data-testid="scheduling-victims">
        <b class="strong">{t.victims(decision.priority)}</b>
        {decision.victims.map(({ name, priority }) => t.victim(name, priority)).join(", ")}
      </p>
    {/if}
    {#if decision.nodes.length > 0}
      <table aria-label={t.table}>
        <thead class="micro faint">
          <tr>
            <th scope="col">{t.columns.node}</th>
            <th scope="col">{t.columns.verdict}</th>
            {#if isScored}
              {#each t.criteria as [name, label, title] (name)}<th scope="col" {title}>{label}</th>{/each}
            {:else}
              <th scope="col" colspan={t.criteria.length}>{t.columns.reason}</th>
            {/if}
          </tr>
        </thead>
        <tbody>
          {#each decision.nodes as verdict (verdict.node)}
            {const isChosen = $derived(isScored && verdict.node === decision.node)}
            <tr class={{ chosen: isChosen }} data-testid="scheduling-{verdict.node}">
              <th scope="row" class="strong">{verdict.node}</th>
              {#if "score" in verdict}
                <td class="verdict">
                  <span class={["badge", { good: isChosen }]}>{isChosen ? t.verdict.chosen : t.verdict.fits}</span>
                </td>
                {#each t.criteria as [name] (name)}
                  <td class={{ decisive: name === decision.decidedBy }}>
                    {t.value(name, { ...verdict.score, ...verdict.unrequested }[name])}
                  </td>
                {/each}
              {:else}
                {const { plugin, reasons, detail } = $derived(verdict.rejection)}
                <td class="verdict"><span class="badge bad">{t.verdict.rejected}</span></td>
                <td colspan={t.criteria.length}>
                  <b class="strong">{plugin}:</b>
                  {reasons.join(", ")}
                  {#if detail !== ""}<span class="muted">({detail})</span>{/if}
                </td>
              {/if}
            </tr>
          {/each}
        </tbody>
      </table>
    {/if}
    {#if decision.moreNodes > 0}<p class="muted">{t.moreNodes(decision.moreNodes)}</p>{/if}
    {#if isScored}<p class="muted micro">{t.simpler}</p>{:else}<p class="muted mono">{decision.message}</p>{/if}
  </div>
{/if}

<style>
  .all {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s1);
  }
  table {
    width: 100%;
    border-collapse: collapse;
  }
  th,
  td {
    padding: 3px 6px;
    border-bottom: 1px solid var(--line);
    text-align: left;
    vertical-align: top;
  }
  td {
    overflow-wrap: anywhere;
  }
  thead th {
    padding-block: 0;
    font-weight: 400;
  }
  tbody th,
  .verdict {
    width: 0;
    white-space: nowrap;
  }
  .chosen {
    background: var(--good-soft);
  }
  .decisive {
    font-weight: 700;
  }
</style>
