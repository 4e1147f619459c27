<!-- A label that shows a glossary definition on hover and on keyboard focus. Do not put one inside a button. -->
<script lang="ts">
  import type { GlossaryId } from "../../core/contract/glossary/terms.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { TOOLTIP_ID } from "./tooltip.svelte.ts";

  interface Props {
    /** Without an ID the label is plain text. */
    readonly id: GlossaryId | undefined;
    readonly label: string;
    /** False for a label that is repeated in every row or card, so that Tab stops at it only once. */
    readonly focusable?: boolean;
  }
  const { id, label, focusable = true }: Props = $props();
  const { tooltip } = useApp();
  let element = $state<HTMLElement>();
  let hovered = false;

  const term = (): GlossaryId | undefined => id;

  /** Uses pointermove, not pointerenter, so that a label that appears under a resting pointer opens nothing. */
  function onpointermove(): void {
    if (!hovered) tooltip.openSoon({ label: element!, term });
    hovered = true;
  }

  function onpointerleave(): void {
    hovered = false;
    tooltip.closeSoon();
  }

  function closeFor(closing: HTMLElement): void {
    // Deferred: the browser also fires blur while Svelte removes the element, when state must not change.
    queueMicrotask(() => {
      const refocused = closing === document.activeElement && document.hasFocus();
      if (tooltip.target?.label === closing && !refocused) tooltip.close();
    });
  }
</script>

<!-- The empty title suppresses the native tooltip of an ancestor. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex, a11y_no_static_element_interactions -->
{#if id === undefined}
  {label}
{:else}
  <span
    class="glossary-term"
    title=""
    tabindex={focusable ? 0 : undefined}
    aria-describedby={tooltip.target?.label === element ? TOOLTIP_ID : undefined}
    data-term={id}
    bind:this={element}
    {@attach (mounted) => () => closeFor(mounted)}
    {onpointermove}
    {onpointerleave}
    onfocus={(event) => tooltip.open({ label: event.currentTarget, term })}
    onblur={(event) => closeFor(event.currentTarget)}
  >
    {label}
  </span>
{/if}

<style>
  span {
    text-decoration: underline dotted color-mix(in srgb, currentColor 60%, transparent);
    text-decoration-thickness: 1px;
    text-underline-offset: 2px;
    cursor: help;
    pointer-events: auto;
  }
  /* Narrower than the usual focus ring, which table headers would clip. */
  span:focus-visible {
    box-shadow: none;
    outline: 2px solid var(--accent);
    outline-offset: 1px;
    border-radius: 2px;
  }
</style>
