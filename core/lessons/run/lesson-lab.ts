/** The lab of a running lesson: its setup, its hidden scripts, and the values of the lesson's variables. */
import type { Clock } from "../../base/platform/clock.ts";
import type { LessonStage } from "../../contract/lessons/state.ts";
import type { LabState } from "../../contract/state.ts";
import type { MemberView } from "../../contract/members/state.ts";
import { addressVariables } from "../../drills/format/variables.ts";
import { Deadline, HANG } from "../../drills/run/deadline.ts";
import { LabInspector } from "../../drills/run/lab-inspector.ts";
import { Ledger } from "../../drills/records/ledger.ts";
import { MemberHistory } from "../../drills/run/member-history.ts";
import { createLab, type Lab, type LabOptions } from "../../lab/index.ts";
import { withOwnKubectl } from "../../userland/programs.ts";
import { runScript } from "../../userland/script-runner.ts";
import { CapturingTerminal } from "../../userland/terminal.ts";
import type { Lesson } from "../format/lesson.ts";
import { raftVariables, substitute, type Values } from "../format/variables.ts";
import { Situation } from "./situation.ts";
import { Transcript } from "./transcript.ts";

/** Both are longer on a busy computer. */
const START_MS = 180_000;
const SCRIPT_MS = 180_000;
/** The reports of a member whose clock is behind never look new. */
const REPORT_MS = 3000;
const TRANSFER_MS = 5000;
const POLL_MS = 100;
/** How much of a failed command's output is shown. */
const OUTPUT_CHARS_MAX = 1000;
/** Until a window attaches. Wide, so that the window wraps the lines itself. */
const TERMINAL_SIZE = { columns: 500, rows: 24 };
/** The kubectl requests of hidden scripts stay out of request tracing, which should show only the learner's. */
const PREAMBLE = "set -e; export KUBECTL_COMMAND_HEADERS=0; ";

export type LessonLabOptions = Omit<LabOptions, "name" | "members" | "shape" | "founders" | "observeCommand">;

/** What a rebuilt lab takes over from the one that it replaces. */
export interface Inheritance {
  /** The host that is made the leader; "" for any. */
  readonly leader: string;
  /** Present if the lab's files are a copy, in which the lesson's setup has run. */
  readonly copy?: {
    /** The hosts on which etcd ran. */
    readonly running: readonly string[];
    /** A lesson may run a member on a host without an API server. */
    readonly apiservers: readonly string[];
    readonly remembered: Values;
  };
}

export class LessonLab {
  readonly inspector: LabInspector;
  /** The stages of the setup that have begun. */
  stages: readonly LessonStage[] = [];
  onStage: () => void = () => undefined;
  /** The lab as the lesson has left it. */
  expected: Situation;
  remembered: Values = {};
  private readonly history: MemberHistory;
  private readonly stop = new AbortController();
  private readonly unsubscribe: () => void;
  private prepared: Promise<void> | undefined;
  private values: Values;
  private start = { at: 0, cluster: "" };

  static async create(lesson: Lesson, options: LessonLabOptions): Promise<LessonLab> {
    const { shape, members, hosts } = lesson.needs;
    const transcript = new Transcript();
    const lab = await createLab({
      ...options,
      name: lesson.name,
      members: hosts.length,
      shape,
      ...(members < shape.voters && { founders: members }),
      observeCommand: (host, line) => transcript.begin(host, line),
    });
    lab.onExecute = (name) => transcript.addControl(name);
    return new LessonLab(lesson, lab, transcript, options.clock);
  }

  private constructor(
    readonly lesson: Lesson,
    readonly lab: Lab,
    readonly transcript: Transcript,
    readonly clock: Clock,
  ) {
    const ledger = new Ledger();
    this.history = new MemberHistory(lab.hosts, clock);
    this.inspector = new LabInspector({
      lab,
      ledger,
      availability: ledger,
      history: this.history,
      now: () => clock.now(),
      handover: () => this.start,
      order: () => [...new Set([this.values.leader ?? "m1", ...lesson.needs.hosts])],
      dangers: () => [],
      chaos: () => undefined,
    });
    const addresses = lab.hosts.map((host) => {
      const { name, address, clientUrl } = host;
      return { host: name, address, clientUrl, peerUrl: host.view().peerUrl };
    });
    this.values = addressVariables(addresses, lesson.needs.members);
    this.expected = Situation.of(this.state);
    this.unsubscribe = lab.subscribe(({ changes }) => {
      for (const change of changes) if (change.type === "terminal.output") transcript.addOutput(change.id, change.data);
    });
  }

  /** Starts the cluster and runs the lesson's scripts, once. @throws Error */
  prepare(inheritance: Inheritance): Promise<void> {
    return (this.prepared ??= this.boot(inheritance));
  }

  /** Makes the prepared lab, as it is now, the start of the lesson. @throws Error */
  async setUp(inheritance: Inheritance): Promise<void> {
    await this.prepare(inheritance);
    this.stop.signal.throwIfAborted();
    this.start = { at: this.clock.now(), cluster: this.state.members[0]!.clusterId };
    this.history.start();
    this.expected = Situation.of(this.state);
  }

  private async boot({ leader, copy }: Inheritance): Promise<void> {
    const { lab, lesson } = this;
    const founders = copy?.running ?? lesson.needs.hosts.slice(0, lesson.needs.members);
    this.remembered = copy?.remembered ?? {};
    if (copy === undefined) await this.setupScript("before", "before.sh", lesson.before);
    this.begin("members");
    lab.start();
    for (const host of founders) await this.awaitMember(host);
    if (lesson.needs.shape.kubernetes) {
      this.begin("apiservers");
      for (const host of copy?.apiservers ?? founders) await this.awaitApiserver(host);
      this.begin("cluster");
    }
    await this.waitFor("the cluster", () => lab.whenFounded(POLL_MS));
    // A member that serves may not have reported yet, and would be missing from the variables.
    await this.waitFor("the cluster", () => {
      const { members } = lab.snapshot().state;
      const isKnown = ({ host, process, raft }: MemberView): boolean =>
        !founders.includes(host) || (process === "running" && raft !== null);
      return members.every(isKnown) && Object.hasOwn(raftVariables(members), "leader");
    });
    if (leader !== "") await this.moveLeader(leader);
    this.observe();
    if (copy === undefined) await this.setupScript("scene", "setup.sh", lesson.setup);
  }

  private begin(stage: LessonStage): void {
    this.stages = [...this.stages, stage];
    this.onStage();
  }

  private async setupScript(stage: LessonStage, name: string, text: string): Promise<void> {
    if (text.trim() === "") return;
    this.begin(stage);
    await this.script(name, text, "m1");
  }

  private awaitMember(host: string): Promise<void> {
    return this.waitFor(`etcd on ${host}`, () => {
      // systemd has given up then, so there is nothing to wait for.
      if (this.inspector.unit(host, "etcd")?.activity === "failed")
        throw new Error(`etcd on ${host} failed to start\n${this.describeMembers()}`);
      return this.inspector.serves(host);
    });
  }

  private awaitApiserver(host: string): Promise<void> {
    let answer = "";
    const isReady = async (): Promise<boolean> => {
      const { status, err } = await this.inspector.run(host, "kubectl get --raw /readyz");
      answer = err.trim().slice(-OUTPUT_CHARS_MAX);
      return status === 0;
    };
    return this.waitFor(`the API server on ${host}`, isReady, () => answer);
  }

  /** Turns on step mode with a leader, equal logs and no held message, so that a lesson can predict every message. */
  async enterStepMode(): Promise<void> {
    const { lab, inspector, lesson } = this;
    const { steps } = lab.world;
    const running = (): MemberView[] => lab.snapshot().state.members.filter(({ process }) => process === "running");
    const isAtRest = (): boolean => {
      const states = running().map(({ raft }) => raft);
      const leader = states.find((raft) => raft?.role === "leader");
      return states.every(
        (raft) => raft !== null && raft.lead !== "" && raft.term === leader?.term && raft.applied === leader.lastIndex,
      );
    };
    // A new cluster's last entry sets its version, some seconds after the election, and only while all members run.
    const hasVersion = `etcdctl endpoint status -w fields | grep -q 'StorageVersion.*"${lesson.needs.shape.etcd}'`;
    await this.waitFor("the cluster", async () => {
      steps.set(false);
      if (!isAtRest()) return false;
      if (
        running().length >= lesson.needs.members &&
        (await inspector.run(running()[0]!.host, hasVersion)).status !== 0
      )
        return false;
      steps.set(true);
      await this.waitFor("step mode", () => running().every(({ raft }) => raft?.stepping));
      const delivered = new Set<string>();
      await this.waitFor("step mode", () => {
        const held = steps.letters().map(({ id }) => id);
        const fresh = held.filter((id) => !delivered.has(id));
        for (const id of fresh) delivered.add(id);
        steps.settle(fresh, "delivered");
        return held.length === 0;
      });
      return isAtRest();
    });
  }

  /** Updates the built-in variables. One that has no value now, such as `leader` in an election, keeps its last. */
  observe(): void {
    this.values = { ...this.values, ...raftVariables(this.lab.snapshot().state.members) };
  }

  /** Waits until the running members have reported again, so that their numbers include what was just written. */
  async awaitReports(): Promise<void> {
    const askedAt = this.clock.now();
    const deadline = this.clock.monotonic() + REPORT_MS;
    // A member answers this with its state.
    for (const { member } of this.lab.hosts) member.send({ type: "watch", level: "on" });
    const isStale = ({ process, raft }: MemberView): boolean =>
      process === "running" && (raft?.observedAt ?? 0) < askedAt;
    while (this.state.members.some(isStale) && this.clock.monotonic() < deadline) await this.pause(POLL_MS / 4);
  }

  substitute<T>(value: T): T {
    return substitute(value, { ...this.values, ...this.remembered });
  }

  define(name: string, value: string): void {
    this.remembered = { ...this.remembered, [name]: value };
  }

  get state(): LabState {
    return this.lab.snapshot().state;
  }

  /** Types into the host's terminal, as the learner would. */
  async type(host: string, data: string): Promise<void> {
    const { id } =
      this.state.terminals.find((terminal) => terminal.host === host) ??
      ((await this.lab.execute("terminal.open", { host, ...TERMINAL_SIZE })) as { id: string });
    await this.lab.execute("terminal.input", { id, data });
  }

  /** Runs a script in a shell that the learner does not see. @returns its output @throws Error if it fails */
  async script(name: string, text: string, host: string): Promise<string> {
    if (text.trim() === "") return "";
    const world = withOwnKubectl(this.lab.world);
    const machine = world.host(this.substitute(host));
    if (machine === undefined) throw new Error(`${name}: there is no host named ${this.substitute(host)}`);
    const terminal = new CapturingTerminal();
    const timeout = new AbortController();
    const timer = this.deadline(SCRIPT_MS).whenPassed(() => timeout.abort("SIGTERM"));
    try {
      const signal = AbortSignal.any([this.stop.signal, timeout.signal]);
      const options = { world, host: machine, terminal, inner: true };
      const status = await runScript(`${PREAMBLE}\n${this.substitute(text)}`, options, signal);
      if (status === 0 && !signal.aborted) return terminal.stdout.toString();
      const ending = timeout.signal.aborted ? "timed out" : `exited with code ${status}`;
      throw new Error(`${name} ${ending}\n${terminal.stderr.toString().slice(-OUTPUT_CHARS_MAX)}`.trimEnd());
    } finally {
      timer.cancel();
    }
  }

  /** A time limit that only a hang should reach, even on a busy computer. */
  deadline(limitMs: number): Deadline {
    return new Deadline(this.clock, limitMs, HANG);
  }

  /** @throws once the lesson is over, which ends every loop that polls */
  async pause(ms = POLL_MS): Promise<void> {
    await new Promise<void>((resolve) => this.clock.after(ms, resolve));
    this.stop.signal.throwIfAborted();
  }

  /** Ends the scripts and the polling. */
  interrupt(): void {
    this.stop.abort("SIGTERM");
  }

  async close(how: "keep" | "discard"): Promise<void> {
    this.unsubscribe();
    this.history.stop();
    this.inspector.close();
    await this.lab.close(how);
  }

  private moveLeader(host: string): Promise<void> {
    this.begin("leader");
    return this.waitFor(`the leader ${host}`, async () => {
      const { members } = this.state;
      const { leader } = raftVariables(members);
      const { id } = members.find((member) => member.host === host)!;
      if (leader === host) return members.every(({ process, raft }) => process !== "running" || raft?.lead === id);
      // It fails during an election, and is then tried again.
      if (leader !== undefined)
        await this.inspector
          .client(leader)
          .moveLeader(BigInt(`0x${id}`), { timeoutMs: TRANSFER_MS })
          .catch(() => undefined);
      return false;
    });
  }

  private describeMembers(): string {
    return this.state.members.map(describeMember).join("\n");
  }

  /** @param explain says what was seen last, for the error at the deadline */
  private async waitFor(
    what: string,
    isReady: () => boolean | Promise<boolean>,
    explain: () => string = () => this.describeMembers(),
  ): Promise<void> {
    const deadline = this.deadline(START_MS);
    while (!(await isReady())) {
      if (deadline.hasPassed()) throw new Error(`${what} did not become ready\n${explain()}`.trimEnd());
      await this.pause();
    }
  }
}

function describeMember({ host, process, failure, raft }: MemberView): string {
  if (failure !== "") return `${host}: ${process}: ${failure}`;
  return process === "running" && !raft?.lead ? `${host}: running, without a leader` : `${host}: ${process}`;
}
