/** fault: injects and removes faults from the terminal. It offers the same faults as the UI. */
import { COMPONENT_LABELS, COMPONENT_NAMES, type ComponentName } from "../../../contract/control-plane/components.ts";
import {
  type DiskFaultKind,
  type FileFaultKind,
  hostFaultKinds,
  hostFaults,
  type HostFaultKind,
} from "../../../contract/faults/host/index.ts";
import { isLinkFault, type LinkFaultKind, linkFaultKinds, linkFaults } from "../../../contract/faults/link/index.ts";
import { extraArgument } from "../../../programs/extra-arguments.ts";
import type { BitLocation, FaultControl, ShellWorld } from "../../world.ts";
import type { Commands, ShellCommand } from "../command.ts";
import { asUser, ROOT } from "../../../base/platform/permissions/user.ts";
import { faultZone } from "./fault-zone.ts";

/** One entry of the usage text. A call that is too long for its column goes on a separate line. */
function usage(call: string, does: string): string {
  const start = `  fault ${call.trimEnd()}`;
  return `${start.length < DOES_AT ? start.padEnd(DOES_AT) : `${start}\n${"".padEnd(DOES_AT)}`}${does}\n`;
}

const DOES_AT = 38;
const ofLinks = linkFaultKinds
  .map((kind) => usage(`${kind} A B ${linkFaults[kind].amount?.word ?? ""}`, linkFaults[kind].usage))
  .join("");
const ofHosts = hostFaultKinds
  .map((kind) => hostFaults[kind])
  .map(({ verb, words = "[B...]", usage: does }) => usage(`${verb} A ${words}`, does))
  .join("");

export const FAULT_USAGE = `fault: inject and remove faults
  fault list                          list active faults
${ofLinks}                                      with --one-way, affect only traffic from A to B
  fault slow-motion N                 run Raft and its messages N times slower (1 to 100; 1 is real time)
  fault isolate A                     isolate A from all other hosts
  fault partition A [B...]            partition these hosts from all other hosts
${ofHosts}  fault kill|pause|resume A [B...]    kill, pause or resume the etcd process on each host
  fault pause|resume|isolate A COMPONENT
                                      pause, resume or isolate one control-plane component:
                                      ${COMPONENT_NAMES.join(", ")}
  fault power-off A [B...]            power off these hosts until the faults are undone
  fault zone                          list the zones and their hosts
  fault zone ZONE off                 power off all its hosts; "fault undo off:A" powers on only A
  fault zone ZONE isolate             isolate its hosts from all other hosts
  fault zone ZONE delay OTHER MS      add latency between two zones, in each direction
  fault undo ID                       undo one fault (see "fault list" for IDs)
  fault heal                          undo all faults; start killed members and stopped components
  fault forget ID                     remove a file fault from the list: keep the damaged files, delete the originals
`;

/** The verbs that take a list of hosts and nothing else, and act on each host. */
const PER_HOST: readonly string[] = [
  ...["kill", "pause", "resume", "power-off"],
  ...hostFaultKinds.flatMap((kind) => (hostFaults[kind].words === undefined ? hostFaults[kind].verb : [])),
];
/** How many arguments a verb takes. `partition` takes any number, and `flip-bit` checks its own. */
const ARGUMENTS: ReadonlyMap<string, number> = new Map([
  ...Object.entries({ list: 0, heal: 0, isolate: 1, "slow-motion": 1, undo: 1, forget: 1 }),
  ...linkFaultKinds.map((kind) => [kind, linkFaults[kind].amount === undefined ? 2 : 3] as const),
  ...hostFaultKinds
    .map((kind) => hostFaults[kind])
    .flatMap(({ verb, words, does }) => (words === undefined || does === "flip" ? [] : [[verb, 2] as const])),
]);

const fault: ShellCommand = async (io, shell) => {
  const oneWay = io.argv.includes("--one-way");
  const [verb = "list", ...args] = io.argv.filter((word) => word !== "--one-way");
  if (verb === "help" || verb === "--help" || verb === "-h") {
    io.stdout.write(FAULT_USAGE);
    return 0;
  }
  const failed = (error: unknown): number => {
    for (const line of (error instanceof Error ? error.message : String(error)).split("\n"))
      io.stderr.write(`fault: ${line}\n`);
    return 1;
  };
  try {
    if (oneWay && !isLinkFault(verb)) throw new Error(`--one-way applies only to ${linkFaultKinds.join(", ")}`);
    if (verb === "zone") {
      io.stdout.write(await faultZone(shell.world.faults, args));
      return 0;
    }
    // All hosts are affected at once, as when a site fails. A failure on one host does not hide what the others did.
    const results = await Promise.allSettled(
      callsOf(shell.world, verb, args).map(async (own) => perform(shell.world, verb, own, oneWay)),
    );
    let code = 0;
    for (const result of results) {
      if (result.status === "rejected") code = failed(result.reason);
      else if (result.value !== undefined) io.stdout.write(result.value);
      else {
        io.stderr.write(FAULT_USAGE);
        code = 2;
      }
    }
    return code;
  } catch (error) {
    return failed(error);
  }
};

/** Checks the command line before anything is done. @returns the arguments of each call of `perform` @throws Error */
function callsOf(world: ShellWorld, verb: string, args: readonly string[]): (readonly string[])[] {
  world.faults.checkAllowed(verb, args[0]);
  if (componentOf(verb, args) !== undefined) return [args];
  const extra = extraArgument(args, ARGUMENTS.get(verb) ?? Infinity);
  if (extra !== undefined) throw new Error(`${extra}; see fault --help`);
  if (!PER_HOST.includes(verb) || args.length === 0) return [args];
  return [...new Set(args.map((name) => named(world, name)))].map((host) => [host]);
}

/** The component of a command such as `pause m1 kube-scheduler`. */
function componentOf(verb: string, args: readonly string[]): ComponentName | undefined {
  const isOfComponent = ["pause", "resume", "isolate"].includes(verb) && args.length === 2;
  return isOfComponent ? COMPONENT_NAMES.find((name) => name === args[1]) : undefined;
}

function onComponent(faults: FaultControl, verb: string, host: string, part: ComponentName): string {
  if (verb !== "resume")
    return `${faults.component(host, part, verb === "pause" ? "component-paused" : "component-isolated").text}\n`;
  faults.resumeComponent(host, part);
  return `the ${COMPONENT_LABELS[part]} on ${host} was resumed\n`;
}

/** @returns the output, or undefined if the command is not understood */
function perform(
  world: ShellWorld,
  verb: string,
  args: readonly string[],
  oneWay: boolean,
): string | undefined | Promise<string> {
  const faults = world.faults;
  const host = (at: number): string => named(world, args[at]);
  if (isLinkFault(verb)) return link(faults, verb, host(0), host(1), args[2], oneWay);
  const part = componentOf(verb, args);
  if (part !== undefined) return onComponent(faults, verb, host(0), part);
  const ofHost = hostFaultKinds.find((kind) => hostFaults[kind].verb === verb);
  if (ofHost !== undefined) return onHost(faults, ofHost, host(0), args.slice(1));
  switch (verb) {
    case "list":
      return listed(faults);
    case "isolate":
      faults.isolate(host(0));
      return `${host(0)} is isolated from all other hosts\n`;
    case "partition": {
      const side = args.length === 0 ? [host(0)] : args.map((_, at) => host(at));
      faults.partition(side);
      return `partitioned ${side.join(", ")} from ${
        world
          .hostNames()
          .filter((name) => !side.includes(name))
          .join(", ") || "no other host"
      }\n`;
    }
    case "slow-motion": {
      const slowdown = number(args[0], "slowdown factor");
      faults.pace(slowdown);
      return slowdown === 1 ? "Raft runs in real time\n" : `Raft runs ${slowdown} times slower\n`;
    }
    case "power-off":
      return faults.powerOff(host(0)).then(() => `${host(0)} is powered off\n`);
    case "kill":
      return faults.kill(host(0)).then(() => `${killedText(host(0))}\n`);
    case "pause":
      faults.pause(host(0));
      return `etcd on ${host(0)} was paused with SIGSTOP\n`;
    case "resume":
      faults.resume(host(0));
      return `etcd on ${host(0)} was resumed\n`;
    case "undo": {
      if (args[0] === undefined) return undefined;
      if (faults.stopped.list().some(({ id }) => id === args[0]))
        return faults.stopped.start(args[0]).then(() => listed(faults));
      const killed = faults.killed().find((name) => killedId(name) === args[0]);
      if (killed !== undefined) faults.startKilled(killed);
      const remark = killed === undefined ? faults.undo(args[0]) : "";
      return (remark === "" ? "" : `nothing was left to undo: ${remark}\n`) + listed(faults);
    }
    case "forget":
      if (args[0] === undefined) return undefined;
      faults.forget(args[0]);
      return listed(faults);
    case "heal":
      return heal(faults);
    default:
      return undefined;
  }
}

async function heal(faults: FaultControl): Promise<string> {
  faults.heal();
  // Programs start last, so that they find their files restored.
  await faults.stopped.start();
  for (const name of faults.killed()) faults.startKilled(name);
  return "all faults are healed\n";
}

function onHost(
  faults: FaultControl,
  kind: HostFaultKind,
  host: string,
  args: readonly string[],
): string | Promise<string> {
  const entry = hostFaults[kind];
  switch (entry.does) {
    case "disk":
      return `${faults.disk(host, kind as DiskFaultKind, entry.amount === undefined ? 0 : number(args[0], entry.amount.unit)).text}\n`;
    case "damage":
      return faults.damage(host, kind as FileFaultKind).then(({ text }) => `${text}\n`);
    case "flip":
      return faults.flip(host, bitPlace(args)).then(({ text }) => `${text}\n`);
    case "skew": {
      const seconds = signed(args[0]);
      faults.skew(host, seconds * 1000);
      return seconds === 0
        ? `the clock of ${host} is correct\n`
        : `the clock of ${host} is ${Math.abs(seconds)} s ${seconds > 0 ? "ahead" : "behind"}\n`;
    }
  }
}

function link(
  faults: FaultControl,
  kind: LinkFaultKind,
  from: string,
  to: string,
  amount: string | undefined,
  oneWay: boolean,
): string {
  const { unit, one } = linkFaults[kind].amount ?? {};
  const scaled = unit === undefined ? 0 : number(amount, unit) * one!;
  const rows = [faults.link(from, to, kind, scaled)];
  if (!oneWay) rows.push(faults.link(to, from, kind, scaled));
  return rows.map((row) => `${row.text}\n`).join("");
}

/** FILE [--at start|middle|end|BYTE] [--bit N], in any order. */
function bitPlace(args: readonly string[]): BitLocation {
  let [file, region, offset, bit] = ["", "middle" as BitLocation["region"], 0, 0];
  for (let at = 0; at < args.length; at++) {
    const word = args[at]!;
    if (word === "--at") {
      const place = args[++at];
      const named = (["start", "middle", "end"] as const).find((one) => one === place);
      region = named ?? "offset";
      if (named === undefined) offset = whole(place, "--at must be start, middle, end or a byte offset");
    } else if (word === "--bit") bit = whole(args[++at], "--bit must be a number from 0 to 7", 7);
    else if (file === "" && !word.startsWith("-")) file = word;
    else throw new Error(`unexpected argument: ${word}`);
  }
  if (file === "") throw new Error("missing file: give a path relative to the data directory, such as member/snap/db");
  return { file, region, offset, bit };
}

function whole(text: string | undefined, message: string, most = Number.MAX_SAFE_INTEGER): number {
  if (text === undefined || !/^\d+$/.test(text) || Number(text) > most) throw new Error(message);
  return Number(text);
}

function signed(text: string | undefined): number {
  const value = Number(text);
  if (text === undefined || text.trim() === "" || !Number.isFinite(value))
    throw new Error("expected a number of seconds");
  return value;
}

const killedId = (host: string): string => `killed:${host}`;
const killedText = (host: string): string => `etcd on ${host} was killed with SIGKILL`;

function listed(faults: FaultControl): string {
  const killed = faults.killed().map((host) => ({ id: killedId(host), text: killedText(host) }));
  const rows = [...faults.list(), ...killed, ...faults.stopped.list()];
  return rows.length === 0 ? "no active faults\n" : rows.map((row) => `${row.id}\t${row.text}\n`).join("");
}

function named(world: ShellWorld, name: string | undefined): string {
  if (name === undefined) throw new Error(`missing host: choose one of ${world.hostNames().join(", ")}`);
  const host = world.host(name);
  if (host === undefined) throw new Error(`unknown host ${name}: choose one of ${world.hostNames().join(", ")}`);
  return host.name;
}

function number(text: string | undefined, unit: string): number {
  const value = Number(text);
  if (text === undefined || text.trim() === "" || !Number.isFinite(value) || value < 0)
    throw new Error(`expected a non-negative number (${unit})`);
  return value;
}

// the lab injects the fault, so the caller's permissions do not apply
export const commands: Commands = { fault: (io, shell) => asUser(ROOT, () => fault(io, shell)) };
