/** Remembers, across reloads, the page for which Reset or Resume rebuilt a lesson's lab. */
import type { LessonView } from "../../core/contract/lessons/state.ts";
import { readTabStorage, writeTabStorage } from "../state/tab-storage.ts";

const LAB = "quorum-lab.rebuilt-lab";
const PAGE = "quorum-lab.rebuilt-page";

export function markRebuilt(id: string): void {
  writeTabStorage(LAB, id);
  writeTabStorage(PAGE, "");
}

/** @returns 0 if no step was repeated */
export function rebuiltPage({ id, pages, returningTo }: LessonView): number {
  if (readTabStorage(LAB) !== id) return 0;
  // A short rebuild is over before the window has reloaded.
  const page = returningTo ?? pages.length - 1;
  if (readTabStorage(PAGE) === "" && page >= 0) writeTabStorage(PAGE, String(page));
  return Number(readTabStorage(PAGE));
}
