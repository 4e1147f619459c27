/** `step controllers`: holds and delivers the controllers' watch events, and prints what each delivery caused. */
import type { DeliveredEvent, HeldWatchEvent, ObjectLabel } from "../../contract/control-plane/state.ts";
import { extraArgument } from "../../programs/extra-arguments.ts";
import type { ProgramIo } from "../../programs/program.ts";
import type { DeliveryGoal, DeliveryWatcher } from "../fault-control.ts";
import type { ShellWorld } from "../world.ts";

const GOALS: readonly DeliveryGoal[] = ["next", "change", "all"];

const objectText = ({ kind, namespace, name }: ObjectLabel): string =>
  `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`;

const eventText = ({ id, to, type, object, revision }: HeldWatchEvent): string =>
  `${id}\tto ${to.name} on ${to.host}: ${type} ${objectText(object)} at revision ${revision}\n`;

function deliveryText({ event, reconciliations }: DeliveredEvent): string {
  const lines = reconciliations.flatMap(({ controller, object, compared, writes }) => [
    `${controller} reconciled ${objectText(object)}`,
    ...compared.map(({ what, desired, actual }) => `  compared ${what}: desired ${desired}, actual ${actual}`),
    ...writes.map(({ verb, object: written, subresource, error, node }) => {
      const target = `${verb} ${subresource === "" ? "" : `${subresource} of `}${objectText(written)}${node === undefined ? "" : ` to node ${node}`}`;
      return error === "" ? `  wrote: ${target}` : `  failed to ${target}: ${error}`;
    }),
    ...(writes.length === 0 ? ["  wrote nothing"] : []),
  ]);
  const body = lines.length === 0 ? ["the cache was updated, and no controller had anything to do"] : lines;
  return eventText(event) + body.map((line) => `\t${line}\n`).join("");
}

/** @returns false if the command is not understood @throws Error with a message for the user */
export async function stepControllers(
  { faults, steps: { controllers: steps } }: ShellWorld,
  [verb = "list", ...args]: readonly string[],
  io: ProgramIo,
): Promise<boolean> {
  const goal = GOALS.find((one) => one === args[0]);
  const watcher: DeliveryWatcher = {
    signal: io.signal,
    delivered: (id, delivery) =>
      void io.stdout.write(delivery === undefined ? `${id}\tis no longer held\n` : deliveryText(delivery)),
  };
  const extra = extraArgument(args, verb !== "go" ? 0 : goal !== undefined ? 1 : Infinity);
  if (extra !== undefined) throw new Error(extra);
  if (verb === "on" || verb === "off") {
    faults.stepControllers(verb === "on");
    io.stdout.write(`step mode for controllers is ${verb === "on" ? "on: watch events are held" : "off"}\n`);
  } else if (verb === "list") io.stdout.write(steps.view().held.map(eventText).join("") || "no held events\n");
  else if (verb !== "go" || args.length === 0) return false;
  else if (!steps.view().stepping) throw new Error('step mode for controllers is off: run "step controllers on"');
  else if (goal !== undefined) {
    if (await steps.deliverOldest(goal, watcher)) io.stdout.write("no held events\n");
  } else {
    const unknown = args.find((id) => !steps.view().held.some((event) => event.id === id));
    if (unknown !== undefined) throw new Error(`no event ${unknown} is held: see "step controllers list"`);
    for (const id of args) await steps.deliverAndWait(id, watcher);
  }
  return true;
}
