<!-- Outlines the element that a tour step refers to, with the step's number. It does not intercept clicks. -->
<script lang="ts">
  import { onMount } from "svelte";

  const { at, number }: { at: readonly string[]; number: number } = $props();
  /** Polled, because elements appear late and move with panes and members, and no single event covers that. */
  const LOOK_MS = 100;
  const GAP = 4;
  let box = $state.raw<DOMRect>();

  function measure(): DOMRect | undefined {
    const part = at.map((name) => document.querySelector(`[data-testid="${name}"]`)).find((found) => found !== null);
    if (part === undefined) return undefined;
    const own = part.getBoundingClientRect();
    // A scrolling element is larger than its pane.
    const pane = (part.closest("main, [data-pane]") ?? document.body).getBoundingClientRect();
    const [left, top] = [Math.max(own.left - GAP, pane.left + 2), Math.max(own.top - GAP, pane.top + 2)];
    const [right, bottom] = [Math.min(own.right + GAP, pane.right - 2), Math.min(own.bottom + GAP, pane.bottom - 2)];
    return right > left && bottom > top ? new DOMRect(left, top, right - left, bottom - top) : undefined;
  }

  onMount(() => {
    const timer = setInterval(() => (box = measure()), LOOK_MS);
    return () => clearInterval(timer);
  });
</script>

{#if box !== undefined}
  <div
    class="pointer"
    aria-hidden="true"
    data-testid="tour-pointer"
    style:left="{box.x}px"
    style:top="{box.y}px"
    style:width="{box.width}px"
    style:height="{box.height}px"
  >
    <b class="micro" class:below={box.y < 16}>{number}</b>
  </div>
{/if}

<style>
  .pointer {
    position: fixed;
    z-index: 15;
    border: 2px solid var(--accent);
    border-radius: 8px;
    pointer-events: none;
  }
  b {
    position: absolute;
    left: -14px;
    top: -14px;
    display: grid;
    place-items: center;
    width: 20px;
    height: 20px;
    border-radius: 50%;
    background: var(--accent-fill);
    color: var(--accent-ink);
    font-weight: 600;
  }
  b.below {
    top: auto;
    bottom: -14px;
  }
</style>
