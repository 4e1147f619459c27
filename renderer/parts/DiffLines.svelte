<!-- The lines of a diff, with a marker for each run of omitted lines. -->
<script lang="ts">
  import type { DiffGap, DiffLine } from "../derive/diff.ts";
  import { text } from "../text/index.ts";

  const { lines }: { lines: readonly (DiffLine | DiffGap)[] } = $props();
  const t = text.keys;
  const SIGNS = { new: "+", gone: "−", same: " " } as const;
</script>

{#each lines as line, at (at)}
  {#if "lines" in line}
    <p class="gap">{line.kind === "more" ? t.moreLines(line.lines) : t.sameLines(line.lines)}</p>
  {:else}
    <p class={line.kind}><i>{SIGNS[line.kind]}</i>{line.text}</p>
  {/if}
{/each}

<style>
  p {
    padding: 0 var(--s2);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  i {
    font-style: normal;
    display: inline-block;
    width: 14px;
  }
  .new {
    background: var(--good-soft);
    color: var(--good);
  }
  .gone {
    background: var(--bad-soft);
    color: var(--bad);
  }
  .same {
    color: var(--ink-2);
  }
  .gap {
    color: var(--ink-3);
    padding-left: 22px;
  }
</style>
