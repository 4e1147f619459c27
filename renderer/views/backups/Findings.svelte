<!-- Findings of the check, each with its evidence, threshold and fix. -->
<script lang="ts">
  import type { Finding, FindingStatus } from "../../../core/contract/backups/report.ts";
  import { withLocalTimes } from "../../derive/format.ts";
  import CodeText from "../../parts/CodeText.svelte";
  import { backupsText } from "../../text/backups.ts";
  import Prose from "./Prose.svelte";
  import { splitCommand } from "./report-text.ts";

  const { findings }: { findings: readonly Finding[] } = $props();
  const t = backupsText.check;
  const TONES: Record<FindingStatus, string> = {
    error: "bad",
    warning: "warn",
    info: "accent",
    passed: "good",
    "not-checked": "",
  };
</script>

<ul>
  {#each findings as { rule, status, message, evidence, threshold, fix }, at (at)}
    {const [prose, command] = $derived(splitCommand(fix))}
    <li data-testid="finding-{rule}">
      <span class="badge {TONES[status]}">{t.statuses[status]}</span>
      <p class={{ strong: status === "error" || status === "warning" }}><CodeText text={withLocalTimes(message)} /></p>
      {#if evidence.length > 0 || threshold !== "" || fix !== ""}
        <dl class="small">
          {#if evidence.length > 0}
            <dt>{t.evidence}</dt>
            <dd>
              {#each evidence as line, at (at)}
                <p><CodeText text={line} /></p>
              {/each}
            </dd>
          {/if}
          {#if threshold !== ""}
            <dt>{t.threshold}</dt>
            <dd>{threshold}</dd>
          {/if}
          {#if fix !== ""}
            <dt>{status === "info" ? t.next : t.fix}</dt>
            <dd class="plain">
              <Prose text={prose} />{#if command !== ""}
                <code>
                  {#each command.split(/(?<= )/) as word, index (index)}<span>{word}</span>{/each}
                </code>
              {/if}
            </dd>
          {/if}
        </dl>
      {/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    border: 1px solid var(--line);
    border-radius: 8px;
    background: var(--surface);
  }
  li {
    display: grid;
    grid-template-columns: 80px minmax(0, 1fr);
    align-items: baseline;
    gap: var(--s1) var(--s2);
    padding: var(--s3) var(--s4);
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  .badge {
    justify-self: start;
  }
  dl {
    grid-column: 1 / -1;
    display: grid;
    grid-template-columns: subgrid;
    row-gap: var(--s1);
    line-height: 18px;
    color: var(--ink-2);
  }
  dt {
    color: var(--ink-3);
  }
  code {
    display: block;
    width: fit-content;
    margin-top: 2px;
    padding: 2px var(--s2);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    background: var(--sunken);
    user-select: all;
  }
  /* Do not wrap a flag at its hyphens. */
  code span {
    display: inline-block;
    white-space: pre-wrap;
  }
</style>
