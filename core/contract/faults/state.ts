/** The faults that are active in a lab. */
import * as v from "valibot";
import { finite, listUpTo } from "../../base/schema/fields.ts";
import type { Infer } from "../../base/schema/validate.ts";
import { COMPONENT_FAULT_KINDS } from "../control-plane/state.ts";
import { ZONE_FAULT_KINDS, zoneName } from "../zones/state.ts";
import { hostFaultKinds } from "./host/index.ts";
import { linkFaultKinds } from "./link/index.ts";

const faultKind = v.picklist([
  ...linkFaultKinds,
  ...hostFaultKinds,
  ...COMPONENT_FAULT_KINDS,
  ...ZONE_FAULT_KINDS,
  "controller-steps",
  "paused",
  "slow-motion",
  "step-mode",
  "powered-off",
  "misconfigured",
]);
export type FaultKind = Infer<typeof faultKind>;

export const impossibleFaults = v.record(faultKind, v.string());
export type ImpossibleFaults = Infer<typeof impossibleFaults>;

export const activeFault = v.object({
  /** stable while the fault is active */
  id: v.string(),
  kind: faultKind,
  /** the affected host; for a link, the sender; "" if all hosts are affected */
  host: v.string(),
  /** for a link, the receiver; "" for process and disk faults */
  to: v.string(),
  /**
   * latency in ms, a probability from 0 to 1, bytes per second, a slowdown factor, or clock skew in ms (negative:
   * behind); 0 if the fault has no amount
   */
  amount: finite,
  since: finite,
  /** one plain sentence: "m2 to m5 is cut" */
  text: v.string(),
  /** the affected control-plane component */
  part: v.exactOptional(v.string()),
  /** for a zone's fault, whose `host` is "": the zone, or the two zones of a latency */
  zones: v.exactOptional(v.pipe(listUpTo(zoneName, 2), v.minLength(1, "a list of at least 1"))),
  /** the ID of the zone's fault that causes this fault of a host or a link; it is drawn, but not listed separately */
  causedBy: v.exactOptional(v.string()),
});
export type ActiveFault = Infer<typeof activeFault>;

/** Maximum slowdown factor of Raft. */
export const SLOWDOWN_MAX = 100;
/** Maximum clock skew: ten years, in ms. */
export const SKEW_MS_MAX = 10 * 365 * 24 * 3_600_000;
