<!-- Replaces a part of the window by a message if it throws while rendering, so that the other parts keep working. -->
<script lang="ts">
  import { type Snippet, untrack } from "svelte";
  import { focusPaneOf } from "../frame/pane-focus.ts";
  import { text } from "../text/index.ts";
  import Dialog from "./Dialog.svelte";

  interface Props {
    /** What the part shows. A part that has failed is tried again when this value changes. */
    readonly subject?: unknown;
    /** The message of a view has the page's heading, and the message of a bar has only one line. */
    readonly kind?: "view" | "pane" | "bar";
    /** Closes a modal part. Its message is shown in a dialog. */
    readonly onclose?: () => void;
    readonly children: Snippet;
  }
  const { subject, kind = "pane", onclose, children }: Props = $props();
  const t = text.failedPart;
  /** Set while the message is shown. */
  let reset: (() => void) | undefined;

  function onerror(error: unknown, resetBoundary: () => void): void {
    reset = resetBoundary;
    // The console and the window's error listeners get it like an uncaught error.
    reportError(error);
  }

  function retry(): void {
    const run = reset;
    reset = undefined;
    run?.();
  }

  $effect(() => {
    void subject;
    untrack(retry);
  });
</script>

{#snippet details(error: unknown)}
  <p class="muted">{t.hint}</p>
  <code class={["small", { cut: kind === "bar" }]}>{String(error)}</code>
  <button class="btn" onclick={({ currentTarget }) => (focusPaneOf(currentTarget), retry())}>{t.retry}</button>
{/snippet}

<svelte:boundary {onerror}>
  {@render children()}
  {#snippet failed(error)}
    {#if onclose === undefined}
      <div class={["failed", { bar: kind === "bar" }]} role="alert" data-testid="failed-part">
        <svelte:element this={kind === "view" ? "h1" : "p"} class="title strong">{t.title}</svelte:element>
        {@render details(error)}
      </div>
    {:else}
      <Dialog title={t.title} {onclose}>
        <div class="failed" data-testid="failed-part">{@render details(error)}</div>
      </Dialog>
    {/if}
  {/snippet}
</svelte:boundary>

<style>
  .failed {
    height: 100%;
    min-width: 0;
    padding: var(--s4);
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: safe center;
    gap: var(--s2);
    overflow: auto;
    text-align: center;
  }
  .bar {
    padding-block: 0;
    flex-direction: row;
    justify-content: start;
    overflow: hidden;
    white-space: nowrap;
    border-bottom: 1px solid var(--line);
    background: var(--surface);
  }
  .title {
    margin: 0;
    font-size: inherit;
  }
  code {
    max-width: 60ch;
    overflow-wrap: anywhere;
  }
</style>
