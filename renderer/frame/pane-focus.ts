/** The keyboard goes from pane to pane, so that Tab need not lead through all that lies between. */

/** In the order in which they are drawn; what belongs to the view that is open comes first. */
const PANES = [
  "main",
  "[data-pane=drill]",
  "[data-pane=details]",
  "[data-pane=terminals]",
  "[data-pane=time]",
  "[data-pane=views]",
] as const;

function focus(pane: HTMLElement | undefined): void {
  if (pane === undefined) return;
  // no stop on the way of Tab: the next one leads to the first thing in it
  pane.tabIndex = -1;
  pane.focus();
}

/** To the next pane that is there, or (step -1) the one before. */
export function focusNextPane(step: 1 | -1): void {
  const panes = PANES.flatMap((pane) => [...document.querySelectorAll<HTMLElement>(pane)]).filter(
    (pane) => pane.getClientRects().length > 0,
  );
  const at = panes.findIndex((pane) => pane.contains(document.activeElement));
  focus(panes.at(at < 0 ? 0 : (at + step) % panes.length));
}

/** How long a view's code may be on its way, ms. */
const COMING_MS = 5000;

/** Does something with a part of the view that has just been opened, as soon as it is there; the palette gives the focus back before. */
export function inView(part: string, then: (element: HTMLElement) => void): void {
  const main = document.querySelector("main");
  if (main === null) return;
  const look = (): boolean => {
    const found = main.querySelector<HTMLElement>(part);
    if (found !== null) then(found);
    return found !== null;
  };
  requestAnimationFrame(() => {
    if (look()) return;
    const watch = new MutationObserver(() => look() && watch.disconnect());
    watch.observe(main, { childList: true, subtree: true });
    setTimeout(() => watch.disconnect(), COMING_MS);
  });
}

/** Into the view; whoever goes through the past by keyboard keeps the time in hand. */
export function focusView(): void {
  if (document.activeElement?.getAttribute("role") !== "slider") focus(document.querySelector("main") ?? undefined);
}
