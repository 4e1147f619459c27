/** A scene: something that happens to a cluster. The seed varies who, when and how much; the judges look on all the while. */
import type { Stage } from "../stage.ts";

export interface Scene {
  /** one sentence */
  readonly about: string;
  play(stage: Stage): Promise<void>;
}
