/**
 * All views, in the order of the rail. The build discovers each view's directory: its `view.ts` describes the rail
 * button, and its `*View.svelte` component is loaded on demand (`lazy.ts`).
 */
import * as catalog from "./catalog.ts";
import type { ViewEntry } from "./view.ts";

export type View = keyof typeof catalog;

export const viewEntries: Readonly<Record<View, ViewEntry>> = catalog;
export const views: readonly View[] = (Object.keys(catalog) as View[]).sort((a, b) => catalog[a].at - catalog[b].at);
