/** What a component reports in step mode: the watch events that it holds, and what it did after each delivery. */
import * as v from "valibot";
import { listUpTo } from "../schema/fields.ts";
import { absentOrTrue, FEW, keyedList } from "../schema/recorded.ts";
import type { Infer } from "../schema/validate.ts";

export const objectLabel = v.object({
  kind: v.string(),
  namespace: v.string(),
  name: v.string(),
});
export type ObjectLabel = Infer<typeof objectLabel>;

/** What one controller did with one object. */
export const reconciliation = v.object({
  /** such as replicaset-controller, default-scheduler or kubelet */
  controller: v.string(),
  object: objectLabel,
  /** what it compared: { what: "pods", desired: "2", actual: "0" } */
  compared: keyedList(v.object({ what: v.string(), desired: v.string(), actual: v.string() }), FEW, ({ what }) => what),
  /** `error` is "" if the write succeeded */
  writes: listUpTo(
    v.object({
      verb: v.string(),
      object: objectLabel,
      subresource: v.string(),
      error: v.string(),
      /** of a binding that succeeded; absent in older recordings */
      node: v.exactOptional(v.string()),
      /** a pod's status that reports more running containers than before; absent in older recordings */
      started: absentOrTrue,
    }),
    FEW,
  ),
});
export type Reconciliation = Infer<typeof reconciliation>;

export interface HeldEventFact {
  /** unique in its component */
  readonly key: string;
  readonly at: number;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: ObjectLabel;
  readonly revision: number;
}

export interface DeliveryFact {
  readonly event: HeldEventFact;
  readonly reconciliations: readonly Reconciliation[];
  readonly done: boolean;
}

export interface StepFact {
  readonly kind: "step";
  /** all events that it holds */
  readonly held: readonly HeldEventFact[];
  /** those that have changed since the last report */
  readonly deliveries: readonly DeliveryFact[];
  /** the component has exited, so it reacts to nothing any more */
  readonly exited?: true;
}
