<!-- The open glossary tooltip. It is rendered outside all panes, so that none of them clips it. -->
<script lang="ts">
  import { GLOSSARY } from "../../core/contract/glossary/terms.ts";
  import { useApp } from "../state/app.svelte.ts";
  import { inPixelsOf } from "../styles/zoom.ts";
  import { glossaryText } from "../text/glossary.ts";
  import Definition from "./Definition.svelte";
  import { TOOLTIP_ID } from "./tooltip.svelte.ts";

  const { screen, tooltip } = useApp();

  /** Distance from the label and from the edges of the viewport, in px. */
  const GAP = 6;
  const MARGIN = 8;
  const covered = $derived(screen.dialog !== null || screen.paletteOpen || screen.menu !== null);
  const term = $derived(covered ? undefined : tooltip.target?.term());
  let box = $state<HTMLElement>();

  /** Places the tooltip below its label, or above it if there is no space below. */
  function place(): void {
    if (!box || tooltip.target === null) return;
    const label = tooltip.target.label.getBoundingClientRect();
    const { width, height } = box.getBoundingClientRect();
    const fitsBelow = label.bottom + GAP + height <= innerHeight - MARGIN;
    const top = fitsBelow ? label.bottom + GAP : Math.min(label.top - GAP, innerHeight - MARGIN) - height;
    box.style.left = `${inPixelsOf(box, Math.max(MARGIN, Math.min(label.left, innerWidth - width - MARGIN)))}px`;
    box.style.top = `${inPixelsOf(box, Math.max(MARGIN, top))}px`;
  }

  $effect(() => {
    if (term !== undefined) place();
  });

  function dismiss(event: KeyboardEvent): void {
    if (event.key !== "Escape" || term === undefined) return;
    const hasFocus = event.target === tooltip.target?.label;
    tooltip.close();
    // A tooltip that only happens to be under the pointer must not take the key from a terminal or a shortcut.
    if (!hasFocus) return;
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<svelte:window onkeydowncapture={dismiss} onscrollcapture={place} onresize={place} />

{#if term !== undefined}
  <!-- Its own landmark, because it is outside all the others. -->
  <section aria-label={glossaryText.tooltip}>
    <div
      id={TOOLTIP_ID}
      role="tooltip"
      class={{ large: screen.presenting }}
      bind:this={box}
      onpointerenter={() => tooltip.keepOpen()}
      onpointerleave={() => tooltip.closeSoon()}
    >
      <b class="strong">{GLOSSARY[term].name}</b>
      <p class="muted"><Definition id={term} /></p>
    </div>
  </section>
{/if}

<style>
  div {
    position: fixed;
    z-index: 28;
    width: min(27em, 100vw - 16px);
    padding: var(--s2) var(--s3);
    font-size: var(--t-small);
    line-height: 1.45;
    background: var(--raised);
    border: 1px solid var(--line-strong);
    border-radius: var(--radius);
    box-shadow: var(--shadow);
  }
  .large {
    font-size: 16px;
  }
</style>
