/** Strings of the panel of step mode for controllers. They load with the picture. */
import { plural } from "../../core/base/text/numbers.ts";
import { COMPONENT_LABELS, type ComponentName } from "../../core/contract/control-plane/components.ts";
import type { HeldWatchEvent, ObjectLabel } from "../../core/contract/control-plane/state.ts";
import type { Endpoint } from "../../core/contract/control-plane/endpoint.ts";
import type { StepWrite } from "../../core/contract/control-plane/step-changes.ts";
import { list } from "./wording.ts";

const program = ({ host, name }: Endpoint): string => `${COMPONENT_LABELS[name as ComponentName]} on ${host}`;
const object = ({ kind, name }: ObjectLabel): string => `${kind} ${name}`;

const ACTIONS = {
  create: ["created", "could not create"],
  delete: ["deleted", "could not delete"],
  bind: ["bound", "could not bind"],
  start: ["started", "could not start"],
} as const;

function actionOf({ verb, subresource, error }: StepWrite): string {
  const action =
    subresource === "binding" ? "bind" : verb === "delete" ? "delete" : verb === "create" ? "create" : "start";
  return ACTIONS[action][error === "" ? 0 : 1];
}

/** Such as "created 2 Pods" or "bound Pod web to node m4". @param writes for which `isChange` holds */
function changes(writes: readonly StepWrite[]): string {
  const keyOf = (write: StepWrite): string => `${actionOf(write)} ${write.object.kind} ${write.node ?? ""}`;
  return list(
    [...new Set(writes.map(keyOf))].map((key) => {
      const group = writes.filter((write) => keyOf(write) === key);
      const first = group[0]!;
      const what = group.length > 1 ? plural(group.length, first.object.kind) : object(first.object);
      return `${actionOf(first)} ${what}${first.node === undefined ? "" : ` to node ${first.node}`}`;
    }),
  );
}

export const stepText = {
  held: (n: number) => `${n} held`,
  title: "Watch events",
  next: "Deliver next",
  nextChange: "Next change",
  nextChangeHint: "Deliver events until a component creates, binds, starts or deletes something",
  changed: (to: Endpoint, writes: readonly StepWrite[]) => `The ${program(to)} ${changes(writes)}.`,
  deliver: "Deliver",
  none: "No events are held. Change an object with kubectl, and its watch events will wait here.",
  to: (endpoint: Endpoint) => `to ${program(endpoint)}`,
  reaction: "Reaction to the last delivered event",
  nothingDelivered: "Deliver an event to see which controller wakes, what it compares and what it writes.",
  delivered: (event: HeldWatchEvent) => `${event.type} ${object(event.object)} reached the ${program(event.to)}.`,
  reacting: "Waiting for its reaction...",
  nobodyWoke: "It updated its cache. No controller had anything to do.",
  wokeFor: (label: ObjectLabel) => `woke for ${object(label)}`,
  compared: "Compared",
  desired: "desired",
  actual: "actual",
  wrote: "Wrote",
  nothing: "nothing",
  write: ({ verb, object: label, subresource, node, started }: StepWrite) =>
    `${verb} ${subresource === "" ? "" : `${subresource} of `}${object(label)}${node === undefined ? "" : ` to node ${node}`}${started === true ? ": running" : ""}`,
} as const;
