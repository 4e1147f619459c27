/**
 * Runs a unit's command that is not one of the lab's programs: a script or a shell command line. It runs in the lab's
 * shell on its host, without a login environment, as under systemd and cron.
 */
import { TerminalFlowControl } from "../../userland/terminal-flow-control.ts";
import { isExecutableMode } from "../../userland/executable.ts";
import type { HostFileSystem } from "../../userland/host-file-system.ts";
import { quote } from "../../userland/shell/quote.ts";
import { ShellSession } from "../../userland/shell-session.ts";
import { noInput, type ShellTerminal } from "../../userland/terminal.ts";
import type { ShellHost, ShellWorld } from "../../userland/world.ts";
import { LineSplitter } from "./lines.ts";
import { type RunningService, type ServiceExit, type StartedAs } from "./service-runner.ts";
import { userVariables } from "../../userland/accounts.ts";

export interface ScriptStart extends StartedAs {
  readonly world: ShellWorld;
  readonly host: ShellHost;
  /** an argument list, or a shell command line */
  readonly command: readonly string[] | string;
  readonly environment: Readonly<Record<string, string>>;
  readonly cwd: string;
  readonly pid: number;
  readonly log: (line: string) => void;
}

/** systemd's default environment for system services. */
const ENVIRONMENT = {
  LANG: "C.UTF-8",
  PATH: "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin",
  SHELL: "/bin/sh",
} as const;
const ENDING: readonly NodeJS.Signals[] = ["SIGTERM", "SIGINT", "SIGKILL", "SIGHUP", "SIGQUIT", "SIGABRT"];

export class ScriptService implements RunningService {
  readonly pid: number;
  readonly ready: Promise<void>;
  readonly ended: Promise<ServiceExit>;
  sayReady!: () => void;
  private readonly abort = new AbortController();
  private readonly session: ShellSession;
  private killedBy: NodeJS.Signals | undefined;
  private killed!: () => void;

  constructor(private readonly start: ScriptStart) {
    this.pid = start.pid;
    const { world, host, environment, cwd, user } = start;
    const notifying = start.notifies === true && {
      NOTIFY_SOCKET: "/run/systemd/notify",
      SYSTEMD_EXEC_PID: String(start.pid),
    };
    const cutter = new LineSplitter(start.log);
    // Throttle output, because the UI also renders the journal.
    const pace = new TerminalFlowControl();
    const take = (data: Buffer | string): void => {
      pace.took(data.toString());
      cutter.add(typeof data === "string" ? Buffer.from(data) : data);
    };
    const terminal: ShellTerminal = {
      isTerminal: false,
      columns: 80,
      input: noInput,
      out: take,
      err: take,
      drained: () => pace.drained(),
    };
    this.session = new ShellSession({
      world,
      host,
      terminal,
      interactive: false,
      inner: true,
      service: {
        cwd,
        user,
        environment: { ...ENVIRONMENT, ...userVariables(user), ...notifying, HOSTNAME: host.hostname, ...environment },
      },
    });
    this.ready = new Promise((resolve) => (this.sayReady = resolve));
    const killed = new Promise<void>((resolve) => (this.killed = resolve));
    const whole = this.run();
    this.ended = Promise.race([
      whole,
      killed.then((): ServiceExit => ({ code: null, signal: "SIGKILL", failure: "" })),
    ]).then((end) => {
      cutter.end();
      return end;
    });
  }

  status(): string {
    return "";
  }

  stop(graceMs: number): void {
    this.signal(graceMs === 0 ? "SIGKILL" : "SIGTERM");
  }

  get paused(): boolean {
    return this.session.state?.process.stoppedBy !== undefined;
  }

  /** Signals that neither terminate nor stop a process have no effect on a script. */
  signal(signal: NodeJS.Signals): boolean {
    if (["SIGSTOP", "SIGTSTP", "SIGCONT"].includes(signal)) {
      this.session.state?.process.kill(signal);
      return true;
    }
    if (!ENDING.includes(signal)) return false;
    this.killedBy ??= signal;
    this.abort.abort(signal === "SIGINT" ? "SIGINT" : "SIGTERM");
    if (signal === "SIGKILL") this.killed();
    return true;
  }

  private async run(): Promise<ServiceExit> {
    const { command } = this.start;
    try {
      const wrong = typeof command === "string" ? undefined : await this.missing(command[0] ?? "");
      if (wrong !== undefined) return { code: 203, signal: null, failure: wrong };
      if (this.start.notifies !== true) this.sayReady();
      await this.session.run(typeof command === "string" ? command : command.map(quote).join(" "), this.abort.signal);
      const code = await this.session.finish();
      return this.killedBy === undefined
        ? { code, signal: null, failure: "" }
        : { code: null, signal: this.killedBy, failure: "" };
    } finally {
      await this.session.close();
    }
  }

  private async missing(path: string): Promise<string | undefined> {
    const { fileSystem } = this.session;
    const found = await findProgram(fileSystem, path);
    if (found === undefined) return "No such file or directory";
    const { mode, isDirectory } = await fileSystem.stat(found);
    return isDirectory || !isExecutableMode(mode) ? "Permission denied" : undefined;
  }
}

/** Programs that distributions install in other bin directories are in /usr/bin here. */
export async function findProgram(fileSystem: HostFileSystem, path: string): Promise<string | undefined> {
  for (const place of [path, path.replace(/^\/(usr\/)?(local\/)?s?bin\//, "/usr/bin/")])
    if (await fileSystem.exists(place)) return place;
  return undefined;
}
