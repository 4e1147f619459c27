/** Starting a member as a process of its own. Tests hand in another way to do it; the lab sees no difference. */
import { type ChildProcess, type Serializable, spawn } from "node:child_process";
import { nodeFlagsOf } from "./node-flags.ts";
import type { Clock, Timer } from "../../base/platform/clock.ts";
import type { LabWord, MemberWord, SignalWord } from "../../base/probe/channel.ts";

export interface MemberSpawn {
  /** the etcd program: a bundle for node, or any executable */
  readonly program: string;
  readonly args: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  readonly cwd: string;
}

/** @typeParam Order what the lab says to it, Word what it says to the lab: a member's, unless it is another program */
export interface MemberProcess<Order = LabWord, Word = MemberWord> {
  /** undefined when it could not be started; onExit tells why */
  readonly pid: number | undefined;
  send(order: Order): void;
  onWord(listener: (word: Word) => void): void;
  onOutput(listener: (data: Buffer, stream: "out" | "err") => void): void;
  /** once; `failure` when it never ran */
  onExit(listener: (code: number | null, signal: string | null, failure?: string) => void): void;
  kill(signal: NodeJS.Signals): boolean;
}

export type SpawnMember = <Order = LabWord, Word = MemberWord>(options: MemberSpawn) => MemberProcess<Order, Word>;

/**
 * This process's environment without what a program of the lab must not inherit. Its programs take certificate authorities from the
 * system's file, as etcd does, so node's own addition to them would only cost each start some 40 ms.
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

/** V8's threads share one arena of the C library, which would keep for each of them what its compiler once needed: some 15 MB. */
const MEMORY = { MALLOC_ARENA_MAX: "1" };

/**
 * In the desktop app this process's program is Electron, which is plain node with this word. Its utility processes would lose what a
 * program writes last, which is why it has ended.
 */
const AS_NODE = process.versions["electron"] === undefined ? {} : { ELECTRON_RUN_AS_NODE: "1" };

export const spawnNodeMember: SpawnMember = <Order, Word>(options: MemberSpawn): MemberProcess<Order, Word> => {
  const flags = nodeFlagsOf(options.program);
  const [program, ...first] = flags === undefined ? [options.program] : [process.execPath, ...flags, options.program];
  const child = spawn(program, [...first, ...options.args], {
    cwd: options.cwd,
    env: flags === undefined ? options.env : { ...MEMORY, ...AS_NODE, ...options.env },
    stdio: ["ignore", "pipe", "pipe", "ipc"],
    // in a session of its own, as a service is: a shell that ends would take its job along, and the kernel ends a group that loses its shell while
    // one of it stands still
    detached: process.platform !== "win32",
    windowsHide: true,
  });
  return new ChildMember(child);
};

/** Asks a process to end, and ends it when it has not after `graceMs`; 0 ends it at once. @returns the timer of that */
export function endProcess(
  process: Pick<MemberProcess, "kill">,
  graceMs: number,
  clock: Clock,
  onOverdue?: () => void,
): Timer | undefined {
  if (graceMs === 0) {
    process.kill("SIGKILL");
    return undefined;
  }
  // a stopped process sees no SIGTERM until it goes on
  process.kill("SIGCONT");
  process.kill("SIGTERM");
  return clock.after(graceMs, () => {
    if (process.kill("SIGKILL")) onOverdue?.();
  });
}

/** Signals that do nothing to a process that runs. */
const UNHEEDED: ReadonlySet<string> = new Set(["SIGCONT", "SIGCHLD", "SIGPIPE", "SIGURG", "SIGUSR1", "SIGWINCH"]);

class ChildMember<Order, Word> implements MemberProcess<Order, Word> {
  private ended = false;
  /** it has said something on its channel, so it listens there */
  private hears = false;
  /** the signal that it was told as a word */
  private asked: SignalWord["signal"] | undefined;

  constructor(private readonly child: ChildProcess) {
    // a member that has just died is no news here: onExit tells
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
    let told = false;
    const tell = (code: number | null, signal: string | null, failure?: string): void => {
      this.ended = true;
      if (told) return;
      told = true;
      listener(code, signal, failure);
    };
    // on Windows a process that ends itself by a signal seems to have exited with 1
    this.child.on("close", (code, signal) =>
      code === 1 && this.asked !== undefined ? tell(null, this.asked) : tell(code, signal),
    );
    this.child.on("error", (error) => {
      if (this.child.pid === undefined) tell(null, null, error.message);
    });
  }

  kill(signal: NodeJS.Signals): boolean {
    return !this.ended && (process.platform === "win32" ? this.killOnWindows(signal) : this.child.kill(signal));
  }

  /** There node refuses most signals, and the others end a process on the spot: a leader could not hand over first. */
  private killOnWindows(signal: NodeJS.Signals): boolean {
    if (signal === "SIGSTOP" || signal === "SIGTSTP") return false;
    if (UNHEEDED.has(signal)) return true;
    if (signal !== "SIGTERM" && signal !== "SIGINT") return this.child.kill("SIGKILL");
    if (!this.hears || !this.child.connected) return this.child.kill(signal);
    this.asked ??= signal;
    this.child.send({ type: "signal", signal } satisfies SignalWord, () => undefined);
    return true;
  }
}
