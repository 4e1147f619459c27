/**
 * One attempt at a drill in its own lab: runs the setup, monitors the checks while the learner works, and scores the
 * result.
 */
import type { Program } from "../../programs/program.ts";
import { createLab, type Lab, type LabOptions, type SpawnMember } from "../../lab/index.ts";
import type { SetupStep } from "../../contract/drills.ts";
import { nextDrill } from "../../contract/next-drill.ts";
import type { Clock } from "../../base/platform/clock.ts";
import { runScript } from "../../userland/script-runner.ts";
import type { ShellTerminal } from "../../userland/terminal.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import { ChaosDay } from "../chaos/day.ts";
import { planChaos } from "../chaos/plan.ts";
import type { AccessControl } from "../checks/access-control.ts";
import { ledgerKeys } from "../checks/queries.ts";
import { type Drill, hasKubernetesApi, type Solution } from "../format/drill.ts";
import { DrillLibrary, type DrillSource } from "../format/library.ts";
import { ApiProbe } from "./api-probe.ts";
import { type Availability, downtime } from "./availability.ts";
import { buildReport, TIMELINE_MAX } from "./build-report.ts";
import { CheckMonitor } from "./check-monitor.ts";
import { concealChecks, faultSubcommands, hidesCause, type VisibleCheck } from "./concealing.ts";
import { drillProgram } from "./drill-program.ts";
import { clientOf } from "./host-client.ts";
import { LabInspector } from "./lab-inspector.ts";
import { Ledger } from "./ledger.ts";
import { MemberHistory } from "./member-history.ts";
import type { CommandLine, Report, TimelineLine } from "./report.ts";
import type { CheckOutcome } from "./score.ts";
import { DrillMonitor } from "./drill-monitor.ts";
import { Writer } from "./writer.ts";
import { PLAIN_SHAPE, defaultEtcd } from "../../contract/labs.ts";
import { withOwnKubectl } from "../../userland/programs.ts";

export interface DrillRunOptions {
  readonly library: DrillSource;
  readonly name: string;
  readonly seed: number;
  /** Whether to hide the cause until the end. Absent: in exam tasks, and in troubleshooting and chaos drills. */
  readonly conceal?: boolean;
  /** A new directory for the lab. */
  readonly folder: string;
  /** The ID by which the UI refers to the lab; absent if no UI shows it. */
  readonly labId?: string;
  /** Address blocks that other labs use. */
  readonly otherBlocks?: ReadonlySet<number>;
  /** Called at the start of each setup step. */
  readonly onStep?: (step: SetupStep) => void;
  /** The drill is an exam task, so its shell offers no checks, hints or score. */
  readonly exam?: boolean;
  /** For a rehearsal, whose lab and incident the drill format cannot describe. */
  readonly ownLab?: OwnLab;
  readonly version: string;
  readonly clock: Clock;
  readonly spawnMember: SpawnMember;
  readonly etcdProgram: string;
  readonly programs: Readonly<Record<string, Program>>;
}

export interface OwnLab {
  readonly options: Pick<LabOptions, "shape" | "realEtcd">;
  /** Called before the drill is read and the hosts are started. */
  beforeStart(lab: Lab): Promise<void>;
  afterStart(inspector: LabInspector): Promise<void>;
  /** Called in place of setup.sh. */
  whenHealthy(lab: Lab, inspector: LabInspector): Promise<void>;
  afterClose(): Promise<void>;
}

/** A drill's setup failed or was interrupted. */
export class DrillSetupError extends Error {
  readonly code = "drill.setup";
  constructor(drill: string, what: string) {
    super(`the setup of ${drill} failed: ${what}`);
    this.name = "DrillSetupError";
  }
}

export type Phase = "set-up" | "open" | "over";

const LEADER_MS = 180_000;
const SETUP_MS = 600_000;
/** How long the final evaluation waits for failing checks to pass. */
const SETTLE_MS = 15_000;
const REVEALED = "The cause was revealed.";
/** How many times the setup tries a request. */
const TRIES_MAX = 20;

export class DrillRun {
  readonly lab: Lab;
  readonly drill: Drill;
  readonly inspector: LabInspector;
  readonly ledger = new Ledger();
  /** The availability of the Kubernetes API if the drill starts with one, otherwise of etcd. */
  readonly availability: Availability;
  private readonly apiProbe: ApiProbe | undefined;
  private readonly drillMonitor: DrillMonitor;
  private readonly history: MemberHistory;
  private writer: Writer | undefined;
  private day: ChaosDay | undefined;
  private phase: Phase = "set-up";
  private handover = { at: 0, cluster: "" };
  private atHandover: readonly CheckOutcome[] = [];
  private readonly monitor: CheckMonitor;
  private readonly commands: CommandLine[] = [];
  private readonly hintsTaken: { at: number; text: string }[] = [];
  private readonly notes: TimelineLine[] = [];
  private ending: Promise<Report> | undefined;
  private readonly listeners = new Set<() => void>();

  /** Creates the lab and runs the setup. @throws DrillFormatError, DrillSetupError, or the error of `createLab` */
  static async prepare(options: DrillRunOptions, signal: AbortSignal): Promise<DrillRun> {
    const { hosts, members, tls, kubernetes, flavour } = options.library.needs(options.name);
    let run: DrillRun | undefined;
    options.onStep?.("hosts");
    const lab = await createLab({
      folder: options.folder,
      ...(options.labId !== undefined && { id: options.labId }),
      ...(options.otherBlocks !== undefined && { otherBlocks: options.otherBlocks }),
      name: options.name,
      members: hosts,
      shape: {
        ...PLAIN_SHAPE,
        voters: hosts,
        tls,
        etcd: defaultEtcd(flavour),
        flavour,
        kubernetes,
        ...(flavour === "kubeadm" && members === 0 && { voters: 0, spare: hosts, empty: true }),
      },
      ...options.ownLab?.options,
      founders: members,
      version: options.version,
      clock: options.clock,
      spawnMember: options.spawnMember,
      etcdProgram: options.etcdProgram,
      programs: { ...options.programs, drill: drillProgram(() => run) },
      onCommand: (host, line, status, tookMs) => run?.onCommand(host, line, status, tookMs),
    });
    try {
      await options.ownLab?.beforeStart(lab);
      const places = lab.hosts.map((host) => ({
        host: host.name,
        address: host.address,
        clientUrl: host.clientUrl,
        peerUrl: host.view().peerUrl,
      }));
      const drill = options.library.read(options.name, options.seed, places);
      run = new DrillRun(options, lab, drill);
      await run.setUp(signal);
      return run;
    } catch (error) {
      if (run === undefined) await lab.close("discard");
      else await run.close();
      throw error;
    }
  }

  private constructor(
    private readonly options: DrillRunOptions,
    lab: Lab,
    drill: Drill,
  ) {
    this.lab = lab;
    this.drill = drill;
    this.apiProbe = hasKubernetesApi(drill)
      ? new ApiProbe({ hosts: lab.hosts, home: lab.machine(drill.host), clock: options.clock })
      : undefined;
    this.availability = this.apiProbe ?? this.ledger;
    this.history = new MemberHistory(lab.hosts, options.clock);
    this.inspector = new LabInspector({
      lab,
      history: this.history,
      availability: this.availability,
      ledger: this.ledger,
      now: () => options.clock.now(),
      handover: () => this.handover,
      order: () => this.drillMonitor.order(),
      dangers: () => this.drillMonitor.dangers,
      chaos: () => this.day?.state,
    });
    this.monitor = new CheckMonitor({
      checks: drill.checks,
      inspector: this.inspector,
      clock: options.clock,
      onOutcome: ({ name, passed, reason }, changed) => {
        if (changed)
          this.note(options.clock.now(), "check", "", `${passed ? "passes" : "no longer passes"}: ${name} (${reason})`);
        this.notify();
      },
    });
    this.drillMonitor = new DrillMonitor({
      lab,
      inspector: this.inspector,
      clock: options.clock,
      keep: drill.keep,
      onDanger: (danger) => this.note(danger.at, "danger", danger.host, danger.text),
    });
  }

  get state(): Phase {
    return this.phase;
  }
  get startedAt(): number {
    return this.handover.at;
  }
  get hints(): readonly string[] {
    return this.hintsTaken.map((hint) => hint.text).filter((text) => text !== REVEALED);
  }
  /** The cause is hidden now. */
  get isConcealed(): boolean {
    return this.lab.seen.concealment.isActive;
  }
  /** The learner has asked for the cause. */
  get isRevealed(): boolean {
    return this.hintsTaken.some(({ text }) => text === REVEALED);
  }
  /** The checks as the learner may see them. */
  get visibleChecks(): readonly VisibleCheck[] {
    return this.isConcealed ? concealChecks(this.drill, this.atHandover, this.checks) : this.checks;
  }
  /** The results of the latest evaluations. */
  get checks(): readonly CheckOutcome[] {
    return this.monitor.outcomes;
  }
  /** The live counters, computed without querying etcd. */
  get figures(): { acknowledged: number; longestMs: number; totalMs: number; commands: number; dangers: number } {
    const { longestMs, totalMs } = downtime(this.availability, this.handover.at, this.options.clock.now());
    return {
      acknowledged: this.ledger.acknowledged().length,
      longestMs,
      totalMs,
      commands: this.commands.length,
      dangers: this.drillMonitor.dangers.filter((danger) => !this.drill.allow.includes(danger.name)).length,
    };
  }

  /** Whether `finish` has been called. */
  get isEnding(): boolean {
    return this.ending !== undefined;
  }

  /** Notifies after each evaluation of a check and each hint, and when `finish` is called. @returns a function that unsubscribes */
  onChange(listener: () => void): () => void {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }

  /** Evaluates every check now. */
  check(): Promise<readonly CheckOutcome[]> {
    return this.monitor.checkAll();
  }

  get isExam(): boolean {
    return this.options.exam === true;
  }

  /** The next hint; undefined when there is none left. */
  hint(): string | undefined {
    const text = this.drill.hints[this.hints.length];
    if (text !== undefined) this.countHint(text);
    return text;
  }

  /** Shows what is hidden, at the cost of a hint. Does nothing in an exam, or if nothing is hidden. */
  reveal(): void {
    if (!this.isConcealed || this.isExam || this.isEnding) return;
    this.lab.seen.concealment.end();
    this.countHint(REVEALED);
  }

  /** Runs a script in a shell on the learner's host. @returns the last exit code */
  async solve(script: string, terminal: ShellTerminal, signal: AbortSignal, world = this.lab.world): Promise<number> {
    return runScript(script, { world, host: world.host(this.drill.host)!, terminal }, signal);
  }

  /** Finishes the attempt: waits briefly for components that are still starting, then runs the final checks. */
  finish(solution = ""): Promise<Report> {
    return this.endOnce(solution, false);
  }

  /** Like `finish`, without the wait. */
  giveUp(): Promise<Report> {
    return this.endOnce("", true);
  }

  async close(): Promise<void> {
    this.phase = "over";
    this.monitor.close();
    this.drillMonitor.stop();
    this.history.stop();
    await this.day?.stop();
    await this.writer?.stop();
    this.apiProbe?.close();
    this.inspector.close();
    await this.lab.close("discard");
    await this.options.ownLab?.afterClose();
  }

  /** Handles the learner's report of a fault. @returns the reply; undefined if no active fault matches */
  report(words: readonly string[]): string | undefined {
    return this.day?.report(words);
  }
  get hasChaos(): boolean {
    return this.day !== undefined;
  }

  // used by the `drill` command during the setup

  /** @param prefix the keys under it are recorded too */
  async mark(name: string, prefix?: string): Promise<number> {
    const { revision, kvs } = await withRetries(
      () => this.inspector.range(prefix ?? "mark", prefix !== undefined),
      () => this.pause(300),
    );
    this.ledger.marks.set(name, {
      name,
      at: this.options.clock.now(),
      revision,
      ...(prefix !== undefined && { recorded: { prefix, kvs } }),
    });
    return revision;
  }

  /** Waits until `count` more writes are acknowledged. */
  async awaitWrites(count: number, signal: AbortSignal): Promise<void> {
    const goal = this.ledger.acknowledged().length + count;
    while (this.ledger.acknowledged().length < goal && !signal.aborted) await this.pause(50);
  }

  private async setUp(signal: AbortSignal): Promise<void> {
    const { drill, lab } = this;
    const step = (one: SetupStep): void => this.options.onStep?.(one);
    if (drill.before.trim() !== "") {
      step("before");
      await this.script("before.sh", drill.before, signal);
    }
    step("members");
    lab.start();
    await this.options.ownLab?.afterStart(this.inspector);
    if (drill.members > 0 && !(await lab.waitForLeader(LEADER_MS, signal)))
      throw new DrillSetupError(drill.name, "the cluster did not elect a leader");
    await this.membersUp(signal);
    if (drill.kubernetes) await this.apiserversUp(signal);
    if (!(await lab.whenFounded(LEADER_MS))) throw new DrillSetupError(drill.name, "kubeadm did not finish");
    await this.recordAccessControl(true);
    if (drill.writes > 0) {
      step("workload");
      this.writer = new Writer({
        clients: lab.hosts.map(clientOf),
        perSecond: drill.writes,
        clock: this.options.clock,
        ledger: this.ledger,
      });
      this.writer.start();
    }
    if (drill.setup.trim() !== "") {
      step("scene");
      await this.script("setup.sh", drill.setup, signal);
    }
    if (signal.aborted) throw new DrillSetupError(drill.name, "it was interrupted");
    await this.options.ownLab?.whenHealthy(lab, this.inspector);
    step("hand-over");
    await this.startAttempt();
  }

  /** A leader can be elected before every member is ready, and setup scripts expect all members to be healthy. */
  private async membersUp(signal: AbortSignal): Promise<void> {
    const founders = this.lab.hosts.slice(0, this.drill.members);
    const deadline = this.options.clock.monotonic() + LEADER_MS;
    while (!signal.aborted && this.options.clock.monotonic() < deadline) {
      const serving = await Promise.all(
        founders.filter((host) => host.member.runs).map((host) => this.inspector.serves(host.name)),
      );
      if (serving.every(Boolean)) return;
      await this.pause(100);
    }
  }

  /** The API servers start together with their members, but become ready later. */
  private async apiserversUp(signal: AbortSignal): Promise<void> {
    const deadline = this.options.clock.monotonic() + LEADER_MS;
    for (const host of this.lab.hosts.slice(0, this.drill.members)) {
      while (!signal.aborted && (await this.inspector.run(host.name, "kubectl get --raw /readyz")).status !== 0) {
        if (this.options.clock.monotonic() > deadline)
          throw new DrillSetupError(this.drill.name, `the API server on ${host.name} did not become ready`);
        await this.pause(300);
      }
    }
  }

  private async script(name: string, text: string, signal: AbortSignal): Promise<void> {
    const terminal = new CapturingTerminal();
    const stop = new AbortController();
    const timer = this.options.clock.after(SETUP_MS, () => stop.abort("SIGTERM"));
    const onAbort = (): void => stop.abort("SIGINT");
    signal.addEventListener("abort", onAbort, { once: true });
    try {
      const code = await this.solve(`set -e\n${text}`, terminal, stop.signal, withOwnKubectl(this.lab.world));
      if (code !== 0)
        throw new DrillSetupError(
          this.drill.name,
          `${name} exited with code ${code}\n${terminal.stdout.toString()}${terminal.stderr.toString()}`.trimEnd(),
        );
    } finally {
      timer.cancel();
      signal.removeEventListener("abort", onAbort);
    }
  }

  /**
   * Records the baseline for `access-control` checks.
   * @param required false if the setup may have stopped the API servers
   */
  private async recordAccessControl(required: boolean): Promise<void> {
    if (!hasKubernetesApi(this.drill) || !this.drill.checks.some(({ kind }) => kind.name === "access-control")) return;
    const observe = (): Promise<AccessControl> => this.inspector.accessControl();
    try {
      this.inspector.initialAccessControl.push(
        await (required ? withRetries(observe, () => this.pause(300)) : observe()),
      );
    } catch (error) {
      if (required) throw new DrillSetupError(this.drill.name, (error as Error).message);
    }
  }

  private async startAttempt(): Promise<void> {
    await Promise.all([this.recordAccessControl(false), this.drillMonitor.start()]);
    this.handover = { at: this.options.clock.now(), cluster: this.drillMonitor.main };
    this.history.start();
    this.atHandover = await this.check();
    // checks of a broken cluster wait for their timeouts, which must not count toward the learner's time
    this.handover.at = this.options.clock.now();
    if (this.options.conceal ?? (this.isExam || hidesCause(this.drill)))
      this.lab.seen.concealment.begin(faultSubcommands(this.drill));
    this.phase = "open";
    this.note(this.handover.at, "drill", "", "the drill started");
    this.apiProbe?.start(this.lab.hosts.slice(0, this.drill.members));
    this.beginChaos();
    this.monitor.start(this.handover.at);
  }

  private beginChaos(): void {
    const { lab, drill, inspector } = this;
    if (drill.chaos === undefined) return;
    const hosts = lab.hosts.slice(0, drill.members).map((host) => host.name);
    this.day = new ChaosDay({
      lab,
      inspector,
      clock: this.options.clock,
      hosts,
      plan: planChaos(drill.chaos, hosts, drill.seed),
      onNote: (at, host, text) => this.note(at, "drill", host, text),
    });
    this.day.start();
  }

  private onCommand(host: string, line: string, status: number, tookMs: number): void {
    if (this.phase !== "open") return;
    const text = line
      .split("\n")
      .filter((one) => !one.startsWith("#"))
      .join("\n")
      .trim();
    // `drill` commands do not count as the learner's work
    if (text === "" || /^drill\b/.test(text)) return;
    // a command is reported when it has finished, but belongs before its effects in the timeline
    const at = Math.max(this.handover.at, Math.floor(this.options.clock.now() - tookMs));
    this.commands.push({ at, host, line: text, status });
    this.note(at, "command", host, status === 0 ? text : `${text}   (exit ${status})`);
    this.drillMonitor.observe();
  }

  private countHint(text: string): void {
    const at = this.options.clock.now();
    this.hintsTaken.push({ at, text });
    this.note(at, "hint", "", text);
    this.notify();
  }

  private endOnce(solution: string, gaveUp: boolean): Promise<Report> {
    if (this.ending === undefined) {
      this.ending = this.end(solution, gaveUp);
      this.notify();
    }
    return this.ending;
  }

  private notify(): void {
    for (const listener of this.listeners) listener();
  }

  private async end(solution: string, gaveUp: boolean): Promise<Report> {
    this.monitor.pause();
    await this.day?.stop();
    await this.drillMonitor.refresh();
    if (!gaveUp) await this.settle();
    await this.writer?.stop();
    await this.apiProbe?.finish();
    const checks = await this.check();
    this.phase = "over";
    this.monitor.close();
    this.drillMonitor.stop();
    this.history.stop();
    const endedAt = this.options.clock.now();
    this.note(endedAt, "drill", "", gaveUp ? "the drill was given up" : "the drill finished");
    const present = await this.presentKeys();
    this.lab.seen.concealment.end();
    const { day } = this;
    return buildReport(this.drill, {
      solution,
      ...(gaveUp && { gaveUp }),
      startedAt: this.handover.at,
      endedAt,
      atHandover: this.atHandover,
      checks,
      faults: day && { planned: day.state.planned, stories: day.stories, wrongReports: day.wrongReports },
      commands: this.commands,
      hints: this.hintsTaken,
      next: checks.every(({ passed }) => passed) ? this.next() : undefined,
      ledger: this.ledger,
      availability: this.availability,
      present,
      dangers: this.drillMonitor.dangers,
      notes: this.notes,
      events: this.lab.snapshot().state.timeline,
    });
  }

  /**
   * Gives a member that has just started time to become ready. The workload continues, so that the end of an outage is
   * recorded.
   */
  private async settle(): Promise<void> {
    const deadline = this.options.clock.monotonic() + SETTLE_MS;
    while ((await this.check()).some((check) => !check.passed) && this.options.clock.monotonic() < deadline) {
      await this.pause(500);
      await this.day?.poll();
    }
    await this.drillMonitor.refresh();
  }

  /** Undefined if no member responds. */
  private async presentKeys(): Promise<ReadonlyMap<string, string> | undefined> {
    try {
      return await ledgerKeys(this.inspector);
    } catch {
      // the report shows the number of lost writes as unknown
      return undefined;
    }
  }

  private next(): Report["next"] {
    const { library } = this.options;
    const next = library instanceof DrillLibrary ? nextDrill(library.readAll().drills, this.drill) : undefined;
    return next && { name: next.name, title: next.title };
  }

  private note(at: number, kind: TimelineLine["kind"], host: string, text: string): void {
    if (this.notes.length < TIMELINE_MAX) this.notes.push({ at, kind, host, text });
  }

  private pause(ms: number): Promise<void> {
    return new Promise((resolve) => this.options.clock.after(ms, resolve));
  }
}

/** Retries, because a setup on a busy computer runs into elections and timeouts. @throws the last error of `ask` */
async function withRetries<T>(ask: () => Promise<T>, pause: () => Promise<void>): Promise<T> {
  for (let tries = 1; ; tries++) {
    try {
      return await ask();
    } catch (error) {
      if (tries === TRIES_MAX) throw error;
      await pause();
    }
  }
}

/** @throws RangeError when the drill has no such solution */
export function solutionOf(drill: Drill, name: string): Solution {
  const found = drill.solutions.find((one) => one.name === name);
  if (found === undefined)
    throw new RangeError(
      `${drill.name} has no solution ${name}; it has ${drill.solutions.map((one) => one.name).join(", ")}`,
    );
  return found;
}
