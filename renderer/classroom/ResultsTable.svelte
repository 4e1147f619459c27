<!-- Who passed what: a row for each learner, and a column for each lesson, drill and exam. -->
<script lang="ts">
  import { SvelteSet } from "svelte/reactivity";
  import type { Overview } from "../../core/contract/classroom/state.ts";
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { classText } from "../text/classroom.ts";
  import { kindOf, titleOf } from "./items.ts";

  const { overview }: { overview: Overview } = $props();
  const app = useApp();
  const t = classText.overview;
  const id = $props.id();
  /** A large class has tens of thousands of cells, so a later row gets its cells when it comes near the view. */
  const FIRST_ROWS = 16;
  const reached = new SvelteSet<number>();

  function watchRows(frame: HTMLElement): () => void {
    void overview.rows;
    const observer = new IntersectionObserver(
      (entries) => {
        for (const { isIntersecting, target } of entries)
          if (isIntersecting) reached.add((target as HTMLTableRowElement).sectionRowIndex);
      },
      { root: frame, rootMargin: "20% 0px" },
    );
    for (const row of frame.querySelectorAll("tbody tr")) observer.observe(row);
    return () => observer.disconnect();
  }
</script>

<h3><span {id}>{t.table}</span> <span class="muted small">{t.legend}</span></h3>
<!-- svelte-ignore a11y_no_noninteractive_tabindex (it must be focusable to scroll by keyboard) -->
<div class="frame scroll" role="region" aria-labelledby={id} tabindex="0" {@attach watchRows}>
  <table data-testid="class-results">
    <thead class="small">
      <tr>
        <th scope="col">{t.learner}</th>
        {#each overview.columns as { kind, name }, at (at)}
          <th scope="col">
            <div class="muted">{kindOf(app, kind, name)}</div>
            {titleOf(app, kind, name)}
          </th>
        {/each}
      </tr>
    </thead>
    <tbody>
      {#each overview.rows as { learner, cells }, row (row)}
        <tr>
          <th scope="row">{learner}</th>
          {#each row < FIRST_ROWS || reached.has(row) ? cells : [] as cell, at (at)}
            <td>
              {#if cell === null}
                <span class="unseen">{t.noResult}</span>
              {:else if overview.columns[at]?.kind === "lesson"}
                <span class="unseen">{classText.item.completed}:</span>
                {cell.score}
              {:else}
                <span class="result {cell.passed ? 'good' : 'bad'}">
                  <Icon name={cell.passed ? "check" : "close"} />
                  <span class="unseen">{cell.passed ? t.passed : t.notPassed}:</span>
                  {cell.score}
                </span>
              {/if}
            </td>
          {:else}
            <td colspan={cells.length}></td>
          {/each}
        </tr>
      {/each}
    </tbody>
    <tfoot class="muted small">
      <tr>
        <th scope="row">{t.passed}</th>
        {#each overview.columns as { passed }, at (at)}<td>{t.of(passed, overview.rows.length)}</td>{/each}
      </tr>
    </tfoot>
  </table>
</div>

<style>
  h3 {
    margin-top: var(--s2);
  }
  h3 .muted {
    margin-left: var(--s1);
    font-weight: 400;
  }
  .frame {
    position: relative;
    width: fit-content;
    max-width: 100%;
    max-height: 60vh;
    border: 1px solid var(--line);
    border-radius: var(--radius);
    background: var(--surface);
  }
  table {
    border-spacing: 0;
    overflow-wrap: break-word;
  }
  th,
  td {
    min-width: 120px;
    max-width: 200px;
    padding: var(--s1) var(--s3);
    text-align: left;
    font-weight: 400;
  }
  th {
    position: sticky;
    background: var(--surface);
  }
  thead th {
    top: 0;
    z-index: 1;
    vertical-align: top;
  }
  th:first-child {
    left: 0;
    min-width: 160px;
  }
  thead th:first-child {
    z-index: 2;
  }
  thead th,
  tbody tr > * {
    border-bottom: 1px solid var(--line);
  }
  .result {
    display: flex;
    align-items: center;
    gap: var(--s1);
    white-space: nowrap;
  }
</style>
