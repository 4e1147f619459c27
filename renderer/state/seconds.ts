/** The window's clock. Everything that it drives changes in the same frame, because each frame costs CPU time. */
import { on } from "svelte/events";
import { untilNextSecond } from "../../core/contract/window/routine.ts";

/**
 * Calls `run` at each full second while the window is visible, and when the window becomes visible.
 * @returns a function that stops it
 */
export function everySecond(run: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const tick = (): void => {
    clearTimeout(timer);
    if (document.hidden) return;
    timer = setTimeout(tick, untilNextSecond(Date.now()));
    run();
  };
  timer = setTimeout(tick, untilNextSecond(Date.now()));
  const stopListening = on(document, "visibilitychange", tick);
  return () => {
    clearTimeout(timer);
    stopListening();
  };
}
