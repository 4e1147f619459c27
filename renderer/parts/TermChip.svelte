<!-- A Raft term, shown by its color and always by its number too. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { termClass } from "../derive/member-display.ts";
  import Term from "../glossary/Term.svelte";
  import { text } from "../text/index.ts";

  /** `defined` adds the glossary tooltip and a tab stop, so do not set it in lists. */
  const { term, defined = false }: { term: number; defined?: boolean } = $props();
  const { screen } = useApp();
</script>

{#if screen.shows("terms")}
  <span class="term {termClass(term)}" title={text.cluster.termOf(term)}>
    {#if defined}<Term id="term" label={String(term)} />{:else}{term}{/if}
  </span>
{/if}
