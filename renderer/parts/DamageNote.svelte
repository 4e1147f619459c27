<!-- Describes the corruption in a file: the error, its offset, and the expected and actual values. -->
<script lang="ts">
  import type { Damage } from "../../core/contract/snapshots/damage.ts";
  import { count } from "../derive/format.ts";
  import { text } from "../text/index.ts";

  const { damage }: { damage: Damage } = $props();
  const t = text.snapshots;
  /** The error without the offset and the values, which are listed below it. */
  const what = $derived(
    damage.text
      .replace(`${damage.file} at offset ${damage.offset}: `, "")
      .replace(`: expected ${damage.expected}, found ${damage.found}`, ""),
  );
</script>

<div class="damage" role="alert" data-testid="damage">
  <p class="small"><b class="strong bad">{t.damage}:</b> {what}</p>
  <dl class="small">
    <dt>{t.columns.file}</dt>
    <dd class="mono">{damage.file}{damage.offset === null ? "" : ` ${t.damageAt} ${count(damage.offset)}`}</dd>
    {#if damage.expected !== ""}
      <dt>{t.expected}</dt>
      <dd class="mono">{damage.expected}</dd>
    {/if}
    {#if damage.found !== ""}
      <dt>{t.found}</dt>
      <dd class="mono">{damage.found}</dd>
    {/if}
  </dl>
</div>

<style>
  .damage {
    margin: var(--s2) var(--s4);
    padding: var(--s2) var(--s3);
    border: 1px solid var(--bad);
    border-radius: var(--radius);
    background: var(--bad-soft);
    color: var(--ink);
    display: grid;
    gap: 2px;
    flex: none;
  }
  dl {
    display: grid;
    grid-template-columns: 64px minmax(0, 1fr);
  }
  dt {
    color: var(--ink-2);
  }
  dd {
    overflow-wrap: anywhere;
  }
</style>
