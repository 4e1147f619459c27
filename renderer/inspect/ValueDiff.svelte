<!-- A line diff of two values. JSON is indented, and binary data is compared as a hex dump. -->
<script lang="ts">
  import { hexDump } from "../../core/contract/keys/hex-dump.ts";
  import { bytesOf, prettyJson, textOf } from "../derive/bytes.ts";
  import { diffLines, visibleDiffLines } from "../derive/diff.ts";
  import DiffLines from "../parts/DiffLines.svelte";

  interface Props {
    /** Base64; null if the key did not exist. */
    readonly before: string | null;
    readonly after: string | null;
    /** The values as text, to compare in place of their bytes. */
    readonly decoded?: { readonly from: string; readonly to: string } | undefined;
  }
  const { before, after, decoded }: Props = $props();
  const HEX_BYTES = 4096;

  function linesOf(value: string | null): string {
    if (value === null) return "";
    const words = textOf(value);
    return words === null ? hexDump(bytesOf(value).subarray(0, HEX_BYTES)) : (prettyJson(words) ?? words);
  }
  const lines = $derived(visibleDiffLines(diffLines(decoded?.from ?? linesOf(before), decoded?.to ?? linesOf(after))));
</script>

<DiffLines {lines} />
