<!-- The key prefixes as a tree. Selecting a prefix lists the keys under it. -->
<script lang="ts">
  import { base64OfText } from "../../derive/bytes.ts";
  import Tree from "../../parts/Tree.svelte";
  import { useApp } from "../../state/app.svelte.ts";
  import type { KeyTree } from "../../state/key-tree.svelte.ts";
  import { text } from "../../text/index.ts";

  const { tree }: { tree: KeyTree } = $props();
  const { keys } = useApp();
  const t = text.keys;

  const rows = $derived([
    { id: "", title: "", label: t.all, depth: 0, open: undefined, leaf: true },
    ...tree.nodes.map(({ path, label, depth }) => ({
      id: path,
      title: path,
      label,
      depth: depth + 1,
      open: tree.open.has(path),
      leaf: tree.childCount(path) === 0,
    })),
  ]);

  function choose(path: string): void {
    keys.open(base64OfText(path));
    if (path !== "" && !tree.open.has(path)) tree.toggle(path);
  }
</script>

<Tree
  {rows}
  selected={rows.find(({ id }) => base64OfText(id) === keys.prefix)?.id ?? ""}
  labels={{ tree: t.tree, expand: t.openPrefix, collapse: t.closePrefix }}
  onchoose={({ id }) => choose(id)}
  ontoggle={({ id }) => tree.toggle(id)}
>
  {#snippet content({ id, label })}<span class={["cut", { mono: id !== "" }]}>{label}</span>{/snippet}
  {#snippet note({ id })}
    {#if tree.open.has(id) && !tree.isWhole(id)}<p class="faint micro">{t.moreHere}</p>{/if}
  {/snippet}
</Tree>

<style>
  p {
    padding-left: var(--s8);
  }
</style>
