/** A shell's job table: jobs started with `&` or stopped with Ctrl-Z, until they have finished and been reported. */
import type { Process } from "./shell/processes.ts";

export class Job {
  /** undefined until the job has finished */
  status: number | undefined;
  readonly done: Promise<number>;
  /** the last reported state */
  reported = "Running";

  constructor(
    readonly id: number,
    readonly line: string,
    readonly process: Process,
    done: Promise<number>,
  ) {
    this.done = done.then((status) => (this.status = status));
    process.onStop((stopped) => stopped || (this.reported = "Running"));
  }

  get pid(): number {
    return this.process.pid;
  }
  get state(): string {
    if (this.status !== undefined) return ENDS[this.status] ?? `Exit ${this.status}`;
    return this.process.stoppedBy === undefined ? "Running" : "Stopped";
  }
}

const ENDS: Readonly<Record<number, string>> = {
  0: "Done",
  129: "Hangup",
  130: "Interrupt",
  143: "Terminated",
  137: "Killed",
};
/** The number of exit codes remembered for `wait`. */
const ENDED_MAX = 1000;

export class Jobs {
  /** the process that Ctrl-Z stops */
  foreground: Process | undefined;
  /** the most recently started or stopped job is last */
  private known: Job[] = [];
  private readonly reported = new Map<string, Job>();

  /** @param outer the parent shell's jobs, so that `kill $(jobs -p)` lists them */
  constructor(readonly outer?: Jobs) {}

  /** An existing job keeps its number. */
  add(line: string, process: Process, done: Promise<number>): Job {
    const job =
      this.find(String(process.pid)) ??
      new Job(Math.max(0, ...this.known.map(({ id }) => id)) + 1, line, process, done);
    this.known = [...this.known.filter((one) => one !== job), job];
    return job;
  }

  mark(job: Job): string {
    return `[${job.id}]${job === this.find("%+") ? "+" : job === this.find("%-") ? "-" : " "}`;
  }

  /** A job as bash lists it. */
  report(job: Job, withPid = false): string {
    const state = (job.reported = job.state);
    return `${this.mark(job)} ${withPid ? String(job.pid).padStart(5) : ""} ${state.padEnd(23)} ${job.line}${state === "Running" ? " &" : ""}`;
  }

  list(): readonly Job[] {
    return this.known.toSorted((a, b) => a.id - b.id);
  }

  /** %1, %+, %%, %-, %name, or a process id */
  find(reference: string): Job | undefined {
    const ranked = this.known.toSorted((a, b) => Number(a.state === "Stopped") - Number(b.state === "Stopped"));
    if (reference === "%%" || reference === "%+" || reference === "%") return ranked.at(-1);
    if (reference === "%-") return ranked.at(-2) ?? ranked.at(-1);
    if (!reference.startsWith("%")) return this.known.find((job) => String(job.pid) === reference);
    const name = reference.slice(1);
    return /^\d+$/.test(name)
      ? this.known.find((job) => String(job.id) === name)
      : this.known.findLast((job) =>
          name.startsWith("?") ? job.line.includes(name.slice(1)) : job.line.startsWith(name),
        );
  }

  /** Finds a finished and reported job by process ID, so that `wait` can return its exit code. */
  ended(pid: string): Job | undefined {
    return this.reported.get(pid);
  }

  forget(job: Job): void {
    const at = this.known.indexOf(job);
    if (at < 0) return;
    this.known.splice(at, 1);
    this.reported.set(String(job.pid), job);
    if (this.reported.size > ENDED_MAX) this.reported.delete(this.reported.keys().next().value!);
  }

  /** Status lines for the jobs that finished or stopped since the last call. Finished jobs are removed. */
  takeNotices(): string[] {
    const updates = this.list().filter((job) => job.state !== job.reported || job.status !== undefined);
    const rows = updates.map((job) => this.report(job));
    for (const job of updates) if (job.status !== undefined) this.forget(job);
    return rows;
  }
}
