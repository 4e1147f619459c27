/** State of the glossary tooltip. At most one is open, for the label under the pointer or with keyboard focus. */
import type { GlossaryId } from "../../core/contract/glossary/terms.ts";

export const TOOLTIP_ID = "glossary-tooltip";
/** A pointer that only crosses a label does not open its tooltip. */
const OPEN_DELAY_MS = 300;
/** Time for the pointer to cross the gap between the label and the tooltip. */
const CLOSE_DELAY_MS = 150;

export interface TooltipTarget {
  readonly label: HTMLElement;
  /** A function because the term can change while the tooltip is open, as a member's role does. */
  readonly term: () => GlossaryId | undefined;
}

export class Tooltip {
  target = $state.raw<TooltipTarget | null>(null);
  #timer: ReturnType<typeof setTimeout> | undefined;

  open(target: TooltipTarget): void {
    this.keepOpen();
    this.target = target;
  }

  openSoon(target: TooltipTarget): void {
    this.keepOpen();
    this.#timer = setTimeout(() => target.label.isConnected && this.open(target), OPEN_DELAY_MS);
  }

  /** Cancels a delayed open or close. */
  keepOpen(): void {
    clearTimeout(this.#timer);
  }

  close(): void {
    this.keepOpen();
    this.target = null;
  }

  /** Call when the pointer leaves. The tooltip of a label that has keyboard focus stays open. */
  closeSoon(): void {
    this.keepOpen();
    if (this.target?.label.matches(":focus-visible") === false)
      this.#timer = setTimeout(() => this.close(), CLOSE_DELAY_MS);
  }
}
