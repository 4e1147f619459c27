/**
 * One user's shell in a lab: a stack of hosts (`ssh m2` pushes, `exit` pops), remarks, history and jobs. The terminal
 * and the script runner both pass it complete commands.
 */
import { once } from "node:events";
import type { Program } from "../programs/program.ts";
import { ownCommands } from "./commands/index.ts";
import type { InheritedState, ShellCommand, ShellControl } from "./commands/command.ts";
import { IMAGE_DIRECTORY } from "./containers.ts";
import { HostFileSystem } from "./host-file-system.ts";
import { Processes } from "./shell/processes.ts";
import { BUILT_IN } from "./shell/programs.ts";
import { quote } from "./shell/quote.ts";
import type { Shell } from "./shell/shell.ts";
import { HostShell } from "./shell/host-shell.ts";
import { justBashNames, justBashPrograms } from "./just-bash/index.ts";
import { LabRemarks } from "./corrections/lab-remarks.ts";
import { nearestTo } from "./corrections/nearest-command.ts";
import type { ShellTerminal } from "./terminal.ts";
import type { ShellHost, ShellWorld } from "./world.ts";
import { existsSync, readdirSync } from "../base/platform/permissions/fs.ts";
import { ROOT, type User } from "../base/platform/permissions/user.ts";
import { unlessPathConflict } from "../base/platform/node/path-conflicts.ts";
import { userVariables } from "./accounts.ts";
import { shortName } from "./kernel/hostname.ts";
import { loginVariables } from "./login-variables.ts";

export interface ShellSessionOptions {
  readonly world: ShellWorld;
  readonly host: ShellHost;
  readonly terminal: ShellTerminal;
  /** job status is reported, and errors do not exit the shell */
  readonly interactive: boolean;
  readonly history?: { list(): readonly string[]; clear(): void };
  /** commands here are part of a command line that is reported elsewhere */
  readonly inner?: boolean;
  /** the user of `ssh HOST COMMAND`, if this is its shell */
  readonly remote?: User;
  /** for a service or a cron job: not a login shell, and with this directory and environment instead of a user's */
  readonly service?: {
    readonly cwd: string;
    readonly user: User;
    readonly environment: Readonly<Record<string, string>>;
  };
}

/** One host on the stack. */
interface Frame {
  readonly host: ShellHost;
  /** the host's boot time when this shell started */
  readonly bootedAt: number;
  readonly user: User;
  readonly shell: HostShell;
  readonly processes: Processes;
  readonly remarks: LabRemarks;
  readonly isLogin: boolean;
  /** the login files have been read */
  loggedIn: boolean;
}

/** All running jobs survive the exit of an ssh or su shell. Only detached ones survive a closed terminal. */
type Logout = "exit" | "hangup";

const PROFILE_DIRECTORY = "/etc/profile.d";

export class ShellSession {
  private readonly frames: Frame[] = [];
  private lastStatus = 0;

  constructor(private readonly options: ShellSessionOptions) {
    this.push(options.host, options.service?.user ?? options.remote);
  }

  get ended(): boolean {
    return this.frames.length === 0;
  }
  /** The exit code of the last command. */
  get status(): number {
    return this.lastStatus;
  }
  get host(): ShellHost {
    return (this.frames.at(-1) ?? this.first).host;
  }
  /** undefined when the session has ended */
  get state(): Shell | undefined {
    return this.frames.at(-1)?.shell.state;
  }
  get fileSystem(): HostFileSystem {
    return fileSystemOf(this.host, this.options.world);
  }

  prompt(): string {
    const cwd = this.state?.cwd ?? "/";
    const { name, home, uid } = this.frames.at(-1)?.user ?? ROOT;
    const shown = cwd === home ? "~" : cwd.startsWith(`${home}/`) ? `~${cwd.slice(home.length)}` : cwd;
    return `${name}@${shortName(this.host.hostname)}:${shown}${uid === 0 ? "#" : "$"} `;
  }

  /**
   * Runs one complete command and returns its exit code. `signal` aborts with reason "SIGINT" or "SIGTERM".
   * @param line the command's line number in its script
   */
  async run(source: string, signal: AbortSignal, line = 1): Promise<number> {
    const frame = this.frames.at(-1);
    if (frame === undefined) return this.lastStatus;
    if (!/^\s*(fault|exit|logout)\b/.test(source)) {
      if (this.frames.length === 1 && frame.host.rebooting !== undefined) await this.untilRebooted(frame.host, signal);
      if (signal.aborted && frame.host.off === true) return (this.lastStatus = 130);
      if (frame.host.off === true || this.hasLost(frame)) return this.cutOff(frame);
    }
    if (!frame.loggedIn) await logIn(frame, signal);
    const startedAt = performance.now();
    this.lastStatus = frame.shell.state.ended
      ? frame.shell.state.status
      : await frame.shell.run(frame.remarks.pasted(source), signal, line);
    if (this.options.inner !== true)
      this.options.world.onCommand?.(frame.host.name, source.trim(), this.lastStatus, performance.now() - startedAt);
    if (this.options.inner !== true && this.options.service === undefined) this.showNotices();
    if (frame.shell.state.ended) {
      this.frames.splice(this.frames.indexOf(frame), 1);
      await logOut(frame, this.frames.length > 0 || this.options.remote !== undefined ? "exit" : "hangup");
      // `su` may have opened a second shell on the same host
      if (this.frames.length > 0 && this.host !== frame.host)
        this.options.terminal.err(`Connection to ${frame.host.name} closed.\n`);
    } else if (frame.host.off === true && this.hasLost(frame))
      await this.dropHost(frame, `Connection to ${frame.host.name} closed by remote host.\n`);
    return this.lastStatus;
  }

  /** Components start in the background, also on other hosts, and few users read the log of one that works. */
  private showNotices(): void {
    const { world, terminal } = this.options;
    for (const name of world.hostNames())
      for (const notice of world.host(name)?.notices?.take() ?? []) writeRemark(terminal, `on ${name}, ${notice}`);
  }

  /** Handles a host that was powered off: an ssh shell is closed, and the initial shell does not respond. */
  private async cutOff(frame: Frame): Promise<number> {
    const { terminal } = this.options;
    if (this.frames.length === 1)
      writeRemark(terminal, `${frame.host.name} is powered off; to power it on, run fault undo off:${frame.host.name}`);
    else await this.dropHost(frame, "client_loop: send disconnect: Broken pipe\n");
    return (this.lastStatus = 255);
  }

  /** A connection does not survive a reboot. The initial shell is the host's console, and stays open. */
  private hasLost(frame: Frame): boolean {
    return frame !== this.frames[0] && (frame.host.off === true || frame.host.bootedAt !== frame.bootedAt);
  }

  /** Also closes the shells that `su` opened on that host. */
  private async dropHost({ host }: Frame, words: string): Promise<void> {
    while (this.frames.length > 1 && this.host === host) await logOut(this.frames.pop()!, "hangup");
    this.options.terminal.err(words);
  }

  private async untilRebooted(host: ShellHost, signal: AbortSignal): Promise<void> {
    if (this.options.interactive)
      writeRemark(this.options.terminal, `${host.name} is rebooting; this command runs when the host is back up`);
    await Promise.race([host.rebooting, signal.aborted || once(signal, "abort")]);
  }

  /** Status lines for jobs that finished or stopped since the last prompt. */
  jobNotices(): string[] {
    return this.state?.jobs.takeNotices() ?? [];
  }

  /** Leaves the innermost host, as Ctrl-D does. */
  async leave(): Promise<void> {
    await this.run("exit", new AbortController().signal);
  }

  /** Runs the exit trap after a script's last line. */
  async finish(): Promise<number> {
    const frame = this.frames.at(-1);
    if (frame !== undefined) {
      await frame.shell.end(this.lastStatus);
      this.lastStatus = frame.shell.state.status;
    }
    return this.lastStatus;
  }

  /** Gives processes that scripts left running time to finish: `exec > >(tee log)` may still have output. */
  async settled(limitMs: number): Promise<void> {
    await Promise.all(this.frames.map((frame) => frame.processes.settled(limitMs)));
  }

  /** The session accepts no more commands. */
  async close(how: Logout = "hangup"): Promise<void> {
    for (const frame of this.frames.splice(0)) await logOut(frame, how);
  }

  private get first(): Frame {
    return { host: this.options.host } as Frame;
  }

  private push(host: ShellHost, user = ROOT, inherited?: InheritedState): void {
    this.frames.push(makeFrame(this.options, host, user, (...next) => this.push(...next), inherited));
  }
}

async function logOut({ host, isLogin, processes, shell }: Frame, how: Logout): Promise<void> {
  const keepsJobs = isLogin && host.off !== true && host.closed !== true;
  await processes.logOut((job) => keepsJobs && job.stoppedBy === undefined && (how === "exit" || job.isDetached));
  shell.disconnect();
}

const fileSystems = new WeakMap<ShellHost, HostFileSystem>();

export function fileSystemOf(host: ShellHost, world: ShellWorld): HostFileSystem {
  let fs = fileSystems.get(host);
  if (fs === undefined) {
    const names = [...justBashNames, ...ownCommands.keys(), ...Object.keys(world.programs), ...BUILT_IN, "bash", "sh"];
    fs =
      host.imagePrograms === undefined
        ? new HostFileSystem(host.files, [...new Set(names)])
        : new HostFileSystem(host.files, host.imagePrograms, [IMAGE_DIRECTORY]);
    fileSystems.set(host, fs);
  }
  return fs;
}

function homeEnvironment(host: ShellHost, world: ShellWorld): Record<string, string> {
  return {
    PATH: "/usr/bin:/bin:/usr/local/bin:/usr/local/sbin",
    SHELL: "/bin/bash",
    TERM: "xterm-256color",
    LANG: "C.UTF-8",
    HOSTNAME: host.hostname,
    ...documentationNames(host, world),
    ...loginVariables(host.files),
  };
}

/** The API server's service IP in kubeadm's default service range. */
const FIRST_SERVICE_IP = "10.96.0.1";

/** Variables that commands in the Kubernetes and etcd documentation use without defining them. */
function documentationNames(host: ShellHost, world: ShellWorld): Record<string, string> {
  const numbered = world.hostNames().map((name, at) => [`IP${at + 1}`, world.host(name)?.address ?? ""] as const);
  const master = { MASTER_IP: host.address, MASTER_CLUSTER_IP: FIRST_SERVICE_IP };
  return { ENDPOINT: host.clientUrl, PRIVATE_IP: host.address, ...master, ...Object.fromEntries(numbered) };
}

function makeFrame(
  options: ShellSessionOptions,
  host: ShellHost,
  user: User,
  enter: ShellControl["enter"],
  inherited?: InheritedState,
): Frame {
  const { service, world, interactive, terminal } = options;
  const processes = new Processes(host);
  const files = fileSystemOf(host, world);
  const isLogin = service === undefined && world.host(host.name) === host;
  const control: ShellControl = {
    isLogin,
    world,
    host,
    terminal,
    fileSystem: files,
    interactive,
    history: () => options.history?.list() ?? [],
    clearHistory: () => options.history?.clear(),
    enter,
    runOn: (...call) => runOnHost(options, ...call),
    processes,
    remark: (text) => writeRemark(terminal, text),
    commandNames: () => [...programs.keys()],
    runLine: async (line, io, env) => {
      if (io.spawn === undefined) return 127;
      return io.spawn(["bash", "-c", line], env);
    },
  };
  const own = new Map<string, Program>([
    ...Object.entries(world.programs),
    ...[...ownCommands].map(([name, command]: [string, ShellCommand]): [string, Program] => [
      name,
      (io) => command(io, control),
    ]),
  ]);
  const programs: ReadonlyMap<string, Program> = new Map(
    [...justBashPrograms(files), ...own].filter(([name]) => host.imagePrograms?.includes(name) ?? true),
  );
  let remarks: LabRemarks | undefined;
  const shell = new HostShell({
    host,
    files,
    terminal,
    interactive,
    programs,
    processes,
    user,
    cwd: inherited?.cwd ?? service?.cwd ?? (user === ROOT || existsSync(host.files.real(user.home)) ? user.home : "/"),
    environment: service?.environment ?? {
      ...userVariables(user),
      ...homeEnvironment(host, world),
      ...inherited?.environment,
    },
    onUnknown: (name) => {
      const nearest = interactive ? nearestTo(name, control.commandNames()) : undefined;
      if (nearest !== undefined) control.remark(nearest);
    },
    reader: (state) => (remarks = new LabRemarks(control, state)),
  });
  return {
    host,
    bootedAt: host.bootedAt,
    user,
    shell,
    processes,
    remarks: remarks!,
    isLogin,
    loggedIn: service !== undefined,
  };
}

/**
 * Reads /etc/profile.d and ~/.bashrc if they exist. Every lab shell is a login shell, even one that runs a single
 * command.
 */
async function logIn(frame: Frame, signal: AbortSignal): Promise<void> {
  frame.loggedIn = true;
  const files = profileFiles(frame);
  if (files.length === 0) return;
  await frame.shell.run(files.map((file) => `. ${quote(file)}`).join("\n"), signal);
  if (!frame.shell.state.ended) frame.shell.state.status = 0;
}

function profileFiles({ host: { files }, user }: Frame): string[] {
  const bashrc = `${user.home}/.bashrc`;
  const isThere = (name: string): boolean => unlessPathConflict(() => existsSync(files.real(name))) === true;
  const names =
    (isThere(PROFILE_DIRECTORY) ? unlessPathConflict(() => readdirSync(files.real(PROFILE_DIRECTORY))) : undefined) ??
    [];
  const scripts = names.filter((name) => name.endsWith(".sh")).sort();
  return [...scripts.map((name) => `${PROFILE_DIRECTORY}/${name}`), ...(isThere(bashrc) ? [bashrc] : [])];
}

async function runOnHost(
  options: ShellSessionOptions,
  host: ShellHost,
  line: string,
  terminal: ShellTerminal,
  signal: AbortSignal,
  user = ROOT,
): Promise<number> {
  const session = new ShellSession({
    world: options.world,
    host,
    terminal,
    interactive: false,
    inner: true,
    remote: user,
  });
  try {
    await session.run(line, signal);
    return await session.finish();
  } finally {
    await session.close(signal.aborted ? "hangup" : "exit");
  }
}

/** Prints a remark from the lab: dimmed on a terminal, and always prefixed. */
function writeRemark(terminal: ShellTerminal, text: string): void {
  terminal.err(terminal.isTerminal ? `\x1b[2mlab: ${text}\x1b[22m\n` : `lab: ${text}\n`);
}
