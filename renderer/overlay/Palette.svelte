<!-- The command palette: a combobox over all actions, keys, log indexes, glossary terms, lessons and drills. -->
<script lang="ts">
  import { untrack } from "svelte";
  import { allActions } from "../actions/index.ts";
  import { courseActions } from "../actions/learn.ts";
  import { rankActions } from "../actions/palette-action.ts";
  import { wordsOf } from "../derive/word-search.ts";
  import Icon from "../parts/Icon.svelte";
  import { onScreen } from "./on-screen.ts";
  import { useApp } from "../state/app.svelte.ts";
  import type { Action } from "../state/screen.svelte.ts";
  import { text } from "../text/index.ts";
  import { termActions } from "../glossary/actions.ts";
  import { LearnStore } from "../views/learn/store.svelte.ts";

  const app = useApp();
  const { keys, lab, preferences, screen } = app;
  const learn = app.feature(LearnStore);
  const SHOWN_MAX = 60;
  const id = $props.id();
  // Read once, so that the list does not change while the user is choosing.
  const known = untrack(() => allActions(app));
  const listed = untrack(() => courseActions(app));
  const actions = [
    ...known.filter((action) => !listed.some((one) => one.id === action.id)),
    ...onScreen([...known, ...listed]),
  ];
  // Lessons and drills may arrive later. They are listed last, so that no entry moves when they do.
  const course = $derived(courseActions(app));
  // A disconnect rejects the request, so it is repeated after a reconnect.
  $effect(() => void (lab.online && untrack(() => learn.loadIfStale())));
  let query = $state("");
  let at = $state(0);
  let list = $state<HTMLDivElement>();

  const found = $derived.by(() => {
    const words = wordsOf(query);
    if (words.length === 0) return actions.slice(0, SHOWN_MAX);
    const hits = rankActions(actions, words);
    const index = Number(query.replace(/[,\s]/g, ""));
    if (Number.isInteger(index) && index > 0) {
      hits.unshift({
        id: "jump-to",
        label: `${text.log.jump} ${query.trim()}`,
        icon: "jump",
        run: () => (preferences.set("view", "log"), screen.jumpTo(index)),
      });
    }
    for (const row of keys.rows
      .filter((one) => words.every((word) => one.name.toLowerCase().includes(word)))
      .slice(0, 8)) {
      hits.push({
        id: `key ${row.key}`,
        label: row.name,
        icon: "keys",
        run: () => (preferences.set("view", "keys"), (screen.selection = { kind: "key", key: row.key })),
      });
    }
    // Definitions come after commands, so that Enter runs a matching one.
    return [...hits.slice(0, SHOWN_MAX), ...termActions(app, query), ...rankActions(course, words)];
  });

  function close(): void {
    screen.paletteOpen = false;
  }

  function choose(action: Action | undefined): void {
    if (action === undefined || (action.blocked ?? "") !== "") return;
    close();
    action.run();
  }

  function modal(dialog: HTMLDialogElement): () => void {
    const before = document.activeElement;
    dialog.showModal();
    return () => {
      dialog.close();
      if (screen.dialog === null && before instanceof HTMLElement && before.isConnected) before.focus();
    };
  }

  function onkeydown(event: KeyboardEvent): void {
    const to = {
      ArrowDown: at + 1,
      ArrowUp: at - 1 + found.length,
      PageDown: Math.min(found.length - 1, at + 8),
      PageUp: Math.max(0, at - 8),
    }[event.key];
    if (to !== undefined && found.length > 0) {
      event.preventDefault();
      at = to % found.length;
      requestAnimationFrame(() => list?.querySelector("[aria-selected=true]")?.scrollIntoView({ block: "nearest" }));
    } else if (event.key === "Enter") {
      event.preventDefault();
      choose(found[at]);
    } else if (event.key === "F1" || ((event.ctrlKey || event.metaKey) && event.key.toLowerCase() === "k")) {
      event.preventDefault();
      event.stopPropagation();
      close();
    }
  }
</script>

<dialog
  {@attach modal}
  aria-label={text.palette.label}
  data-testid="palette"
  oncancel={(event) => {
    event.preventDefault();
    close();
  }}
  onmousedown={(event) => event.target === event.currentTarget && close()}
>
  <div class="box">
    <div class="ask">
      <Icon name="search" />
      <input
        role="combobox"
        aria-expanded="true"
        aria-controls="{id}-list"
        aria-activedescendant={found.length > 0 ? `${id}-${at}` : undefined}
        aria-label={text.palette.label}
        placeholder={text.palette.placeholder}
        autocomplete="off"
        spellcheck="false"
        bind:value={query}
        oninput={() => (at = 0)}
        {onkeydown}
      />
    </div>
    <div
      class="scroll list"
      id="{id}-list"
      role="listbox"
      tabindex="-1"
      aria-label={text.palette.label}
      bind:this={list}
    >
      {#each found as action, index (action.id)}
        <div
          class="one"
          role="option"
          tabindex="-1"
          id="{id}-{index}"
          aria-selected={index === at}
          aria-disabled={(action.blocked ?? "") !== ""}
          onclick={() => choose(action)}
          onkeydown={() => undefined}
          onpointermove={() => (at = index)}
        >
          <Icon name={action.icon ?? ""} />
          <span class="cut">{action.label}</span>
          <span class="grow"></span>
          {#if (action.blocked ?? "") !== ""}
            <span class="why small">
              {action.blocked}
            </span>
          {:else if action.keys !== undefined}
            <kbd>{action.keys}</kbd>
          {/if}
        </div>
      {/each}
    </div>
    {#if found.length === 0}<p class="muted none">{text.palette.nothing}</p>{/if}
    <footer class="micro faint">{text.palette.hint}</footer>
  </div>
</dialog>

<style>
  dialog {
    margin: 12vh auto auto;
    padding: 0;
    width: 560px;
    max-width: calc(100vw - 48px);
    color: var(--ink);
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: 10px;
    box-shadow: var(--shadow);
    overflow: hidden;
  }
  dialog::backdrop {
    background: var(--shade);
  }
  .box {
    display: flex;
    flex-direction: column;
    max-height: 62vh;
  }
  .ask {
    display: flex;
    align-items: center;
    gap: var(--s3);
    padding: 0 var(--s4);
    height: 44px;
    border-bottom: 1px solid var(--line);
    color: var(--ink-3);
    flex: none;
  }
  input {
    flex: 1;
    background: none;
    border: 0;
    font-size: var(--t-title);
    color: var(--ink);
    height: 100%;
  }
  input:focus-visible {
    box-shadow: none;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  .list {
    padding: var(--s1);
  }
  .one {
    display: flex;
    align-items: center;
    gap: var(--s3);
    height: 30px;
    padding: 0 var(--s3);
    border-radius: var(--radius-s);
  }
  .one :global(svg) {
    color: var(--ink-3);
  }
  .one[aria-selected="true"] {
    background: var(--accent-soft);
  }
  .one[aria-disabled="true"] .cut {
    color: var(--ink-3);
  }
  .why {
    color: var(--ink-3);
  }
  .none {
    padding: var(--s3) var(--s4) var(--s4);
  }
  footer {
    padding: 6px var(--s4);
    border-top: 1px solid var(--line);
  }
</style>
