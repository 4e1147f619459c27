/** Keeps the keyboard focus in the lesson pane while its contents are replaced. */

/**
 * An attachment for the newest part of a page: scrolls to it, and focuses it, so that a screen reader reads on from
 * there and Tab reaches its controls. It does not take the focus from a terminal or a view.
 */
export function reveal(element: HTMLElement): void {
  element.tabIndex = -1;
  element.scrollIntoView({ block: "nearest" });
  const focused = document.activeElement;
  if (focused === document.body || focused?.closest("[data-pane=drill]") != null)
    element.focus({ preventScroll: true });
}
