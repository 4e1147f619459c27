/** Moves the keyboard focus between panes, so that the user need not tab through their contents. */

/** The focus order, starting with the open view. */
const PANES = [
  "main",
  "[data-pane=drill]",
  "[data-pane=details]",
  "[data-pane=terminals]",
  "[data-pane=exam]",
  "[data-pane=time]",
  "[data-pane=views]",
] as const;

const isVisible = (element: HTMLElement): boolean => element.checkVisibility({ visibilityProperty: true });

function focus(pane: HTMLElement | undefined): void {
  if (pane === undefined) return;
  // The pane is not a tab stop: the next Tab moves to its first control.
  pane.tabIndex = -1;
  pane.focus();
}

/** Focuses the pane around a control that is about to be removed. */
export function focusPaneOf(control: HTMLElement): void {
  focus(control.closest<HTMLElement>(PANES.join()) ?? undefined);
}

/** Focuses the next visible pane, or the previous one if `step` is -1. */
export function focusNextPane(step: 1 | -1): void {
  const panes = PANES.flatMap((pane) => [...document.querySelectorAll<HTMLElement>(pane)]).filter(
    (pane) => pane.getClientRects().length > 0,
  );
  const at = panes.findIndex((pane) => pane.contains(document.activeElement));
  const next = panes.at(at < 0 ? 0 : (at + step) % panes.length);
  // Whoever goes to the terminal wants to type.
  const prompt = [...(next?.querySelectorAll<HTMLElement>(".xterm-helper-textarea") ?? [])].find(isVisible);
  if (prompt === undefined) focus(next);
  else prompt.focus();
}

/**
 * Calls `then` with an element of the view that was just opened, once it exists and the palette has restored the focus.
 * However long the view takes to load, the wait ends only when the user does something else.
 */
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
    const waiting = new AbortController();
    const watch = new MutationObserver(() => look() && waiting.abort());
    watch.observe(main, { childList: true, subtree: true });
    waiting.signal.addEventListener("abort", () => watch.disconnect());
    for (const input of ["keydown", "pointerdown"])
      addEventListener(input, () => waiting.abort(), { capture: true, signal: waiting.signal });
  });
}

/** Focuses the view, unless a slider has the focus, as the time strip does while the user rewinds by keyboard. */
export function focusView(): void {
  if (document.activeElement?.getAttribute("role") !== "slider") focus(document.querySelector("main") ?? undefined);
}
