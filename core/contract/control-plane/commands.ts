/** The commands that act on the control plane's components, and those of step mode for controllers. */
import * as v from "valibot";
import { CHANGES_LAB, type CommandTable, INJECTS_FAULT, noReply, replyOf } from "../command-entry.ts";
import type { ActiveFault } from "../faults/state.ts";
import { hostName, identifier, noArguments } from "../fields.ts";
import { COMPONENT_NAMES } from "./components.ts";
import { COMPONENT_FAULT_KINDS } from "./state.ts";

const onComponent = v.object({ host: hostName, part: v.picklist(COMPONENT_NAMES) });

export const controlPlaneCommands = {
  /** Starts or stops a control-plane component: its unit, or its static pod by moving the manifest. */
  "part.turn": { ...CHANGES_LAB, args: v.object({ ...onComponent.entries, on: v.boolean() }), reply: noReply },
  /** Puts a wrong setting in the component's configuration. It stays until it is undone or fixed by hand. */
  "fault.part": { ...INJECTS_FAULT, args: onComponent, reply: replyOf<ActiveFault>() },
  /** `fault.undo` and `fault.heal` end the fault. During a drill, the handler decides by the fault's kind. */
  "fault.component": {
    ...CHANGES_LAB,
    args: v.object({ ...onComponent.entries, kind: v.picklist(COMPONENT_FAULT_KINDS) }),
    reply: replyOf<ActiveFault>(),
  },
  /** Turning step mode off delivers all held events. */
  "controllers.step": { ...CHANGES_LAB, args: v.object({ on: v.boolean() }), reply: noReply },
  /** Delivers a held event, after the earlier events of the same watch. An event that is no longer held is skipped. */
  "controllers.deliver": { ...CHANGES_LAB, args: v.object({ event: identifier }), reply: noReply },
  /** Delivers the oldest events, until an event causes a change (see `isChange`) or no event is left. */
  "controllers.nextChange": { ...CHANGES_LAB, args: noArguments, reply: noReply },
} satisfies CommandTable;
