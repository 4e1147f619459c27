<!-- A line diff of two values. JSON is indented, and binary data is compared as a hex dump. -->
<script lang="ts">
  import { hexDump } from "../../core/contract/hex-dump.ts";
  import { bytesOf, prettyJson, textOf } from "../derive/bytes.ts";
  import { diffLines, visibleDiffLines } from "../derive/diff.ts";
  import { text } from "../text/index.ts";

  interface Props {
    /** Base64; null if the key did not exist. */
    readonly before: string | null;
    readonly after: string | null;
  }
  const { before, after }: Props = $props();
  const t = text.keys;
  const HEX_BYTES = 4096;
  const SIGNS = { new: "+", gone: "−", same: " " } as const;

  function linesOf(value: string | null): string {
    if (value === null) return "";
    const words = textOf(value);
    return words === null ? hexDump(bytesOf(value).subarray(0, HEX_BYTES)) : (prettyJson(words) ?? words);
  }
  const lines = $derived(visibleDiffLines(diffLines(linesOf(before), linesOf(after))));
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
