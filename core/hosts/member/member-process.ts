/** Spawns a member as a separate process. Tests can inject another `SpawnMember`. */
import { type ChildProcess, type Serializable, spawn } from "node:child_process";
import { nodeFlagsOf } from "./node-flags.ts";
import type { LabMessage, MemberMessage, SignalMessage } from "../../base/probe/channel.ts";

export interface MemberSpawn {
  /** the etcd program: a Node.js bundle, or any executable */
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

/**
 * @typeParam Order messages from the lab to the process; a member's by default
 * @typeParam Word messages from the process to the lab; a member's by default
 */
export interface MemberProcess<Order = LabMessage, Word = MemberMessage> {
  /** undefined if it could not be started; onExit reports why */
  readonly pid: number | undefined;
  send(order: Order): void;
  onWord(listener: (word: Word) => void): void;
  onOutput(listener: (data: Buffer, stream: "out" | "err") => void): void;
  /** Called once. `failure` is set if the process never ran. */
  onExit(listener: (code: number | null, signal: string | null, failure?: string) => void): void;
  kill(signal: NodeJS.Signals): boolean;
}

export type SpawnMember = <Order = LabMessage, Word = MemberMessage>(
  options: MemberSpawn,
) => MemberProcess<Order, Word>;

/**
 * This process's environment, without the variables that lab programs must not inherit. Like etcd, they read CAs from
 * the system's file, so Node.js's extra CAs would only add about 40 ms to each start.
 */
export function cleanEnvironment(): Record<string, string> {
  const env: Record<string, string> = {};
  for (const [name, value] of Object.entries(process.env)) {
    if (
      value !== undefined &&
      !/^(ETCD_|ETCDCTL_|NODE_CHANNEL|NODE_OPTIONS$|NODE_EXTRA_CA_CERTS$|ELECTRON_)/.test(name)
    )
      env[name] = value;
  }
  return env;
}

/** Makes V8's threads share one malloc arena. Otherwise each arena retains the compiler's peak memory, about 15 MB. */
const MEMORY = { MALLOC_ARENA_MAX: "1" };

/**
 * In the desktop app the executable is Electron, which this variable turns into plain Node.js. Electron's utility
 * processes would lose a program's last output, which explains why it exited.
 */
export const AS_NODE: Readonly<Record<string, string>> =
  process.versions["electron"] === undefined ? {} : { ELECTRON_RUN_AS_NODE: "1" };

export const spawnNodeMember: SpawnMember = <Order, Word>(options: MemberSpawn): MemberProcess<Order, Word> => {
  const flags = nodeFlagsOf(options.program);
  const [program, ...first] = flags === undefined ? [options.program] : [process.execPath, ...flags, options.program];
  const child = spawn(program, [...first, ...options.args], {
    cwd: options.cwd,
    env: flags === undefined ? options.env : { ...MEMORY, ...AS_NODE, ...options.env },
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    // Run in a new session, like a service. Otherwise an exiting shell would kill it with its job, and the kernel would
    // hang up an orphaned process group that has a stopped process.
    detached: process.platform !== "win32",
    windowsHide: true,
  });
  return new ChildMember(child);
};

/** Behaves like a process that prints an error and exits, so that the reason reaches the journal and the UI. */
export function refusedProcess<Order, Word>(reason: string): MemberProcess<Order, Word> {
  return {
    pid: undefined,
    send: () => undefined,
    onWord: () => undefined,
    onOutput: (listener) => queueMicrotask(() => listener(Buffer.from(`lab: ${reason}\n`), "err")),
    onExit: (listener) => void setImmediate(() => listener(1, null)),
    kill: () => false,
  };
}

/** Signals that have no effect on a running process. */
const IGNORED_SIGNALS: ReadonlySet<string> = new Set([
  "SIGCONT",
  "SIGCHLD",
  "SIGPIPE",
  "SIGURG",
  "SIGUSR1",
  "SIGWINCH",
]);

class ChildMember<Order, Word> implements MemberProcess<Order, Word> {
  private ended = false;
  /** It has sent a message on its control channel, so it also listens there. */
  private hears = false;
  /** The signal that was sent to it as a control message. */
  private asked: SignalMessage["signal"] | undefined;

  constructor(private readonly child: ChildProcess) {
    // Errors from a member that has just died are ignored here; onExit reports the exit.
    child.on("error", () => undefined);
    child.once("message", () => (this.hears = true));
  }

  get pid(): number | undefined {
    return this.child.pid;
  }

  send(order: Order): void {
    if (!this.ended && this.child.connected) this.child.send(order as Serializable, () => undefined);
  }

  onWord(listener: (word: Word) => void): void {
    this.child.on("message", (word) => listener(word as Word));
  }

  onOutput(listener: (data: Buffer, stream: "out" | "err") => void): void {
    this.child.stdout?.on("data", (data: Buffer) => listener(data, "out"));
    this.child.stderr?.on("data", (data: Buffer) => listener(data, "err"));
  }

  onExit(listener: (code: number | null, signal: string | null, failure?: string) => void): void {
    let reported = false;
    const report = (code: number | null, signal: string | null, failure?: string): void => {
      this.ended = true;
      if (reported) return;
      reported = true;
      listener(code, signal, failure);
    };
    // On Windows, a process that kills itself with a signal appears to exit with code 1.
    this.child.on("close", (code, signal) =>
      code === 1 && this.asked !== undefined ? report(null, this.asked) : report(code, signal),
    );
    this.child.on("error", (error) => {
      if (this.child.pid === undefined) report(null, null, error.message);
    });
  }

  kill(signal: NodeJS.Signals): boolean {
    return !this.ended && (process.platform === "win32" ? this.killOnWindows(signal) : this.child.kill(signal));
  }

  /**
   * On Windows, Node.js rejects most signals and the rest kill immediately, so a leader could not transfer leadership
   * first.
   */
  private killOnWindows(signal: NodeJS.Signals): boolean {
    if (signal === "SIGSTOP" || signal === "SIGTSTP") return false;
    if (IGNORED_SIGNALS.has(signal)) return true;
    if (signal !== "SIGTERM" && signal !== "SIGINT") return this.child.kill("SIGKILL");
    if (!this.hears || !this.child.connected) return this.child.kill(signal);
    this.asked ??= signal;
    this.child.send({ type: "signal", signal } satisfies SignalMessage, () => undefined);
    return true;
  }
}
