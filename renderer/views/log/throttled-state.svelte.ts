/**
 * A throttled copy of the lab's state for the lanes, whose hundreds of cells all change under load. It updates about
 * three times a second at most, and immediately after an idle period. It is taken when members report their status,
 * because only then do the entries and the commit indexes match. Call during component initialization.
 */
import { untrack } from "svelte";
import type { LabState } from "../../../core/contract/state.ts";
import type { App } from "../../state/app.svelte.ts";

const PACE_MS = 300;
/** How long a log update waits for the matching status update. */
const ALONE_MS = 160;

export function throttledLogState({ lab }: App): { readonly state: LabState | null } {
  let shown = $state.raw(untrack(() => lab.state));
  let shownAt = -Infinity;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function show(): void {
    clearTimeout(timer);
    timer = undefined;
    shownAt = performance.now();
    shown = untrack(() => lab.state);
  }

  $effect.pre(() => {
    const whole = lab.state?.members !== untrack(() => shown)?.members;
    const wait = Math.max(0, shownAt + PACE_MS - performance.now());
    if (whole && wait === 0) show();
    // In an animation frame, together with that frame's other changes.
    else timer ??= setTimeout(() => requestAnimationFrame(show), wait + ALONE_MS);
  });
  $effect(() => () => clearTimeout(timer));

  return {
    get state() {
      return shown;
    },
  };
}
