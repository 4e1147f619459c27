/** The tours of the welcome page, by name. */
import type { TourName } from "../../state/welcome.svelte.ts";
import type { Tour } from "../tour.ts";
import { keysTour } from "./keys.ts";
import { kubernetesTour } from "./kubernetes.ts";
import { leaderTour } from "./leader.ts";

export const tours: Readonly<Record<TourName, Tour>> = {
  leader: leaderTour,
  keys: keysTour,
  kubernetes: kubernetesTour,
};
