<!-- "What does this survive?": a one-sentence answer, and a row for the loss of each zone and each host. -->
<script lang="ts">
  import type { SurvivalTable } from "../../../core/contract/survival/state.ts";
  import Term from "../../glossary/Term.svelte";
  import { copy } from "../../parts/copy.ts";
  import Empty from "../../parts/Empty.svelte";
  import Icon from "../../parts/Icon.svelte";
  import NoEtcd from "../../parts/NoEtcd.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import { text } from "../../text/index.ts";
  import { survivalText as t } from "../../text/survival.ts";
  import LossRows from "./LossRows.svelte";
  import { survivalMarkdown } from "./markdown.ts";
  import { SurvivalStore } from "./store.svelte.ts";

  const app = useApp();
  const { lab, screen } = app;
  const survival = app.feature(SurvivalStore);
  const isConcealed = $derived(lab.state?.lab.concealed === true);
  const isLive = $derived(lab.connected && !isConcealed && !lab.bare);
  const displayed = $derived(survival.displayed);
  const columns = $derived(
    displayed?.table.rows[0]?.predicted.api === undefined
      ? (["writes", "reads"] as const)
      : (["writes", "reads", "api"] as const),
  );

  function copyTable(table: SurvivalTable): void {
    copy(
      app,
      survivalMarkdown(table, columns, (row) => (survival.isObserved(row) ? survival.observed : null)),
    );
  }

  survival.forgetUnlessTrying();
  $effect(() => () => survival.forgetUnlessTrying());
  lab.whileConnected(
    () => (isLive ? survival.poll() : undefined),
    () => [isLive, survival.off],
  );
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (the keyboard must be able to scroll it) -->
<section class="scroll grow" data-testid="survival" aria-label={text.cluster.survivalQuestion} tabindex="0">
  {#if lab.past !== null}
    <Empty title={t.past} hint={t.pastHint} />
  {:else if isConcealed}
    <Empty title={t.concealed} hint={t.concealedHint} />
  {:else if lab.bare}
    <NoEtcd />
  {:else if displayed === null}
    <Empty title={survival.problem === "" ? t.loading : t.failed(survival.problem)} />
  {:else}
    <header>
      <h2>{text.cluster.survivalQuestion}</h2>
      <span class="small" role="status" data-testid="survival-age">
        {#if displayed.triedAt !== undefined}{survival.isTrying ? t.trying : t.recovering}{/if}
      </span>
      <button class="btn quiet" onclick={() => copyTable(displayed.table)}>
        <Icon name="copy" size={14} />{t.copy}
      </button>
    </header>
    <p class="answer" data-testid="survival-answer">{displayed.table.answer}</p>
    {#if survival.problem !== ""}<p class="bad small" role="alert">{t.failed(survival.problem)}</p>{/if}
    <table aria-label={t.table}>
      <thead>
        <tr>
          <th scope="col" class="subject">{t.lost}</th>
          {#each columns as column (column)}
            <th scope="col">
              {#if column === "reads"}<Term id="linearizable" label={t.columns.reads} />{:else}{t.columns[column]}{/if}
            </th>
          {/each}
          {#if screen.shows("survival-buttons")}<th scope="col" class="action">{t.tryIt}</th>{/if}
        </tr>
      </thead>
      {#each displayed.table.rows as row (`${row.kind} ${row.name}`)}
        <LossRows {row} {columns} />
      {/each}
    </table>
    <ul class="small muted" data-testid="survival-notes">
      {#each displayed.table.notes as note, at (at)}<li>{note}</li>{/each}
      <li>{t.scope}</li>
    </ul>
  {/if}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    padding: var(--s2) var(--s4) var(--s4);
  }
  section:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  h2,
  p,
  ul {
    padding: 0 var(--s2);
    overflow-wrap: anywhere;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
  }
  header span {
    padding: 0 var(--s2);
    color: var(--accent);
  }
  header .btn {
    height: 24px;
    margin-left: auto;
    align-self: center;
  }
  .answer {
    margin-bottom: var(--s2);
  }
  table {
    flex: none;
    width: 100%;
    min-width: 480px;
    table-layout: fixed;
    border-collapse: collapse;
    font-size: var(--t-small);
    line-height: var(--lh-tight);
  }
  th {
    position: sticky;
    top: calc(-1 * var(--s2));
    z-index: 1;
    height: 28px;
    padding: 0 var(--s2);
    border-bottom: 1px solid var(--line);
    background: var(--background);
    color: var(--ink-3);
    font-weight: 500;
    text-align: left;
  }
  .subject {
    width: 120px;
  }
  .action {
    width: 112px;
  }
  ul {
    display: grid;
    gap: var(--s1);
    margin-top: var(--s3);
  }
</style>
