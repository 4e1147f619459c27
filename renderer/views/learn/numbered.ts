/** Gives a lesson the number that it has in the learner's track. */
import type { App } from "../../state/app.svelte.ts";
import { numberIn, TRACKS } from "./tracks.ts";

export function numbered<T extends { readonly name: string; readonly number: number }>(
  { preferences }: App,
  lesson: T,
): T {
  return { ...lesson, number: numberIn(TRACKS[preferences.get("track")], lesson) };
}
