/**
 * What the first picture of a cluster does not need comes in files of its own: loaded when it is opened, or in a quiet
 * moment after the start, so that opening it later waits for nothing.
 */
import type { Component } from "svelte";
import { lab } from "./state/app.ts";
import type { View } from "./views/index.ts";

export type Load = () => Promise<{ readonly default: Component }>;

/** The code lies with the host: while that is away it is not asked for, and what was asked for comes when it is back. */
function part(load: Load): Load {
  let coming: ReturnType<Load> | undefined;
  const again = (error: unknown): never => {
    coming = undefined;
    throw error;
  };
  return () => (coming ??= lab.reachable().then(load).catch(again));
}

/** by view: their components as they lie in their folders; the cluster's is part of the first picture */
const components = import.meta.glob<{ readonly default: Component }>(["./views/*/*View.svelte", "!./views/cluster/*"]);
export const viewParts = Object.fromEntries(
  Object.entries(components).map(([path, load]) => [path.split("/")[2], part(load)]),
) as Readonly<Record<Exclude<View, "cluster">, Load>>;

/** beside whatever view is open while a drill is */
export const drillPart: Load = part(() => import("./views/drills/DrillPane.svelte"));
export const welcomePart: Load = part(() => import("./welcome/WelcomePane.svelte"));
export const dialogPart: Load = part(() => import("./overlay/Dialogs.svelte"));
export const detailsPart: Load = part(() => import("./inspect/Details.svelte"));

/** How long after the window stands the rest is fetched, ms: members that elect a leader come first. */
const QUIET_MS = 3000;

/** Fetches the rest one by one. A part that does not come says so where it is opened. */
export function fetchTheRest(): void {
  setTimeout(
    () => void inTurn([detailsPart, dialogPart, drillPart, ...Object.values(viewParts), welcomePart]),
    QUIET_MS,
  );
}

async function inTurn(parts: readonly Load[]): Promise<void> {
  for (const part of parts) {
    await new Promise<void>((resolve) => requestIdleCallback(() => resolve(), { timeout: QUIET_MS }));
    await part().catch(() => undefined);
  }
}
