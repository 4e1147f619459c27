/** What the practice map says about incidents. */
import type { ChainLink } from "../diagnosis/chain.ts";

export const ON_CALL_DRILLS = { normal: "on-call", hard: "on-call-hard" } as const;

/** One link on the map of a learner, or of a class. */
export interface MapLink {
  readonly link: ChainLink;
  /** also counts the incidents that nobody has met, which are not named */
  readonly total: number;
  /** Those that someone has met, the unsolved first. The numbers count learners. */
  readonly incidents: readonly {
    readonly name: string;
    readonly title: string;
    readonly met: number;
    readonly solved: number;
  }[];
}

/** What a list may show of an incident, once the learner has met it. */
export interface IncidentSummary {
  readonly name: string;
  readonly title: string;
  readonly component: ChainLink;
}
