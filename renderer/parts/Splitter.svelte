<!-- The line between two panes: dragged, or moved with the arrow keys. -->
<script lang="ts">
  import { inPixelsOf } from "../styles/zoom.ts";

  interface Props {
    readonly label: string;
    /** The axis along which it moves. */
    readonly axis: "x" | "y";
    readonly value: number;
    readonly min: number;
    readonly max: number;
    /** The edge of the pane that it is on. Default: left or top. */
    readonly edge?: "start" | "end";
    readonly onchange: (value: number) => void;
  }
  const { label, axis, value, min, max, edge = "start", onchange }: Props = $props();
  const STEP = 16;

  function set(next: number): void {
    onchange(Math.round(Math.min(max, Math.max(min, next))));
  }

  function onpointerdown(event: PointerEvent): void {
    const handle = event.currentTarget as HTMLElement;
    const positionOf = ({ clientX, clientY }: PointerEvent): number =>
      inPixelsOf(handle, axis === "x" ? clientX : clientY);
    const from = positionOf(event);
    const before = value;
    handle.setPointerCapture(event.pointerId);
    const move = (moved: PointerEvent): void => set(before + (from - positionOf(moved)) * (edge === "start" ? 1 : -1));
    const end = (): void => {
      handle.removeEventListener("pointermove", move);
      handle.removeEventListener("pointerup", end);
      handle.removeEventListener("pointercancel", end);
    };
    handle.addEventListener("pointermove", move);
    handle.addEventListener("pointerup", end);
    handle.addEventListener("pointercancel", end);
    event.preventDefault();
  }

  function onkeydown(event: KeyboardEvent): void {
    const keys = axis === "x" ? (["ArrowLeft", "ArrowRight"] as const) : (["ArrowUp", "ArrowDown"] as const);
    const [more, less] = edge === "start" ? keys : ([keys[1], keys[0]] as const);
    const next = { [more]: value + STEP, [less]: value - STEP, Home: min, End: max }[event.key];
    if (next === undefined) return;
    event.preventDefault();
    set(next);
  }
</script>

<div
  class="splitter {axis} {edge}"
  role="separator"
  tabindex="0"
  aria-label={label}
  aria-orientation={axis === "x" ? "vertical" : "horizontal"}
  aria-valuenow={Math.round(value)}
  aria-valuemin={min}
  aria-valuemax={Math.round(Math.max(min, max))}
  {onpointerdown}
  {onkeydown}
></div>

<style>
  .splitter {
    position: absolute;
    z-index: 3;
    touch-action: none;
  }
  .x {
    left: -4px;
    top: 0;
    bottom: 0;
    width: 8px;
    cursor: col-resize;
  }
  .x.end {
    left: auto;
    right: -4px;
  }
  .y {
    top: -4px;
    left: 0;
    right: 0;
    height: 8px;
    cursor: row-resize;
  }
  .splitter::before {
    content: "";
    position: absolute;
    border-radius: 2px;
    background: transparent;
    transition: background var(--change);
  }
  .x::before {
    left: 3px;
    top: 0;
    bottom: 0;
    width: 2px;
  }
  .y::before {
    top: 4px;
    left: 50%;
    width: 32px;
    margin-left: -16px;
    height: 3px;
    background: var(--line-strong);
  }
  .splitter:hover::before,
  .splitter:focus-visible::before {
    background: var(--accent);
  }
  .splitter:focus-visible {
    box-shadow: none;
  }
</style>
