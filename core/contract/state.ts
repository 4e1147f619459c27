/**
 * The lab state that the UI holds: one snapshot, then changes with sequence numbers. Everything in it was observed.
 * Unknown data is absent, and data that may be stale has the time of its observation.
 *
 * Recordings store the state, so these schemas are also a file format. They refuse whatever could crash the UI or make
 * it render without bound. A new field must say what an older recording gets: nothing (`v.exactOptional(schema)`), or a
 * default (`v.exactOptional(schema, value)`). Otherwise `testing/oldest-recording.ts` does not compile.
 */
import * as v from "valibot";
import { finite } from "../base/schema/fields.ts";
import { absentOrTrue, FEW, keyedList, MANY } from "../base/schema/recorded.ts";
import type { Infer } from "../base/schema/validate.ts";
import { controlPlaneView } from "./control-plane/state.ts";
import { activeFault } from "./faults/state.ts";
import { memberView, serviceView } from "./members/state.ts";
import { logView, stepModeView } from "./raft/state.ts";
import { recordingFacts } from "./recording/facts.ts";
import { terminalView } from "./terminals/state.ts";
import { TIMELINE_WINDOW, timelineEvent } from "./timeline/state.ts";
const labInfo = v.object({
  /** ID in the lab library; absent if the lab is in none */
  id: v.exactOptional(v.string()),
  name: v.string(),
  folder: v.string(),
  version: v.string(),
  startedAt: finite,
  /** present while a drill hides its faults, so an empty fault list does not mean that there are none */
  concealed: absentOrTrue,
  /** present if the lab holds a copy of a user's backup */
  rehearsal: absentOrTrue,
  /** present while the computer's own disk, which has `folder`, is full; no fault sets it */
  diskFull: absentOrTrue,
  /** present if this is a recording opened from a file, rather than a live lab */
  recording: v.exactOptional(v.object({ ...recordingFacts.entries, file: v.string() })),
});
export type LabInfo = Infer<typeof labInfo>;

/** The complete state at one point in time. */
export const labState = v.object({
  lab: labInfo,
  members: keyedList(memberView, FEW, ({ host }) => host),
  faults: keyedList(activeFault, MANY, ({ id }) => id),
  mail: stepModeView,
  logs: keyedList(logView, FEW, ({ host }) => host),
  /** newest last */
  timeline: keyedList(timelineEvent, TIMELINE_WINDOW, ({ id }) => id),
  services: keyedList(serviceView, MANY, ({ host, name }) => `${host} ${name}`),
  terminals: keyedList(terminalView, FEW, ({ id }) => id),
  /** absent until a Kubernetes component has run, and in older recordings */
  controlPlane: v.exactOptional(controlPlaneView),
});
export type LabState = Infer<typeof labState>;
