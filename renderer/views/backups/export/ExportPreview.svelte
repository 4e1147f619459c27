<!-- What an export contains, what it leaves out and why, its notes and its commands. It shows no values. -->
<script lang="ts">
  import type { BackupExport } from "../../../../core/contract/backups/state.ts";
  import type { BackupObjectName } from "../../../../core/contract/backups/report.ts";
  import { backupsText } from "../../../text/backups.ts";
  import Command from "../Command.svelte";
  import KeysButton from "../KeysButton.svelte";
  import Prose from "../Prose.svelte";

  const { report, onkeys }: { report: BackupExport; onkeys: () => void } = $props();
  const t = backupsText.export;
  const LISTED_MAX = 200;
  /** The rarest reason first, so that a Secret is not listed after a thousand events. */
  const reasons = $derived.by(() => {
    const groups = new Map<string, BackupObjectName[]>();
    for (const one of report.leftOut) {
      if (!groups.has(one.reason)) groups.set(one.reason, []);
      groups.get(one.reason)!.push(one);
    }
    return [...groups].sort(([, a], [, b]) => a.length - b.length);
  });
  const OPEN_MAX = 3;
  const spansNamespaces = $derived(
    new Set([...report.objects, ...report.leftOut].flatMap(({ namespace }) => namespace || [])).size > 1,
  );
</script>

{#snippet objects(list: readonly BackupObjectName[])}
  <ul class="small">
    {#each list.slice(0, LISTED_MAX) as { resource, namespace, name }, at (at)}
      <li>
        {#if resource !== ""}<span class="muted">{resource}/</span><wbr />{/if}{name}
        {#if spansNamespaces}<span class="faint namespace">{namespace}</span>{/if}
      </li>
    {/each}
    {#if list.length > LISTED_MAX}<li class="faint">{t.andMore(list.length - LISTED_MAX)}</li>{/if}
  </ul>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div class="report scroll" tabindex="0" role="region" aria-label={t.preview}>
  {#if report.unreadable > 0}
    <div class="unreadable small">
      <p class="grow" role="alert">{t.unreadable(report.unreadable)}</p>
      <KeysButton problems={report.leftOut.map(({ reason }) => reason)} {onkeys} />
    </div>
  {/if}
  {#if report.notes.length > 0}
    <ul class="notes small" aria-label={t.notes}>
      {#each report.notes as note, at (at)}
        <li><Prose text={note} /></li>
      {/each}
    </ul>
  {/if}
  {#if report.objects.length > 0}
    <div class="commands" data-testid="backup-commands">
      <h3>{t.commands}</h3>
      <Command command={report.commands.join("\n")} />
    </div>
  {/if}
  <div data-testid="backup-included">
    <h3>{t.included(report.objects.length, t.formats[report.format].noun)}</h3>
    {@render objects(report.objects)}
  </div>
  <div data-testid="backup-left-out">
    {#if reasons.length > 0}<h3>{t.leftOut(report.leftOut.length)}</h3>{/if}
    {#each reasons.slice(0, LISTED_MAX) as [reason, list] (reason)}
      <details open={list.length <= OPEN_MAX}>
        <summary class="small">{t.reason(reason, list.length)}</summary>
        {@render objects(list)}
      </details>
    {/each}
    {#if reasons.length > LISTED_MAX}<p class="small faint">{t.andMore(reasons.length - LISTED_MAX)}</p>{/if}
  </div>
</div>

<style>
  .report {
    flex: 1;
    display: grid;
    grid-template-columns: repeat(2, minmax(0, 1fr));
    grid-auto-rows: max-content;
    gap: var(--s3) var(--s6);
    padding: var(--s3);
    overflow-wrap: anywhere;
  }
  .unreadable {
    display: flex;
    align-items: center;
    grid-column: 1 / -1;
    padding: var(--s2) var(--s3);
    border-radius: var(--radius-s);
    background: var(--bad-soft);
    color: var(--bad);
  }
  .notes {
    grid-column: 1 / -1;
    padding: var(--s1) var(--s3) var(--s2) var(--s6);
    border-radius: var(--radius-s);
    background: var(--accent-soft);
    list-style: disc;
  }
  .commands {
    grid-column: 1 / -1;
    display: grid;
    gap: var(--s1);
  }
  .namespace {
    margin-left: var(--s1);
  }
  details ul {
    padding-left: var(--s3);
  }
  details,
  li {
    margin-top: var(--s1);
  }
</style>
