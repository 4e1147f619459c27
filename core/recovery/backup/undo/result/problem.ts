/** What would be wrong with an object after the undo, and was not wrong before. */
import type { KubeObject } from "../../../../kubernetes/schema/index.ts";
import type { ObjectEntry } from "../../objects/object-store.ts";

export interface Problem {
  /** It is the same in every version of the object that has this problem. It is never printed. */
  readonly id: string;
  /** whole sentences, without any value of a Secret */
  readonly text: string;
  /**
   * invalid: the API server refuses the object. allocated: it refuses an address, which another object has.
   * broken: it accepts the object, but something stops working.
   */
  readonly kind: "invalid" | "allocated" | "broken";
  /** a deleted object whose return solves it */
  readonly missing?: ObjectEntry;
  /** Removes the allocated address from the object. */
  readonly removeFrom?: (object: KubeObject) => void;
}
