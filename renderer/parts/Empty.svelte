<!-- An empty state: a title, with an optional hint, command and button. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { useApp } from "../state/app.svelte.ts";

  interface Props {
    readonly title: string;
    readonly hint?: string;
    readonly command?: string;
    readonly children?: Snippet;
  }
  const { title, hint = "", command = "", children }: Props = $props();
  const { screen } = useApp();
</script>

<div class="empty">
  <p class="strong">{title}</p>
  {#if hint !== "" && (command === "" || screen.shows("toolbar"))}<p class="muted">{hint}</p>{/if}
  <!-- A suggestion would compete with the command of a lesson's step. -->
  {#if command !== "" && screen.shows("toolbar")}<code>{command}</code>{/if}
  {@render children?.()}
</div>

<style>
  .empty {
    margin: auto;
    padding: var(--s6);
    max-width: 400px;
    display: grid;
    gap: var(--s2);
    justify-items: center;
    text-align: center;
  }
  code {
    background: var(--sunken);
    border: 1px solid var(--line);
    border-radius: var(--radius-s);
    padding: 3px 8px;
    margin-top: var(--s1);
  }
</style>
