/**
 * The lab as the lanes draw it: hundreds of cells, which under load are all new each time, so it changes some three times a second at most, and
 * at once after a quiet time. It is taken when members tell how far they are: only then are entries and commit lines of one moment.
 * Called while a component is made.
 */
import { untrack } from "svelte";
import type { LabState } from "../../../core/contract/state.ts";
import { lab } from "../../state/app.ts";

const PACE_MS = 300;
/** What members tell of their logs alone waits so long for the rest, ms. */
const ALONE_MS = 160;

export function pictureOfLogs(): { readonly state: LabState | null } {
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
    // in a frame, with whatever else that brings
    else timer ??= setTimeout(() => requestAnimationFrame(show), wait + ALONE_MS);
  });
  $effect(() => () => clearTimeout(timer));

  return {
    get state() {
      return shown;
    },
  };
}
