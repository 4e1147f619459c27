/** A sequence of faults and operations. The seed chooses the members, timing and sizes; the checkers run throughout. */
import type { Stage } from "../stage.ts";

export interface Scene {
  /** one sentence, which docs/simulation.md lists */
  readonly about: string;
  play(stage: Stage): Promise<void>;
}
