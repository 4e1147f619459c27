/**
 * The text size and presenter mode enlarge the UI with CSS `zoom`. Pointer positions and `getBoundingClientRect` are in
 * the window's pixels then, whereas an element's styles and `clientWidth` are in its own.
 */

/** The text sizes, in percent. */
export const TEXT_SIZES = [100, 115, 130, 150] as const;

/** How much presenter mode enlarges its panes, in addition to the text size. `base.css` has the same factor. */
export const PRESENTER_ZOOM = 1.33;

/** Converts a length or a position in the window's pixels to the element's own pixels. */
export function inPixelsOf(element: Element, windowPixels: number): number {
  return windowPixels / (element.currentCSSZoom || 1);
}
