/**
 * All views, in the order of the rail. The build discovers each view's directory: its `view.ts` describes the rail
 * button, and its `*View.svelte` component is loaded on demand (`lazy.ts`).
 */
import * as catalogue from "./catalogue.ts";
import type { ViewEntry } from "./view.ts";

export type View = keyof typeof catalogue;

export const viewEntries: Readonly<Record<View, ViewEntry>> = catalogue;
export const views: readonly View[] = (Object.keys(catalogue) as View[]).sort(
  (a, b) => catalogue[a].at - catalogue[b].at,
);
