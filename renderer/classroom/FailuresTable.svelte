<!-- The checks and questions that most learners failed. -->
<script lang="ts">
  import type { CommonFailure } from "../../core/contract/classroom/state.ts";
  import WithCode from "../parts/WithCode.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import { kindOf, titleOf } from "./items.ts";

  const SHOWN = 5;
  const { failures }: { failures: readonly CommonFailure[] } = $props();
  const app = useApp();
  const t = classText.overview;
  const id = $props.id();
  let all = $state(false);
</script>

<h3 {id}>{t.failures}</h3>
<table aria-labelledby={id} data-testid="class-failures">
  <thead class="muted small">
    <tr>
      <th scope="col">{t.failure}</th>
      <th scope="col" class="nowrap">{t.failed}</th>
      <th scope="col" class="nowrap right">{t.stillFailed}</th>
    </tr>
  </thead>
  <tbody>
    {#each all ? failures : failures.slice(0, SHOWN) as { kind, name, text, failed, stillFailed, attempted }, at (at)}
      <tr>
        <th scope="row">
          <WithCode {text} />
          <div class="muted small">{kindOf(app, kind, name)}: {titleOf(app, kind, name)}</div>
        </th>
        <td class="nowrap">
          <span class="bar"><span style:width="{(100 * failed) / attempted}%"></span></span>
          {t.of(failed, attempted)}
        </td>
        <td class="right">{stillFailed}</td>
      </tr>
    {/each}
  </tbody>
</table>
{#if failures.length > SHOWN}
  <div>
    <button class="btn quiet" aria-expanded={all} onclick={() => (all = !all)}>
      {all ? t.showFewer : t.showAll(failures.length)}
    </button>
  </div>
{/if}

<style>
  h3 {
    margin-top: var(--s2);
  }
  table {
    max-width: 760px;
    border-collapse: collapse;
  }
  th,
  td {
    padding: var(--s1) var(--s2) var(--s1) 0;
    border-bottom: 1px solid var(--line);
    font-weight: 400;
  }
  th:not(.right) {
    text-align: left;
  }
  .bar {
    display: inline-flex;
    width: 64px;
    height: 6px;
    margin-right: var(--s1);
    border-radius: 3px;
    overflow: hidden;
    background: var(--track);
  }
  .bar span {
    background: var(--bad);
  }
</style>
