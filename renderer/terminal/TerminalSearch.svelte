<!-- Searches the active terminal: Enter finds the next match, Shift Enter the previous one, and Escape closes. -->
<script lang="ts">
  import Icon from "../parts/Icon.svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { text } from "../text/index.ts";
  import type { TerminalSession } from "./terminal-session.ts";

  const { session }: { session: TerminalSession } = $props();
  const { terminals } = useApp();
  const t = text.terminal;
  let term = $state("");

  function find(backwards: boolean): void {
    if (term !== "") session.find(term, backwards);
  }

  function onkeydown(event: KeyboardEvent): void {
    if (event.key === "Enter") find(event.shiftKey);
    else if (event.key === "Escape") terminals.closeSearch();
    else return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<div class="search" role="search" data-repeatable>
  <input
    class="field"
    aria-label={t.searchLabel}
    placeholder={t.search}
    bind:value={term}
    oninput={() => find(false)}
    {onkeydown}
    {@attach (input: HTMLInputElement) => input.focus()}
  />
  <button class="btn quiet icon" aria-label={t.previous} onclick={() => find(true)}>
    <Icon name="up" size={14} />
  </button>
  <button class="btn quiet icon" aria-label={t.next} onclick={() => find(false)}><Icon name="down" size={14} /></button>
  <button class="btn quiet icon" aria-label={t.closeSearch} onclick={() => terminals.closeSearch()}>
    <Icon name="close" size={14} />
  </button>
</div>

<style>
  .search {
    display: flex;
    align-items: center;
  }
  .field {
    height: 24px;
    width: 180px;
    margin-right: var(--s1);
  }
  .btn {
    height: 24px;
    width: 24px;
  }
</style>
