/** A command of the shell that is ours: a program with sight of the shell it runs in. Files of this folder make them. */
import type { ProgramIo } from "../../programs/program.ts";
import type { Processes } from "../shell/processes.ts";
import type { ShellHost, ShellWorld } from "../world.ts";
import type { ShellTerminal } from "../terminal.ts";
import type { User } from "../../base/platform/permissions/user.ts";
import type { HostFileSystem } from "../host-file-system.ts";

/** What a command may do to the shell that runs it. */
export interface ShellControl {
  readonly world: ShellWorld;
  readonly host: ShellHost;
  readonly terminal: ShellTerminal;
  /** the host's files with what is laid over them, such as /usr/bin */
  readonly fileSystem: HostFileSystem;
  readonly interactive: boolean;
  /** commands typed before, oldest first */
  history(): readonly string[];
  clearHistory(): void;
  /** after this line, lines go to a shell on that host until `exit` */
  enter(host: ShellHost, user?: User): void;
  /** runs a command line in a shell of its own on that host; gives its exit code */
  runOn(host: ShellHost, line: string, terminal: ShellTerminal, signal: AbortSignal): Promise<number>;
  /** what this user's shells on the host run in the background */
  readonly processes: Processes;
  /** says something in the lab's own voice, on a line of its own */
  remark(text: string): void;
  /** names of all commands, for `help` and completion */
  commandNames(): readonly string[];
  /** a command line inside the running one, with its streams; for `sudo`, `etcdctl watch -- cmd` */
  runLine(line: string, io: ProgramIo, env: Readonly<Record<string, string>>): Promise<number>;
}

export type ShellCommand = (io: ProgramIo, shell: ShellControl) => Promise<number>;

/** By name. A file of this folder that exports `commands` adds them to the shell; nothing else need know of it. */
export type Commands = Readonly<Record<string, ShellCommand>>;
