<!-- A modal dialog. It uses the native element, which traps the focus and closes on Escape. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { text } from "../text/index.ts";
  import Icon from "./Icon.svelte";

  interface Props {
    readonly title: string;
    readonly wide?: boolean;
    /** Extra wide, for tables. */
    readonly broad?: boolean;
    readonly onclose: () => void;
    readonly children: Snippet;
  }
  const { title, wide = false, broad = false, onclose, children }: Props = $props();
  const id = $props.id();

  function modal(dialog: HTMLDialogElement): () => void {
    const before = document.activeElement;
    dialog.showModal();
    // Focus the first input, not the close button.
    dialog
      .querySelector<HTMLElement>(
        "input:not([readonly]), textarea, [role=radio][tabindex='0'], footer .main, footer .btn",
      )
      ?.focus();
    return () => {
      dialog.close();
      if (before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }
</script>

<dialog
  {@attach modal}
  class={{ wide, broad }}
  aria-labelledby="{id}-title"
  oncancel={(event) => {
    event.preventDefault();
    onclose();
  }}
  onmousedown={(event) => event.target === event.currentTarget && onclose()}
>
  <div class="body">
    <header>
      <h2 id="{id}-title">{title}</h2>
      <button class="btn quiet icon" aria-label={text.dialog.close} onclick={onclose}><Icon name="close" /></button>
    </header>
    {@render children()}
  </div>
</dialog>

<style>
  dialog {
    margin: auto;
    padding: 0;
    width: 420px;
    max-width: calc(100vw - 48px);
    max-height: calc(100vh - 96px);
    color: var(--ink);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    box-shadow: var(--shadow);
    scrollbar-width: thin;
    scrollbar-color: var(--line-strong) transparent;
  }
  dialog.wide {
    width: 560px;
  }
  dialog.broad {
    width: 880px;
  }
  dialog::backdrop {
    background: var(--shade);
  }
  dialog:focus-visible {
    border-radius: 10px;
    box-shadow: var(--shadow);
  }
  .body {
    padding: var(--s3) var(--s4) var(--s4);
    display: grid;
    gap: var(--s3);
  }
  /* Keep the buttons of a long dialog visible. */
  .body :global(footer) {
    position: sticky;
    bottom: 0;
    margin: 0 calc(-1 * var(--s4)) calc(-1 * var(--s4));
    padding: var(--s1) var(--s4) var(--s4);
    background: var(--raised);
  }
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    margin-right: -8px;
  }
  h2 {
    font-size: var(--t-title);
  }
</style>
