<!-- Outlines the element that a step refers to. It does not intercept clicks. -->
<script lang="ts">
  import { useApp } from "../state/app.svelte.ts";
  import { everySecond } from "../state/seconds.ts";
  import { inPixelsOf } from "../styles/zoom.ts";

  const { name }: { name: string } = $props();
  const { activity } = useApp();
  /** Polled, because elements appear late and move with panes and members, and no single event covers that. */
  const LOOK_MS = 100;
  const GAP = 4;
  let box = $state.raw<DOMRect>();
  let revealed = false;

  function measure(): DOMRect | undefined {
    const find = (id: string): Element | null => document.querySelector(`[data-testid="${CSS.escape(id)}"]`);
    // In the ring layout, a member is outlined together with its labels.
    const part = find(name.replace(/^member-/, "node-")) ?? find(name);
    if (part === null) return undefined;
    // Only a panel below the fold of the inspector is scrolled to: the views manage their own scrolling.
    if (!revealed && part.closest("[data-pane=details]") !== null) part.scrollIntoView({ block: "nearest" });
    revealed = true;
    const own = part.getBoundingClientRect();
    // A scrolling element is larger than its pane.
    const pane = (part.closest("main, [data-pane]") ?? document.body).getBoundingClientRect();
    const [left, top] = [Math.max(own.left - GAP, pane.left + 2), Math.max(own.top - GAP, pane.top + 2)];
    const [right, bottom] = [Math.min(own.right + GAP, pane.right - 2), Math.min(own.bottom + GAP, pane.bottom - 2)];
    return right > left && bottom > top ? new DOMRect(left, top, right - left, bottom - top) : undefined;
  }

  function place(outline: HTMLElement): void {
    for (const side of ["left", "top", "width", "height"] as const)
      outline.style[side] = `${inPixelsOf(outline, box?.[side] ?? 0)}px`;
  }

  $effect(() => {
    const look = (): void => void (box = measure());
    if (activity.isCalm) return everySecond(look);
    const timer = setInterval(look, LOOK_MS);
    return () => clearInterval(timer);
  });
</script>

{#if box !== undefined}
  <div class="highlight" aria-hidden="true" data-highlight={name} {@attach place}></div>
{/if}

<style>
  .highlight {
    position: fixed;
    z-index: 15;
    border: 2px solid var(--accent);
    border-radius: 8px;
    pointer-events: none;
  }
</style>
