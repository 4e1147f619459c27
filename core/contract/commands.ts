/** The entries of all commands, and the types and the routing that derive from them. */
import type { Infer } from "../base/schema/validate.ts";
import { backupCommands } from "./backups/commands.ts";
import { classCommands } from "./classroom/commands.ts";
import type { CommandEntry, Service } from "./command-entry.ts";
import { controlPlaneCommands } from "./control-plane/commands.ts";
import { diagnosisCommands } from "./diagnosis/commands.ts";
import { drillCommands } from "./drills/commands.ts";
import { faultCommands } from "./faults/commands.ts";
import { keyCommands } from "./keys/commands.ts";
import { kubernetesCommands } from "./kubernetes/commands.ts";
import { labCommands } from "./labs/commands.ts";
import { lessonCommands } from "./lessons/commands.ts";
import { memberCommands } from "./members/commands.ts";
import { raftCommands } from "./raft/commands.ts";
import { recordingCommands } from "./recording/commands.ts";
import { rehearsalCommands } from "./rehearsal/commands.ts";
import { selfTestCommands } from "./self-test/commands.ts";
import { snapshotCommands } from "./snapshots/commands.ts";
import { survivalCommands } from "./survival/commands.ts";
import { terminalCommands } from "./terminals/commands.ts";
import { watchingCommands } from "./watching/commands.ts";
import { windowCommands } from "./window/commands.ts";
import { zoneCommands } from "./zones/commands.ts";

const ENTRIES = {
  ...backupCommands,
  ...classCommands,
  ...controlPlaneCommands,
  ...diagnosisCommands,
  ...drillCommands,
  ...faultCommands,
  ...keyCommands,
  ...kubernetesCommands,
  ...labCommands,
  ...lessonCommands,
  ...memberCommands,
  ...raftCommands,
  ...recordingCommands,
  ...rehearsalCommands,
  ...selfTestCommands,
  ...snapshotCommands,
  ...survivalCommands,
  ...terminalCommands,
  ...watchingCommands,
  ...windowCommands,
  ...zoneCommands,
};

type Entries = typeof ENTRIES;

export type CommandName = keyof Entries;
/** The names of the commands whose entries have these properties. */
export type CommandWith<Properties> = { [K in CommandName]: Entries[K] extends Properties ? K : never }[CommandName];
export type ServedBy<S extends Service> = CommandWith<{ servedBy: S }>;

/** The arguments and the reply of every command. */
export type Commands = {
  readonly [K in CommandName]: {
    readonly args: Infer<Entries[K]["args"]>;
    readonly reply: Required<Entries[K]["reply"]>["type"];
  };
};
export type CommandsOf<S extends Service> = Pick<Commands, ServedBy<S>>;
export type Args<K extends CommandName> = Commands[K]["args"];
export type Reply<K extends CommandName> = Commands[K]["reply"];

export const COMMAND_NAMES = Object.keys(ENTRIES) as CommandName[];

export const entryOf = (name: CommandName): CommandEntry => ENTRIES[name];

export function isCommandName(value: unknown): value is CommandName {
  return typeof value === "string" && Object.hasOwn(ENTRIES, value);
}

/** Narrows the name, so that a router which forgets a service does not compile. */
export function isServedBy<S extends Service>(name: CommandName, ...services: readonly S[]): name is ServedBy<S> {
  return services.some((service) => service === ENTRIES[name].servedBy);
}
