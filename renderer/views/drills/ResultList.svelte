<!-- Stored attempts or exams, newest first. Each row opens its result. -->
<script lang="ts">
  import type { ResultSummary } from "../../../core/contract/drills/results.ts";
  import { showResult } from "../../actions/drills.ts";
  import { dateTime } from "../../derive/format.ts";
  import Icon from "../../parts/Icon.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { drillsText } from "../../text/drills.ts";
  import { resultsText as t } from "../../text/results.ts";

  interface Props {
    readonly label: string;
    readonly results: readonly ResultSummary[];
    /** All results are of one drill or exam, whose name is shown above the list. */
    readonly unnamed?: boolean;
  }
  const { label, results, unnamed = false }: Props = $props();
  const app = useApp();
</script>

<ul aria-label={label}>
  {#each results as result, at (at)}
    <li>
      <button data-testid="result-{result.id}" onclick={() => showResult(app, result.id)}>
        <span class="mark {result.passed ? 'good' : 'bad'}"><Icon name={result.passed ? "check" : "close"} /></span>
        <span class="score nowrap">{t.score(result)}</span>
        <span class="grow">
          {unnamed ? "" : t.name(result)}
          {#if result.kind === "exam" && result.interrupted}
            <span class="badge warn">{t.interrupted}</span>
          {:else if result.kind === "attempt" && !unnamed}
            <span class="small muted nowrap">
              {drillsText.pane.seed(result.seed)}
            </span>
          {/if}
        </span>
        <span class="small muted nowrap">{dateTime(result.at)}</span>
      </button>
    </li>
  {/each}
</ul>

<style>
  ul {
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  button {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 var(--s2);
    width: 100%;
    min-height: 36px;
    padding: var(--s1) var(--s3);
    border-radius: var(--radius);
    text-align: left;
    overflow-wrap: anywhere;
  }
  button:hover {
    background: var(--hover);
  }
  .mark {
    line-height: 0;
  }
  .score {
    min-width: 11.5em;
  }
  .grow > span {
    margin-left: var(--s1);
  }
</style>
