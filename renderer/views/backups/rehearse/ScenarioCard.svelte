<!-- One scenario of a rehearsal: its buttons, the progress of an unattended run, and its results. -->
<script lang="ts">
  import type { ScenarioView } from "../../../../core/contract/rehearsal/commands.ts";
  import { SCENARIO_TITLES } from "../../../../core/contract/rehearsal/state.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { useApp } from "../../../state/app.svelte.ts";
  import { rehearsalText as t } from "../../../text/rehearsal.ts";
  import { capitalized } from "../../../text/wording.ts";
  import { inSettingsTerms } from "../control-terms.ts";

  interface Props {
    readonly view: ScenarioView;
    readonly namespace: string;
    readonly onrun: () => void;
    readonly onhand: () => void;
  }
  const { view, namespace, onrun, onhand }: Props = $props();
  const { lab } = useApp();
  const { scenario, whyNot, state: phase, steps, problem, results } = $derived(view);
  /** An unattended result comes first, because only that tests the runbook. */
  const deciding = $derived(results.find(({ outdated }) => !outdated));
  const title = $derived(SCENARIO_TITLES[scenario]);
  const busy = $derived(phase !== "idle");
</script>

{#snippet mark(passed: boolean)}
  <span class={passed ? "good" : "bad"} role="img" aria-label={passed ? t.passed : t.failed}>
    <Icon name={passed ? "check" : "close"} size={14} />
  </span>
{/snippet}
{#snippet stepList(all: ScenarioView["steps"])}
  <ol class="small">
    {#each all as step, at (at)}
      <li>
        {#if step.result === null}
          <span class="accent"><Icon name="arrow" size={14} /></span>
        {:else}
          {@render mark(step.result.problem === "")}
        {/if}
        <span>
          {step.title}{#if step.result?.problem}<span class="reason bad">{step.result.problem}</span>{/if}
        </span>
        <span class="muted nowrap">{step.result === null ? "" : t.seconds(step.result.seconds)}</span>
      </li>
    {/each}
  </ol>
{/snippet}

<div class="card" data-testid="scenario-{scenario}">
  <div class="head">
    <h3>{title}</h3>
    <span class="grow" role="status">
      {#if phase !== "idle"}
        <span class="badge accent">{t.states[phase]}</span>
      {:else if deciding !== undefined}
        <span class="badge {deciding.passed ? 'good' : 'bad'}">
          {t.badge(deciding)}
        </span>
      {/if}
    </span>
    {#if whyNot === ""}
      <!-- Not disabled while it runs, because the pressed button would lose the focus. -->
      <button class="btn" aria-label={t.runLabel(title)} aria-disabled={busy} disabled={!lab.online} onclick={onrun}>
        {t.run}
      </button>
      <button class="btn" aria-label={t.byHandLabel(title)} disabled={!lab.online} onclick={onhand}>{t.byHand}</button>
    {/if}
  </div>
  <p class="muted">
    {whyNot === ""
      ? t.scenarios[scenario](namespace)
      : (results.length > 0 ? t.whyNotAgain : t.whyNot)(inSettingsTerms(whyNot))}
  </p>
  {#if problem !== ""}<p class="small bad" role="alert">{capitalized(inSettingsTerms(problem))}</p>{/if}
  {#if busy && steps.length > 0}{@render stepList(steps)}{/if}
  {#each busy ? [] : results as result (`${result.mode} ${result.passed}`)}
    <details open={result === deciding && !result.passed}>
      <summary class="small muted">
        {t.details(result)}{#if result.outdated}<span class="reason warn">{t.outdated}</span>{/if}
      </summary>
      {#if result.steps.length > 0}
        {@render stepList(result.steps.map((one) => ({ title: one.title, result: one })))}
      {/if}
      <ul class="small">
        {#each result.checks as { id, name, passed, reason } (id)}
          <li>
            {@render mark(passed)}<span>{name}<span class="reason muted">{reason}</span></span>
          </li>
        {/each}
      </ul>
    </details>
  {/each}
</div>

<style>
  .card {
    display: grid;
    gap: var(--s2);
    padding: var(--s3) var(--s4);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  .head {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: var(--control);
  }
  ol,
  ul {
    display: grid;
    gap: var(--s1);
  }
  details ol,
  details ul {
    margin-top: var(--s2);
    padding-top: var(--s2);
    border-top: 1px solid var(--line);
  }
  li {
    display: grid;
    grid-template-columns: 14px minmax(0, 1fr) auto;
    gap: var(--s2);
  }
  li > :first-child {
    padding-top: 1px;
  }
  .reason {
    display: block;
  }
  summary {
    width: fit-content;
  }
  [aria-disabled="true"] {
    opacity: 0.55;
  }
</style>
