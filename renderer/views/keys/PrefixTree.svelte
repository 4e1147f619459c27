<!-- Prefixes as a tree: Right opens, Left closes, Enter shows the keys below. -->
<script lang="ts">
  import { base64OfText } from "../../derive/bytes.ts";
  import Icon from "../../parts/Icon.svelte";
  import { keys } from "../../state/app.ts";
  import type { KeyTree } from "../../state/key-tree.svelte.ts";
  import { text } from "../../text/index.ts";

  const { tree }: { tree: KeyTree } = $props();
  const t = text.keys;
  let box: HTMLDivElement;
  let cursor = $state("");

  const rows = $derived([
    { path: "", label: t.all, depth: 0 },
    ...tree.nodes.map((node) => ({ ...node, depth: node.depth + 1 })),
  ]);
  const current = $derived(rows.find((row) => base64OfText(row.path) === keys.prefix)?.path ?? "");
  const focused = $derived(rows.some((row) => row.path === cursor) ? cursor : "");

  function choose(path: string): void {
    cursor = path;
    keys.open(base64OfText(path));
    if (path !== "" && !tree.open.has(path)) tree.toggle(path);
  }

  function move(path: string | undefined): void {
    if (path === undefined) return;
    cursor = path;
    requestAnimationFrame(() => box.querySelector<HTMLElement>("[tabindex='0']")?.focus());
  }

  function onkeydown(event: KeyboardEvent): void {
    const at = rows.findIndex((row) => row.path === focused);
    const open = tree.open.has(focused) && focused !== "";
    switch (event.key) {
      case "ArrowDown":
        move(rows[Math.min(rows.length - 1, at + 1)]?.path);
        break;
      case "ArrowUp":
        move(rows[Math.max(0, at - 1)]?.path);
        break;
      case "Home":
        move("");
        break;
      case "End":
        move(rows.at(-1)?.path);
        break;
      case "ArrowRight":
        if (focused !== "" && !open) tree.toggle(focused);
        else move(rows[at + 1]?.path);
        break;
      case "ArrowLeft":
        if (open) tree.toggle(focused);
        else move(rows.slice(0, at).findLast((row) => focused.startsWith(row.path))?.path);
        break;
      case "Enter":
      case " ":
        choose(focused);
        break;
      default:
        return;
    }
    event.preventDefault();
  }
</script>

<div class="scroll tree" role="tree" aria-label={t.tree} tabindex="-1" bind:this={box} {onkeydown}>
  {#each rows as row (row.path)}
    {@const open = tree.open.has(row.path)}
    {@const leaf = row.path === "" || tree.childCount(row.path) === 0}
    <div
      class="row"
      role="treeitem"
      tabindex={row.path === focused ? 0 : -1}
      aria-level={row.depth + 1}
      aria-selected={row.path === current}
      aria-expanded={leaf ? undefined : open}
      style:padding-left="{6 + row.depth * 12}px"
      title={row.path}
      onclick={() => choose(row.path)}
      onkeydown={() => undefined}
    >
      {#if leaf}<span class="twist"></span>{:else}
        <button
          class="twist"
          tabindex="-1"
          aria-label={open ? t.closePrefix : t.openPrefix}
          onclick={(event) => {
            event.stopPropagation();
            tree.toggle(row.path);
          }}
        >
          <Icon name={open ? "down" : "right"} size={12} />
        </button>
      {/if}
      <span class="cut" class:mono={row.path !== ""}>{row.label}</span>
    </div>
    {#if open && !tree.isWhole(row.path)}<p class="faint micro more">{t.moreHere}</p>{/if}
  {/each}
</div>

<style>
  .tree {
    border-right: 1px solid var(--line);
    padding: var(--s1) 0;
    overflow-x: hidden;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 2px;
    height: 26px;
    padding-right: var(--s2);
    font-size: var(--t-small);
    border-left: 2px solid transparent;
  }
  .row:hover {
    background: var(--hover);
  }
  .row[aria-selected="true"] {
    background: var(--accent-soft);
    border-left-color: var(--accent);
  }
  .row:focus-visible {
    box-shadow: inset 0 0 0 2px var(--accent);
    border-radius: 0;
  }
  .twist {
    width: 16px;
    height: 20px;
    display: grid;
    place-items: center;
    color: var(--ink-3);
    flex: none;
  }
  .more {
    padding-left: var(--s8);
  }
</style>
