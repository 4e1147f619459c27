<!-- The glossary, with a search over names, aliases and definitions. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { GLOSSARY, type GlossaryId, searchGlossary } from "../../core/contract/glossary/terms.ts";
  import Dialog from "../parts/Dialog.svelte";
  import { glossaryText as t } from "../text/glossary.ts";
  import Definition from "./Definition.svelte";

  const { term, onclose }: { term: GlossaryId | undefined; onclose: () => void } = $props();
  let query = $state(untrack(() => (term === undefined ? "" : GLOSSARY[term].name)));
  let list: HTMLElement;
  const found = $derived(searchGlossary(query, "definitions"));

  /** In a search field, Escape would first clear the text. */
  function onkeydown(event: KeyboardEvent): void {
    if (event.key !== "Escape") return;
    event.preventDefault();
    onclose();
  }
</script>

<Dialog title={t.title} wide {onclose}>
  <div class="search">
    <input
      class="field grow"
      type="search"
      aria-label={t.search}
      placeholder={t.search}
      autocomplete="off"
      spellcheck="false"
      bind:value={query}
      oninput={() => (list.scrollTop = 0)}
      onfocus={(event) => event.currentTarget.select()}
      {onkeydown}
    />
    <span class="small muted nowrap" role="status">{t.count(found.length)}</span>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="scroll list" role="region" tabindex="0" aria-label={t.list} data-testid="glossary" bind:this={list}>
    {#if found.length === 0}
      <p class="muted">{t.noMatch(query.trim())}</p>
    {:else}
      <dl>
        {#each found as id (id)}
          {const { name, topic, aliases } = $derived(GLOSSARY[id])}
          <div data-testid="glossary-{id}">
            <dt><b class="strong">{name}</b> <span class="badge">{topic}</span></dt>
            <dd class="muted"><Definition {id} /></dd>
            {#if aliases.length > 0}<dd class="small faint">{t.aliases(aliases)}</dd>{/if}
          </div>
        {/each}
      </dl>
    {/if}
  </div>
</Dialog>

<style>
  .search {
    display: flex;
    align-items: center;
    gap: var(--s3);
  }
  /* Fixed sizes keep the search field in place while the results change. */
  .search span {
    min-width: 52px;
    text-align: right;
  }
  .list {
    height: min(520px, 100vh - 220px);
    overflow-wrap: anywhere;
  }
  dl div {
    display: grid;
    gap: 2px;
    padding: var(--s2) var(--s2) var(--s2) 0;
    border-top: 1px solid var(--line);
  }
  dt {
    display: flex;
    align-items: center;
    justify-content: space-between;
  }
</style>
