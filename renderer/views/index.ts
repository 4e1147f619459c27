/**
 * All views, in the order of the rail. A view is a folder here, found by itself: `view.ts` says what the rail shows, and the component
 * whose name ends in View.svelte is loaded when it is opened (`later.ts`).
 */
import * as catalogue from "./catalogue.ts";
import type { ViewEntry } from "./view.ts";

export type View = keyof typeof catalogue;

export const viewEntries: Readonly<Record<View, ViewEntry>> = catalogue;
export const views: readonly View[] = (Object.keys(catalogue) as View[]).sort(
  (a, b) => catalogue[a].at - catalogue[b].at,
);
