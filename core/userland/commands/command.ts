/** The interface of a shell command: a program that also has access to the shell that runs it. */
import type { ProgramIo } from "../../programs/program.ts";
import type { Processes } from "../shell/processes.ts";
import type { ShellHost, ShellWorld } from "../world.ts";
import type { ShellTerminal } from "../terminal.ts";
import type { User } from "../../base/platform/permissions/user.ts";
import type { HostFileSystem } from "../host-file-system.ts";

/** What a shell that is not a login shell takes from the shell that starts it. */
export interface InheritedState {
  readonly cwd: string;
  readonly environment: Readonly<Record<string, string>>;
}

/** What a command may do to the shell that runs it. */
export interface ShellControl {
  readonly world: ShellWorld;
  readonly host: ShellHost;
  readonly terminal: ShellTerminal;
  /** the host's files with their overlays, such as /usr/bin */
  readonly fileSystem: HostFileSystem;
  readonly interactive: boolean;
  /** false in a unit, a cron job or a container, whose processes all exit with it */
  readonly isLogin: boolean;
  /** commands typed before, oldest first */
  history(): readonly string[];
  clearHistory(): void;
  /** after this line, input goes to a shell on that host until `exit`; by default it starts in the user's home */
  enter(host: ShellHost, user?: User, inherited?: InheritedState): void;
  /** runs a command line in a new shell on that host, and returns its exit code */
  runOn(host: ShellHost, line: string, terminal: ShellTerminal, signal: AbortSignal, user?: User): Promise<number>;
  /** the processes of this user's shells on the host */
  readonly processes: Processes;
  /** prints a `lab:` remark on a separate line */
  remark(text: string): void;
  /** names of all commands, for `help` and completion */
  commandNames(): readonly string[];
  /** runs a nested command line with the current streams; for `sudo` and `etcdctl watch -- cmd` */
  runLine(line: string, io: ProgramIo, env: Readonly<Record<string, string>>): Promise<number>;
}

export type ShellCommand = (io: ProgramIo, shell: ShellControl) => Promise<number>;

/** Commands by name. A file that exports `commands` adds them to the shell, with no other registration. */
export type Commands = Readonly<Record<string, ShellCommand>>;
