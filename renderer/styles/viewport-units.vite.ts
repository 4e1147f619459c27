/** CSS `zoom` also multiplies `vh` and `vw`, so a dialog of 100vh would outgrow the window at a larger text size. */
import type { Plugin } from "vite";

const undoZoom = (css: string): string => css.replace(/(?<![\w.-])-?\d*\.?\d+v[hw]\b/g, "calc($& / var(--text-zoom))");

/** Makes those units mean a share of the window in every style sheet, so that no component has to remember it. */
export function viewportUnits(): Plugin {
  return {
    name: "viewport-units",
    transform: { filter: { id: /\.css$/ }, handler: (css) => ({ code: undoZoom(css), map: null }) },
  };
}
