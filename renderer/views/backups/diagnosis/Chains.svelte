<!-- The chain of each host, with a column for each link. The first broken link is marked. -->
<script lang="ts">
  import {
    type ChainReport,
    LINK_STATES,
    LINK_TITLES,
    type LinkState,
  } from "../../../../core/contract/diagnosis/chain.ts";
  import type { Cause } from "../../../../core/contract/diagnosis/report.ts";
  import Icon from "../../../parts/Icon.svelte";
  import { diagnosisText } from "../../../text/diagnosis.ts";
  import Prose from "../Prose.svelte";
  import { chainTable } from "./chains.ts";

  const ICONS: Readonly<Record<LinkState, string>> = {
    working: "heal",
    broken: "close",
    waiting: "pause",
    "not-checked": "more",
  };

  const { chains, first }: { chains: readonly ChainReport[]; first: Cause | undefined } = $props();
  const t = diagnosisText.chain;
  const { columns, rows } = $derived(chainTable(chains, first));
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex (it must be focusable to scroll by keyboard) -->
<div class="frame scroll" role="region" aria-label={t.title} tabindex="0" data-testid="diagnosis-chains">
  <table class="micro" style:--links={columns.length}>
    <thead>
      <tr>
        <th scope="col" class="host"><span class="unseen">{t.hostName}</span></th>
        {#each columns as link (link)}<th scope="col">{LINK_TITLES[link]}</th>{/each}
      </tr>
    </thead>
    <tbody>
      {#each rows as { chain, cells }, at (at)}
        <tr>
          <th scope="row" class="host">
            <p class="name">{chain.host}</p>
            <p class="observed muted">{t.observed(chain.observedAt)}</p>
          </th>
          {#each cells as { link, report, isFirstBroken, joinsLeft, joinsRight } (link)}
            <td class={{ first: isFirstBroken }} data-link={link} data-state={report?.state}>
              <div class={["rail", { "joins-left": joinsLeft, "joins-right": joinsRight }]}>
                {#if report !== undefined}
                  <span class="node"><Icon name={ICONS[report.state]} size={14} /></span>
                {/if}
              </div>
              {#if report === undefined}
                <span class="unseen">{t.absent}</span>
              {:else}
                <p class="state strong">{isFirstBroken ? t.firstBroken : LINK_STATES[report.state]}</p>
                {#if report.detail !== ""}
                  <p class="muted"><Prose text={report.detail} /></p>
                {/if}
              {/if}
            </td>
          {/each}
        </tr>
      {/each}
    </tbody>
  </table>
</div>

<style>
  .frame {
    position: relative;
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  table {
    --host: 124px;
    --node: 22px;
    width: 100%;
    min-width: calc(var(--host) + var(--links) * 92px);
    table-layout: fixed;
    border-spacing: 0 var(--s1);
    text-align: center;
  }
  th {
    padding: 0 var(--s1);
    font-weight: 600;
    vertical-align: bottom;
  }
  .host {
    width: var(--host);
    text-align: left;
  }
  tbody th,
  td {
    padding-block: 6px;
    vertical-align: top;
  }
  .name {
    font-size: var(--t-body);
    line-height: var(--node);
  }
  .observed {
    font-weight: 400;
  }
  td {
    --tone: var(--ink-2);
    padding-inline: 0;
  }
  td p {
    padding-inline: 6px;
  }
  /* A cell is too narrow to keep a hyphenated name on one line. */
  td :global(.nowrap) {
    white-space: normal;
  }
  [data-state="working"] {
    --tone: var(--good);
  }
  [data-state="waiting"] {
    --tone: var(--warn);
  }
  [data-state="broken"] {
    --tone: var(--bad);
  }
  /* An outline takes no space, and remains in forced colors. */
  .first {
    border-radius: var(--radius);
    outline: 2px solid var(--bad);
    outline-offset: -2px;
    background: var(--bad-soft);
  }
  .state {
    color: var(--tone);
  }
  .rail {
    display: flex;
    align-items: center;
    height: var(--node);
    margin-bottom: 2px;
  }
  .rail::before,
  .rail::after {
    content: "";
    flex: 1;
  }
  .joins-left::before,
  .joins-right::after {
    border-top: 2px solid var(--line-strong);
  }
  .node {
    display: grid;
    place-items: center;
    width: var(--node);
    height: var(--node);
    border: 1.5px solid var(--tone);
    border-radius: 50%;
    color: var(--tone);
  }
  [data-state="not-checked"] .node {
    border-style: dashed;
  }
  [data-state="broken"] .node {
    border-radius: var(--radius-s);
    background: var(--bad);
    color: var(--surface);
  }
</style>
