<!-- A value as text, indented JSON or a hex dump. A long value is truncated, with a note. -->
<script lang="ts">
  import { hexDump } from "../../core/contract/keys/hex-dump.ts";
  import { bytesOf, prettyJson, textOf } from "../derive/bytes.ts";
  import { text } from "../text/index.ts";
  import type { ValueFormat } from "./value-format.ts";

  const { value, format }: { value: string; format: ValueFormat } = $props();
  const TEXT_MAX = 64 * 1024;
  const HEX_MAX = 4 * 1024;

  const bytes = $derived(bytesOf(value));
  const words = $derived(textOf(value));
  const hex = $derived(format === "hex" || words === null);
  const most = $derived(hex ? HEX_MAX : TEXT_MAX);
  const body = $derived.by(() => {
    if (hex || words === null) return hexDump(bytes.subarray(0, most));
    const whole = format === "json" ? (prettyJson(words) ?? words) : words;
    return whole.slice(0, most);
  });
</script>

<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<pre class={["scroll", { hex }]} tabindex="0" role="region" aria-label={text.keys.value} data-testid="key-value">{
  body
}</pre>
{#if bytes.length > most}<p class="faint small">{text.keys.truncated(most, bytes.length)}</p>{/if}

<style>
  pre {
    margin: 0 var(--s3) var(--s2) var(--s4);
    padding: var(--s2) 10px;
    max-height: 300px;
    line-height: 17px;
    background: var(--sunken);
    border: 1px solid var(--line);
    border-radius: var(--radius);
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  /* Never wrap a hex dump line, even in the narrowest pane. */
  .hex {
    white-space: pre;
    font-size: 11px;
    letter-spacing: -0.15px;
  }
  pre:focus-visible {
    border-radius: var(--radius);
  }
  p {
    padding: 0 var(--s4) var(--s2);
  }
</style>
