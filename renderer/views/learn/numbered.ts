/** Gives a lesson the number that it has in the learner's track. */
import { preferences } from "../../state/app.svelte.ts";
import { numberIn, TRACKS } from "./tracks.ts";

export function numbered<T extends { readonly name: string; readonly number: number }>(lesson: T): T {
  return { ...lesson, number: numberIn(TRACKS[preferences.get("track")], lesson) };
}
