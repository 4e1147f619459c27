<!-- A Raft log entry: its contents, the members that have it on disk, and whether it is committed. -->
<script lang="ts">
  import { base64OfText } from "../derive/bytes.ts";
  import { clockMs } from "../derive/format.ts";
  import TermChip from "../parts/TermChip.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import type { Selection } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import { explainSafety } from "../views/log/entry-safety.ts";
  import { entryStatusOf, storeKeyOf } from "../views/log/lanes.ts";
  import PanelHead from "./PanelHead.svelte";
  import RequestTrace from "./RequestTrace.svelte";
  import Term from "../glossary/Term.svelte";

  const { selection }: { selection: Extract<Selection, { kind: "entry" }> } = $props();
  const { keys, lab, preferences, screen } = useApp();
  const t = text.log;
  const fate = $derived(
    lab.state === null ? null : entryStatusOf(lab.state, selection.host, selection.index, selection.entry),
  );
  const entry = $derived(fate?.entry ?? null);

  function showKey(key: string): void {
    preferences.set("view", "keys");
    keys.filter = "";
    screen.selection = { kind: "key", key: base64OfText(key) };
  }
</script>

<PanelHead title={t.entry(selection.index)} onclose={() => (screen.selection = null)}>
  {#if entry !== null}<TermChip term={entry.term} defined />{/if}
</PanelHead>
{#if fate === null || entry === null}
  <p class="muted">{t.gone}</p>
{:else}
  <dl class="kv">
    <dt>{t.kind}</dt>
    <dd><Term id={entry.operation === "no-op" ? "no-op" : undefined} label={entry.operation} /></dd>
    <dt>{t.key}</dt>
    <dd class="mono">
      {#if entry.key === ""}<span class="faint">{text.cluster.none}</span>{:else}{entry.key}{/if}
    </dd>
    <dt>{t.size}</dt>
    <dd>{t.sizeOf(entry.bytes)}</dd>
    <dt>{t.at}</dt>
    <dd class="mono">{entry.at === 0 ? text.log.earlier : clockMs(entry.at)}</dd>
    <dt><Term id="quorum" label={t.holders} /></dt>
    <dd>
      {fate.durableAt.join(", ") || text.cluster.none}
      <span class="faint">{t.of(fate.durableAt.length, lab.members.length)}</span>
    </dd>
  </dl>
  {#if storeKeyOf(entry) !== "" && screen.shows("toolbar")}
    <button class="btn" data-testid="entry-to-key" onclick={() => showKey(entry.key)}>
      {t.toKey}
    </button>
  {/if}
  {#if screen.shows("entry-safety")}
    <h3>{fate.state === "committed" ? t.whySafe : t.whyNotYet}</h3>
    <p class="muted small" data-testid="entry-why">{explainSafety(fate, lab.term)}</p>
  {/if}
  {#if screen.shows("entry-trace")}<RequestTrace index={entry.index} term={entry.term} />{/if}
{/if}

<style>
  h3 {
    padding: var(--s3) var(--s4) var(--s1);
  }
  p {
    padding: 0 var(--s4) var(--s3);
    line-height: 17px;
  }
  .btn {
    margin: var(--s1) var(--s4) 0;
  }
</style>
