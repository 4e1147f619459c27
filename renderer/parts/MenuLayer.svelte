<!-- The open menu. It supports arrow keys, type-ahead, Enter and Escape, and restores the focus when it closes. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import type { Action, OpenMenu } from "../state/screen.svelte.ts";
  import { inPixelsOf } from "../styles/zoom.ts";
  import Icon from "./Icon.svelte";

  const { menu }: { menu: OpenMenu } = $props();
  const { screen } = useApp();
  /** The width of a window that has room for two columns, in px. */
  const COLUMNS_WIDTH = 720;

  function close(): void {
    const { returnTo } = menu;
    screen.menu = null;
    if (returnTo instanceof HTMLElement && returnTo.isConnected) returnTo.focus();
  }

  function choose(action: Action): void {
    if ((action.blocked ?? "") !== "") return;
    close();
    action.run();
  }

  /** Keeps the menu inside the viewport. A menu that is too long for it gets two columns, if they fit. */
  function place(element: HTMLElement): void {
    element.classList.remove("columns");
    element.style.left = "0";
    const isWide = inPixelsOf(element, innerWidth) >= COLUMNS_WIDTH;
    element.classList.toggle("columns", element.scrollHeight > element.clientHeight && isWide);
    const { width, height } = element.getBoundingClientRect();
    element.style.left = `${inPixelsOf(element, Math.max(8, Math.min(menu.x, innerWidth - width - 8)))}px`;
    element.style.top = `${inPixelsOf(element, Math.max(8, Math.min(menu.y, innerHeight - height - 8)))}px`;
    element.querySelector<HTMLElement>("[role=menuitem]")?.focus();
  }

  function onkeydown(event: KeyboardEvent): void {
    const items = [...(event.currentTarget as HTMLElement).querySelectorAll<HTMLElement>("[role=menuitem]")];
    const at = items.findIndex((item) => item === document.activeElement);
    const to = { ArrowDown: at + 1, ArrowUp: at - 1 + items.length, Home: 0, End: items.length - 1 }[event.key];
    event.stopPropagation();
    if (to !== undefined) {
      event.preventDefault();
      items[to % items.length]?.focus();
    } else if (event.key === "Escape" || event.key === "Tab") {
      event.preventDefault();
      close();
    } else if (event.key.length === 1 && event.key !== " ") {
      const letter = event.key.toLowerCase();
      const after = [...items.slice(at + 1), ...items.slice(0, at + 1)];
      after.find((item) => item.textContent.trim().toLowerCase().startsWith(letter))?.focus();
    }
  }
</script>

<div
  class="layer"
  role="presentation"
  onmousedown={(event) => event.target === event.currentTarget && close()}
  oncontextmenu={(event) => event.preventDefault()}
>
  <div class="menu" role="menu" tabindex="-1" aria-label={menu.label} {@attach place} {onkeydown}>
    <div role="none">
      {#each menu.actions as action, at (action.id)}
        {#if action.separated === true && at > 0}<hr />{/if}
        <button
          role="menuitem"
          class={{ bad: action.tone === "bad" }}
          aria-disabled={(action.blocked ?? "") !== ""}
          title={action.blocked ?? ""}
          onclick={() => choose(action)}
        >
          <Icon name={action.icon ?? ""} />
          <span class="grow cut">{action.label}</span>
          {#if action.keys !== undefined}<kbd>{action.keys}</kbd>{/if}
        </button>
      {/each}
    </div>
  </div>
</div>

<style>
  .layer {
    position: fixed;
    inset: 0;
    z-index: 30;
  }
  .menu {
    position: absolute;
    min-width: 208px;
    max-width: min(380px, 100vw - 16px);
    max-height: calc(100vh - 16px);
    overflow-y: auto;
    scrollbar-width: thin;
    padding: var(--s1);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 8px;
    box-shadow: var(--shadow);
  }
  .menu:global(.columns) {
    max-width: 700px;
  }
  .menu:global(.columns) > div {
    columns: 2;
    column-gap: var(--s4);
  }
  .menu:focus-visible {
    border-radius: 8px;
  }
  hr {
    border: 0;
    border-top: 1px solid var(--line);
    margin: var(--s1) calc(-1 * var(--s1));
  }
  button {
    display: flex;
    align-items: center;
    gap: var(--s2);
    width: 100%;
    height: var(--row);
    break-inside: avoid;
    padding: 0 var(--s2);
    border-radius: var(--radius-s);
  }
  button :global(svg) {
    color: var(--ink-3);
  }
  button.bad :global(svg) {
    color: currentColor;
  }
  button:hover,
  button:focus-visible {
    background: var(--accent-soft);
    box-shadow: none;
  }
  button[aria-disabled="true"] {
    color: var(--ink-3);
  }
  button[aria-disabled="true"] > * {
    opacity: 0.6;
  }
</style>
