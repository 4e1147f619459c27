/** The window's clock. Everything that it drives changes in the same frame, because each frame costs CPU time. */
import { on } from "svelte/events";

export const untilNextSecond = (): number => 1000 - (Date.now() % 1000);

/**
 * Calls `run` at each full second while the window is visible, and when the window becomes visible.
 * @returns a function that stops it
 */
export function everySecond(run: () => void): () => void {
  let timer: ReturnType<typeof setTimeout> | undefined;
  const tick = (): void => {
    clearTimeout(timer);
    if (document.hidden) return;
    timer = setTimeout(tick, untilNextSecond());
    run();
  };
  timer = setTimeout(tick, untilNextSecond());
  const stopListening = on(document, "visibilitychange", tick);
  return () => {
    clearTimeout(timer);
    stopListening();
  };
}
