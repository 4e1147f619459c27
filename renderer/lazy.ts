/**
 * Lazy loading for everything that the first cluster view does not need. A component is loaded when it is opened, or
 * when the browser is idle after startup, so that it usually opens without delay.
 */
import type { Component } from "svelte";
import type { LabStore } from "./state/lab.svelte.ts";
import type { View } from "./views/index.ts";

interface Module {
  readonly default: Component;
}

export type Load = (lab: LabStore) => Promise<Module>;

/** The backend serves the code, so the first load waits until the backend is reachable. */
function part(load: () => Promise<Module>): Load {
  let loaded: Module | undefined;
  return async (lab) => (loaded ??= await lab.reachable().then<Module>(load));
}

/** Each view's component, by path. The cluster view is in the main bundle. */
const components = import.meta.glob<Module>(["./views/*/*View.svelte", "!./views/cluster/*"]);
export const viewParts = Object.fromEntries(
  Object.entries(components).map(([path, load]) => [path.split("/")[2], part(load)]),
) as Readonly<Record<Exclude<View, "cluster">, Load>>;

/** The Overview of a Kubernetes lab. */
export const picturePart: Load = part(() => import("./views/control-plane/Picture.svelte"));
export const storyPart: Load = part(() => import("./views/control-plane/SidePane.svelte"));
export const survivalPart: Load = part(() => import("./views/survival/Survival.svelte"));
/** Shown beside any view while a drill is open. */
export const drillPart: Load = part(() => import("./views/drills/DrillPane.svelte"));
export const examBarPart: Load = part(() => import("./views/drills/ExamBar.svelte"));
export const welcomePart: Load = part(() => import("./welcome/WelcomePane.svelte"));
export const firstDeploymentPart: Load = part(() => import("./welcome/FirstDeployment.svelte"));
export const keepingPart: Load = part(() => import("./lessons/KeepingPage.svelte"));
export const dialogPart: Load = part(() => import("./overlay/Dialogs.svelte"));
export const detailsPart: Load = part(() => import("./inspect/Details.svelte"));

/** The delay before prefetching starts, which leaves the CPU to the first leader election. */
const QUIET_MS = 3000;

/** Prefetches the components one by one. A failure is reported when the component is opened. */
export function prefetchComponents(lab: LabStore): void {
  setTimeout(
    () =>
      void inTurn(lab, [
        detailsPart,
        dialogPart,
        drillPart,
        ...Object.values(viewParts),
        welcomePart,
        keepingPart,
        picturePart,
        storyPart,
        survivalPart,
      ]),
    QUIET_MS,
  );
}

async function inTurn(lab: LabStore, parts: readonly Load[]): Promise<void> {
  for (const part of parts) {
    await new Promise<void>((resolve) => requestIdleCallback(() => resolve(), { timeout: QUIET_MS }));
    await part(lab).catch(() => undefined);
  }
}
