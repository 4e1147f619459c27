<!-- An empty state: a title, with an optional hint, command and button. -->
<script lang="ts">
  import type { Snippet } from "svelte";
  import { useApp } from "../state/app.svelte.ts";
  import { givesAdvice } from "../state/guidance.ts";

  interface Props {
    readonly title: string;
    readonly hint?: string;
    readonly command?: string;
    readonly children?: Snippet;
  }
  const { title, hint = "", command = "", children }: Props = $props();
  const app = useApp();
</script>

<div class="empty">
  <p class="strong">{title}</p>
  {#if hint !== "" && (command === "" || givesAdvice(app))}<p class="muted">{hint}</p>{/if}
  <!-- A suggestion would compete with a lesson's step or a drill's task. -->
  {#if command !== "" && givesAdvice(app)}<code>{command}</code>{/if}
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
