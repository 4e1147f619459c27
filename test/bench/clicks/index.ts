/** What a person waits for in the UI, at the usual size and at ten times that size. */
import type { Figures } from "../figures.ts";
import { classOverview } from "./class.ts";
import { pods } from "./pods.ts";
import { recording } from "./recording.ts";
import { store } from "./store.ts";
import { views } from "./views.ts";

type Part = readonly [run: (figures: Figures, size: number) => Promise<void>, sizes: readonly number[]];

const PARTS: Readonly<Record<string, Part>> = {
  views: [views, [1]],
  pods: [pods, [200, 2000]],
  store: [store, [10_000, 100_000]],
  recording: [recording, [1.5, 15]],
  class: [classOverview, [30, 300]],
};

/** @param only parts, each with an optional size, such as "class,pods=500" */
export async function clicks(figures: Figures, only = Object.keys(PARTS).join(",")): Promise<void> {
  for (const [name = "", size] of only.split(",").map((one) => one.split("="))) {
    if (PARTS[name] === undefined) throw new Error(`--clicks takes some of ${Object.keys(PARTS).join(", ")}`);
    const [run, sizes] = PARTS[name];
    for (const one of size === undefined ? sizes : [Number(size)]) await run(figures, one);
  }
}
