/** What runs on a host's shells: every job, subshell and program has a number by which it is ended and waited for. */
import { currentUser } from "../../../ground/platform/rights/user.ts";

/** They end no process. Standing still is not in what a lab's shell can do. */
const HARMLESS: ReadonlySet<string> = new Set(["SIGCONT", "SIGSTOP", "SIGTSTP", "SIGCHLD", "SIGWINCH", "SIGURG"]);
/** They say something to one process, which mostly has a trap for them. */
const OWN: ReadonlySet<string> = new Set(["SIGUSR1", "SIGUSR2", "SIGALRM"]);

const REST_MS = 300;

export class Process {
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

  kill(signal: string): void {
    if (HARMLESS.has(signal)) return;
    this.controller.abort(signal);
    if (OWN.has(signal)) return;
    // what it runs in the foreground ends with it, as at a terminal; who reads from a pipe may still say what came through it
    for (const child of this.children) {
      if (child.reads && signal === "SIGINT") setTimeout(() => child.kill(signal), REST_MS).unref();
      else child.kill(signal);
    }
  }

  /** A trap has taken the signal: it goes on. */
  goOn(): void {
    this.controller = new AbortController();
  }

  /** Somebody else's signal reaches it too. @returns the way to stop */
  follow(signal: AbortSignal): () => void {
    const onAbort = (): void => this.kill(typeof signal.reason === "string" ? signal.reason : "SIGTERM");
    if (signal.aborted) onAbort();
    else signal.addEventListener("abort", onAbort, { once: true });
    return () => signal.removeEventListener("abort", onAbort);
  }

  /** While `child` runs, signals reach it by this one. @returns the way to end that */
  lead(child: Process): () => void {
    this.children.add(child);
    if (this.signal.aborted) child.kill(String(this.signal.reason));
    return () => this.children.delete(child);
  }
}

export interface ProcessRow {
  readonly process: Process;
  readonly line: string;
  readonly startedAt: number;
  readonly done: Promise<unknown>;
}

/** All that one user's shell on a host has started in the background, by whichever of its scripts. */
export class Processes {
  private nextPid = 2001;
  private readonly running = new Map<number, ProcessRow>();

  make(): Process {
    return new Process(this.nextPid++);
  }

  /** Until `done`, it is found here. */
  add(process: Process, line: string, done: Promise<unknown>): void {
    this.running.set(process.pid, { process, line, startedAt: Date.now(), done });
    void done.finally(() => this.running.delete(process.pid));
  }

  find(pid: number): Process | undefined {
    return this.running.get(pid)?.process;
  }
  list(): readonly ProcessRow[] {
    return [...this.running.values()];
  }

  /** Until all has ended by itself, at most so long. */
  async settled(limitMs: number): Promise<void> {
    let timer: NodeJS.Timeout | undefined;
    const late = new Promise((resolve) => (timer = setTimeout(resolve, limitMs)));
    await Promise.race([Promise.all(this.list().map(({ done }) => done)), late]);
    clearTimeout(timer);
  }

  async endAll(): Promise<void> {
    const rows = this.list();
    for (const { process } of rows) process.kill("SIGTERM");
    await Promise.all(rows.map(({ done }) => done));
  }
}
