/** `step controllers`: holds and delivers the controllers' watch events, and prints what each delivery caused. */
import type { DeliveredEvent, HeldWatchEvent, ObjectLabel } from "../../contract/control-plane.ts";
import { extraArgument } from "../../programs/extra-arguments.ts";
import type { ProgramIo } from "../../programs/program.ts";
import type { ShellWorld } from "../world.ts";

/** How long the event of a write that has just been answered may take to arrive. */
const ARRIVAL_MS = 2000;
const REACTION_MS = 30_000;
/** A Job that fails again and again never runs out of events. */
const ALL_MAX = 500;

type Steps = ShellWorld["steps"]["controllers"];

const objectText = ({ kind, namespace, name }: ObjectLabel): string =>
  `${kind} ${namespace === "" ? "" : `${namespace}/`}${name}`;

const eventText = ({ id, to, type, object, revision }: HeldWatchEvent): string =>
  `${id}\tto ${to.name} on ${to.host}: ${type} ${objectText(object)} at revision ${revision}\n`;

function deliveryText({ event, reconciliations }: DeliveredEvent): string {
  const lines = reconciliations.flatMap(({ controller, object, compared, writes }) => [
    `${controller} reconciled ${objectText(object)}`,
    ...compared.map(({ what, desired, actual }) => `  compared ${what}: desired ${desired}, actual ${actual}`),
    ...writes.map(({ verb, object: written, subresource, error }) => {
      const target = `${verb} ${subresource === "" ? "" : `${subresource} of `}${objectText(written)}`;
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
  const isKeyword = args[0] === "next" || args[0] === "all";
  const extra = extraArgument(args, verb !== "go" ? 0 : isKeyword ? 1 : Infinity);
  if (extra !== undefined) throw new Error(extra);
  if (verb === "on" || verb === "off") {
    faults.stepControllers(verb === "on");
    io.stdout.write(`step mode for controllers is ${verb === "on" ? "on: watch events are held" : "off"}\n`);
  } else if (verb === "list") io.stdout.write(steps.view().held.map(eventText).join("") || "no held events\n");
  else if (verb !== "go" || args.length === 0) return false;
  else if (!steps.view().stepping) throw new Error('step mode for controllers is off: run "step controllers on"');
  else if (isKeyword) await deliverOldest(steps, args[0] === "all" ? ALL_MAX : 1, io);
  else {
    const unknown = args.find((id) => !steps.view().held.some((event) => event.id === id));
    if (unknown !== undefined) throw new Error(`no event ${unknown} is held: see "step controllers list"`);
    for (const id of args) await deliver(steps, id, io);
  }
  return true;
}

async function deliverOldest(steps: Steps, most: number, io: ProgramIo): Promise<void> {
  for (let count = 0; count < most; count++) {
    const event = await steps.when(({ held }) => held[0], ARRIVAL_MS, io.signal);
    if (io.signal.aborted) return;
    if (event === undefined) return void io.stdout.write("no held events\n");
    await deliver(steps, event.id, io);
  }
}

async function deliver(steps: Steps, id: string, io: ProgramIo): Promise<void> {
  if (io.signal.aborted) return;
  steps.deliver(id);
  const outcome = await steps.when(
    ({ held, delivered }) => {
      const delivery = delivered.find(({ event }) => event.id === id);
      if (delivery !== undefined) return delivery.done ? deliveryText(delivery) : undefined;
      return held.some((event) => event.id === id) ? undefined : `${id}\tis no longer held\n`;
    },
    REACTION_MS,
    io.signal,
  );
  if (outcome !== undefined) io.stdout.write(outcome);
  else if (!io.signal.aborted)
    throw new Error(`the receiver of event ${id} has not reacted: it may be paused, or its writes may hang`);
}
