/**
 * The process table of a host's shells. Every job, subshell and program has a process ID, used to signal it and wait
 * for it.
 */
import { pause } from "../../base/platform/pause.ts";
import { asUser, currentUser, ROOT } from "../../base/platform/permissions/user.ts";
import { yieldIfDue } from "../../base/platform/time-slice.ts";
import { FIRST_SHELL_PID } from "../process-ids.ts";
import type { ShellHost } from "../world.ts";
import { MemoryUsage } from "./memory-usage.ts";
import { ShellError } from "./control-flow.ts";
import type { OpenFile } from "./streams.ts";

/** Signals that are ignored by default. */
const HARMLESS: ReadonlySet<string> = new Set(["SIG0", "SIGCHLD", "SIGWINCH", "SIGURG"]);
const STOPPING: ReadonlySet<string> = new Set(["SIGSTOP", "SIGTSTP", "SIGTTIN", "SIGTTOU"]);
/** Signals that are delivered to a single process, which usually traps them. */
const OWN: ReadonlySet<string> = new Set(["SIGUSR1", "SIGUSR2", "SIGALRM"]);

/**
 * After Ctrl-C, a pipe's reader has this long to print what it received, unless it cannot process all of it in time.
 */
const REST_MS = 300;
const RESTS_MAX = 2;
const REST_BYTES = 1024 * 1024;

/**
 * The limit on concurrent shells, subshells and jobs per login. New jobs wait at a lower count, so that running ones
 * can still start pipelines.
 */
const SHELLS_MAX = 1536;
const JOBS_MAX = 1024;
/** As long as bash retries a failed fork. */
const FORK_WAIT_MS = 15_000;
const LOOK_MS = 100;
/**
 * The time allowed for job traps when their shell exits. A trap that ran on would keep its terminal and lab from
 * closing.
 */
const GRACE_MS = 5000;

/**
 * A function cannot be suspended, so a stopped process blocks when it next reads, writes, starts a command or exits.
 */
export class Process {
  /** the signal's name; undefined while it runs */
  stoppedBy: string | undefined;
  /** a job that does not have the terminal */
  inBackground = false;
  /** a signal interrupted its work */
  isCut = false;
  isOutOfMemory = false;
  private detached = false;
  private bytesRead = 0;
  private readonly memory = new MemoryUsage();
  private leader: Process | undefined;
  private readonly listeners = new Set<(stopped: boolean) => void>();
  readonly user = currentUser();
  private controller = new AbortController();
  private readonly children = new Set<Process>();

  constructor(
    readonly pid: number,
    /** its input comes from a pipe */
    public reads = false,
  ) {}

  /** Aborts with the signal's name as its reason. */
  get signal(): AbortSignal {
    return this.controller.signal;
  }

  /** @param rests how many levels of nested pipe readers may still get a grace period */
  kill(signal: string, rests = RESTS_MAX): void {
    if (HARMLESS.has(signal)) return;
    if (STOPPING.has(signal) || signal === "SIGCONT") return this.stop(signal === "SIGCONT" ? undefined : signal);
    this.controller.abort(signal);
    if (OWN.has(signal)) return;
    this.stop(undefined);
    // foreground children are killed too, as on a terminal; a pipe's reader may still print what it received
    for (const child of this.children) {
      if (child.reads && signal === "SIGINT" && rests > 0 && !child.hasReadMuch)
        setTimeout(() => child.kill(signal, rests - 1), REST_MS).unref();
      else child.kill(signal, rests);
    }
  }

  /** Keeps the whole job running when its terminal closes, as nohup, setsid and disown do. */
  detach(): void {
    this.head.detached = true;
  }

  get isDetached(): boolean {
    return this.head.detached;
  }

  get hasReadMuch(): boolean {
    return this.allRead > REST_BYTES;
  }

  private get allRead(): number {
    return [...this.children].reduce((sum, child) => sum + child.allRead, this.bytesRead);
  }

  /** Call between the steps of potentially endless work. @returns a promise to wait for, if any */
  turn(): Promise<void> | undefined {
    // kill the whole command line or job: a surviving pipeline stage would treat partial input as complete
    const { head } = this;
    if (head.memory.isExcessive) {
      head.isOutOfMemory = true;
      head.kill("SIGKILL");
    }
    return this.continued() ?? yieldIfDue();
  }

  /** The same, for callers that do not check the signal themselves. */
  async heed(): Promise<void> {
    await this.turn();
    if (!this.signal.aborted) return;
    this.isCut = true;
    throw new Error("interrupted");
  }

  private stop(signal: string | undefined): void {
    const changes = (signal === undefined) !== (this.stoppedBy === undefined);
    if (changes) this.stoppedBy = signal;
    for (const child of this.children) child.stop(signal);
    if (changes) for (const listener of this.listeners) listener(signal !== undefined);
  }

  /** Notifies the listener when the process is stopped or continued. @returns a function that unsubscribes */
  onStop(listener: (stopped: boolean) => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** @returns undefined while it runs */
  continued(): Promise<void> | undefined {
    if (this.stoppedBy === undefined) return undefined;
    return new Promise((resolve) => {
      const end = this.onStop(() => resolve(end()));
    });
  }

  /** @returns undefined if the process is stopped first */
  unlessStopped<T>(promise: Promise<T>): Promise<T | undefined> {
    if (this.stoppedBy !== undefined) return Promise.resolve(undefined);
    return new Promise((resolve, reject) => {
      const end = this.onStop(() => resolve(void end()));
      void promise.then(resolve, reject).finally(end);
    });
  }

  /** @returns undefined if a signal kills the process first */
  async unlessEnded<T>(promise: Promise<T>): Promise<T | undefined> {
    const { signal } = this;
    if (signal.aborted) return undefined;
    let stop = (): void => undefined;
    const signalled = new Promise<undefined>((resolve) => (stop = () => resolve(undefined)));
    signal.addEventListener("abort", stop, { once: true });
    try {
      return await Promise.race([promise, signalled]);
    } finally {
      signal.removeEventListener("abort", stop);
    }
  }

  /**
   * Only a foreground process may read the terminal; a background job that tries is stopped. Rejects if `signal` aborts
   * first.
   */
  async read(file: OpenFile, signal = this.signal): Promise<Buffer | undefined> {
    if (file.input?.isTerminal !== true) {
      const chunk = await file.read(signal);
      this.bytesRead += chunk?.length ?? 0;
      await this.turn();
      return chunk;
    }
    for (;;) {
      signal.throwIfAborted();
      this.job?.kill("SIGTTIN");
      if (this.stoppedBy !== undefined) {
        await this.continued();
        continue;
      }
      const stopped = new AbortController();
      const end = this.onStop(() => stopped.abort());
      try {
        return await file.read(AbortSignal.any([signal, stopped.signal]));
      } catch (error) {
        if (!stopped.signal.aborted) throw error;
      } finally {
        end();
      }
    }
  }

  private get head(): Process {
    return this.inBackground ? this : (this.leader?.head ?? this);
  }

  /** The background job that this process belongs to. */
  private get job(): Process | undefined {
    return this.inBackground ? this : this.leader?.job;
  }

  /** Continues after a trap has handled the signal. */
  goOn(): void {
    this.controller = new AbortController();
  }

  /** Forwards another abort signal to this process. @returns a function that stops forwarding */
  follow(signal: AbortSignal): () => void {
    const onAbort = (): void => this.kill(typeof signal.reason === "string" ? signal.reason : "SIGTERM");
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
    return () => signal.removeEventListener("abort", onAbort);
  }

  /** @returns a function that stops forwarding */
  forwardSignalsTo(child: Process): () => void {
    this.children.add(child);
    child.leader = this;
    if (this.stoppedBy !== undefined) child.stop(this.stoppedBy);
    if (this.signal.aborted) child.kill(String(this.signal.reason));
    return () => this.children.delete(child);
  }
}

export interface ProcessRow {
  readonly process: Process;
  readonly line: string;
  readonly startedAt: number;
}

/** One table per host, shared by all its shells. */
const tables = new WeakMap<
  ShellHost,
  {
    nextPid: number;
    readonly rows: Map<number, ProcessRow>;
    readonly logins: Set<Processes>;
    /** logins that have exited and left processes running */
    readonly exited: Set<Processes>;
  }
>();

/** The processes that a host's shells are running, and the PIDs of the shells themselves. */
export function shellProcesses(host: ShellHost): {
  readonly rows: readonly ProcessRow[];
  readonly logins: readonly number[];
} {
  const { rows, logins = [] } = tables.get(host) ?? {};
  return { rows: [...(rows?.values() ?? [])], logins: [...logins].flatMap(({ login }) => login?.pid ?? []) };
}

/** Ends the processes that have outlived their shells. @param graceMs 0 kills immediately */
export async function endOrphans(host: ShellHost, graceMs: number): Promise<void> {
  await Promise.all([...(tables.get(host)?.exited ?? [])].map((one) => one.endOrphans(Math.min(graceMs, GRACE_MS))));
}

async function settledWithin(limitMs: number, all: Iterable<Promise<unknown>>): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => (timer = setTimeout(resolve, limitMs)));
  await Promise.race([Promise.all(all), late]);
  clearTimeout(timer);
}

/** One login's view of a host's processes. It sees all of them, and owns those that it started. */
export class Processes {
  /** a signal to its `$$` goes to the running command line */
  login: { readonly pid: number; readonly process: Process } | undefined;
  /** number of running shells */
  shells = 0;
  private readonly table;
  private readonly own = new Map<Process, Promise<unknown>>();

  constructor(private readonly host: ShellHost) {
    this.table = tables.get(host) ?? {
      nextPid: FIRST_SHELL_PID,
      rows: new Map<number, ProcessRow>(),
      logins: new Set<Processes>(),
      exited: new Set<Processes>(),
    };
    this.table.logins.add(this);
    tables.set(host, this.table);
  }

  /** Checks the limit before another shell starts, which stops a script that calls itself. @throws ShellError */
  mustHaveRoom(most = SHELLS_MAX): void {
    if (this.shells >= most) throw new ShellError("fork: Resource temporarily unavailable", 254, "shell");
  }

  /**
   * Throttles a loop that starts thousands of jobs to the rate at which they finish.
   * @returns undefined if a slot is free; otherwise a promise that may reject with the error of `mustHaveRoom`
   */
  roomForJob(signal: AbortSignal): Promise<void> | undefined {
    if (this.shells < JOBS_MAX) return undefined;
    return (async () => {
      for (let waited = 0; this.shells >= JOBS_MAX && waited < FORK_WAIT_MS && !signal.aborted; waited += LOOK_MS)
        await pause(LOOK_MS, signal);
      if (!signal.aborted) this.mustHaveRoom(JOBS_MAX);
    })();
  }

  make(): Process {
    return new Process(this.table.nextPid++);
  }

  /** Lists the process until `done` settles. */
  show(process: Process, line: string, done: Promise<unknown>): void {
    const { rows } = this.table;
    if (rows.has(process.pid)) return;
    rows.set(process.pid, { process, line, startedAt: Date.now() });
    const gone = (): void => {
      rows.delete(process.pid);
      this.own.delete(process);
      if (this.own.size === 0) this.table.exited.delete(this);
    };
    done.then(gone, gone);
  }

  /** The same, for a process that may outlive its command line. */
  add(process: Process, line: string, done: Promise<unknown>): void {
    this.show(process, line, done);
    this.own.set(process, done);
  }

  list(): readonly ProcessRow[] {
    return [...this.table.rows.values()];
  }

  /** kill(2), for a shell's process or one of the host's services. @returns an error message, if any */
  signal(pid: number, signal: string): string | undefined {
    // nothing could resume a stopped login shell
    if (pid === this.login?.pid && STOPPING.has(signal)) return undefined;
    const process = (pid === this.login?.pid ? this.login : this.table.rows.get(pid))?.process;
    const owner =
      pid === 1 ? "root" : (process?.user.name ?? this.host.processes().find((row) => row.pid === pid)?.user);
    if (owner !== undefined && currentUser().uid !== 0 && currentUser().name !== owner)
      return "Operation not permitted";
    process?.kill(signal);
    const found =
      process !== undefined || signal === "SIG0"
        ? owner !== undefined
        : asUser(ROOT, () => this.host.signal(pid, signal as NodeJS.Signals));
    return found ? undefined : owner === undefined ? "No such process" : "Operation not supported";
  }

  /** Waits up to `limitMs` for all processes to exit. */
  settled(limitMs: number): Promise<void> {
    return settledWithin(limitMs, this.own.values());
  }

  /** On host shutdown: kills all jobs, and the commands that the host's other shells are running. */
  endOthers(): void {
    for (const other of this.table.logins) {
      for (const process of other.own.keys()) process.kill("SIGTERM");
      if (other !== this) other.login?.process.kill("SIGTERM");
    }
  }

  /** Ends the login's processes. Those that survive run until the host shuts down. */
  async logOut(survives: (process: Process) => boolean): Promise<void> {
    this.table.logins.delete(this);
    const ending = (): Map<Process, Promise<unknown>> => new Map([...this.own].filter(([one]) => !survives(one)));
    if (ending().size < this.own.size) this.table.exited.add(this);
    for (const process of ending().keys()) process.kill("SIGTERM");
    await settledWithin(GRACE_MS, ending().values());
    for (const process of ending().keys()) process.kill("SIGKILL");
    await Promise.all(ending().values());
  }

  async endOrphans(graceMs: number): Promise<void> {
    if (graceMs > 0) {
      for (const process of this.own.keys()) process.kill("SIGTERM");
      await this.settled(graceMs);
    }
    for (const process of this.own.keys()) process.kill("SIGKILL");
    // limited, because one of them may be the command that is waiting for this shutdown
    await this.settled(GRACE_MS);
  }
}
