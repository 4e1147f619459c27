<!-- A unified diff that fills the rest of a detail pane, or why there is none. -->
<script lang="ts">
  import { unifiedDiffLines } from "../../derive/diff.ts";
  import DiffLines from "../../parts/DiffLines.svelte";
  import { backupsText } from "../../text/backups.ts";
  import { diffNotes } from "./report-text.ts";

  interface Props {
    /** null until it arrives */
    readonly diff: string | null;
    readonly failure: string;
    /** shown if the diff has no lines */
    readonly empty: string;
  }
  const { diff, failure, empty }: Props = $props();
  const lines = $derived(unifiedDiffLines(diff ?? ""));
  const notes = $derived(diffNotes(diff ?? ""));
</script>

{#if notes.length > 0}<p class="notes small" data-testid="backup-diff-notes">{notes.join(" ")}</p>{/if}
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="diff scroll mono"
  tabindex="0"
  role="region"
  aria-label={backupsText.compare.diff}
  data-testid="backup-diff"
>
  {#if failure !== ""}
    <p class="bad" role="alert">{failure}</p>
  {:else if lines.length > 0}
    <DiffLines {lines} />
  {:else if diff !== null && notes.length === 0}
    <p class="muted">{empty}</p>
  {/if}
</div>

<style>
  .diff {
    flex: 1;
    padding-block: var(--s2);
    line-height: 18px;
    background: var(--sunken);
  }
  .diff:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  p {
    padding-inline: var(--s4);
  }
  .notes {
    padding-block: var(--s2);
    background: var(--warn-soft);
    overflow-wrap: anywhere;
  }
</style>
