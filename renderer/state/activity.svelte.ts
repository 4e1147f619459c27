/** Whether the user or the lab is doing something, and whether anyone can see the window. An idle window saves power. */
import { on } from "svelte/events";
import type { WindowPace } from "../../core/contract/window/commands.ts";

/** How long the window stays lively after a key or a click. */
export const AFTER_INPUT_MS = 15_000;
/** The same after a change in the lab, or a movement of the pointer over the view. */
export const AFTER_CHANGE_MS = 3000;
/** The lab goes on observing for this long, so that a look at another window leaves no gap in the story or in rewind. */
export const UNSEEN_AFTER_MS = 60_000;

export class Activity {
  /** The window has been hidden or minimized for a while. */
  isUnseen = $state(false);
  #isIdle = $state(false);
  /** in `performance.now()` time */
  #livelyUntil = 0;
  #idleTimer: ReturnType<typeof setTimeout> | undefined;
  #unseenTimer: ReturnType<typeof setTimeout> | undefined;
  readonly #isPresenting: () => boolean;

  constructor(isPresenting: () => boolean) {
    this.#isPresenting = isPresenting;
  }

  /** Only routine traffic has happened lately, so it is drawn with few frames. An audience watches without input. */
  get isCalm(): boolean {
    return this.#isIdle && !this.#isPresenting();
  }

  get pace(): WindowPace {
    return this.isUnseen ? "hidden" : this.isCalm ? "calm" : "lively";
  }

  startEffects(): void {
    $effect(() => {
      const options = { capture: true, passive: true };
      const stops = [
        ...["keydown", "pointerdown", "wheel"].map((type) =>
          on(window, type, () => this.wake(AFTER_INPUT_MS), options),
        ),
        on(
          window,
          "pointermove",
          ({ target }) => target instanceof Element && target.closest("main") && this.wake(),
          options,
        ),
        on(document, "visibilitychange", () => this.#followVisibility()),
      ];
      this.#followVisibility();
      return () => {
        for (const stop of stops) stop();
        clearTimeout(this.#idleTimer);
        clearTimeout(this.#unseenTimer);
      };
    });
  }

  /** Ends the calm for at least `ms`. */
  wake(ms = AFTER_CHANGE_MS): void {
    const until = performance.now() + ms;
    if (until <= this.#livelyUntil) return;
    this.#livelyUntil = until;
    this.#isIdle = false;
    clearTimeout(this.#idleTimer);
    this.#idleTimer = setTimeout(() => (this.#isIdle = true), ms);
  }

  #followVisibility(): void {
    clearTimeout(this.#unseenTimer);
    if (document.hidden) this.#unseenTimer = setTimeout(() => (this.isUnseen = true), UNSEEN_AFTER_MS);
    else {
      this.isUnseen = false;
      this.wake(AFTER_INPUT_MS);
    }
  }
}
