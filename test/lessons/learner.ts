/** Takes a lesson on real members, with the commands that a window sends. */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { stripVTControlCharacters } from "node:util";
import { onTestFinished } from "vitest";
import { nodeClock } from "../../core/base/platform/node/clock.ts";
import { checkArgs } from "../../core/contract/check.ts";
import type { LessonStepView, LessonView } from "../../core/contract/lessons/state.ts";
import { type CommandName, type Args, type Reply, isServedBy } from "../../core/contract/commands.ts";
import type { LabState } from "../../core/contract/state.ts";
import { type Lab, LabCatalog, type LabOptions, spawnNodeMember } from "../../core/lab/index.ts";
import { LessonService } from "../../core/lessons/lesson-service.ts";
import type { LessonLibrary } from "../../core/lessons/library.ts";
import { withInstalledPrograms, withOwnKubectl } from "../../core/userland/programs.ts";
import { runScript } from "../../core/userland/script-runner.ts";
import { CapturingTerminal } from "../../core/userland/terminal.ts";
import type { Evidence } from "./claims.ts";
import { library } from "./selection.ts";

/** Replaces the built-in etcd. `attach` is called with the first lab, and with the lab of each reset. */
type Members = Partial<Pick<LabOptions, "spawnMember" | "realEtcd"> & { attach(lab: Lab): void }>;

const PATIENCE_MS = 200_000;
/** A terminal turns bracketed paste off when a command begins, and on again at the prompt. */
const [BEGINS, ENDS] = ["\x1b[?2004l", "\x1b[?2004h"];
const SIZE = { columns: 500, rows: 24 };

/** A command line that the learner has entered. */
export interface Typed {
  readonly line: string;
  readonly output: string;
  readonly ended: boolean;
  /** @returns its output, once it has ended */
  result(): Promise<string>;
}

export class Learner {
  id = "";
  /** What was typed since the current step began. */
  typed: Typed[] = [];
  readonly directory = mkdtempSync(join(tmpdir(), "quorum-learner-"));
  private service: LessonService;

  /** Everything is stopped and removed when the test ends. */
  static async start(name: string, from = library, members: Members = {}): Promise<Learner> {
    const learner = new Learner(from, members);
    onTestFinished(async () => {
      await learner.service.close();
      rmSync(learner.directory, { recursive: true, force: true });
    });
    learner.id = (await learner.call("lessons.start", { name })).id;
    members.attach?.(learner.lab);
    return learner;
  }

  private constructor(
    private readonly lessons: LessonLibrary,
    private readonly members: Members,
  ) {
    this.service = this.newService();
  }

  get lab(): Lab {
    return this.service.labOf(this.id)!;
  }

  get state(): LabState {
    return this.lab.snapshot().state;
  }

  call<K extends CommandName>(name: K, args: Args<K>): Promise<Reply<K>> {
    const checked = checkArgs(name, args);
    const reply = isServedBy(name, "lessons") ? this.service.execute(name, checked) : this.lab.execute(name, checked);
    return reply as Promise<Reply<K>>;
  }

  async view(): Promise<LessonView> {
    return (await this.call("lessons.now", { id: this.id, after: -1 })).lesson!;
  }

  /** Waits until the current step is as wanted. @throws Error if the lesson cannot go on */
  async until(isWanted: (step: LessonStepView) => boolean): Promise<LessonStepView> {
    let replaying: number | undefined;
    for (let deadline = Date.now() + PATIENCE_MS; ; await sleep(25)) {
      const { pages, problem, setup } = await this.view();
      // A reset replays the earlier steps, and each may take as long as it took the first time.
      if (setup?.page !== replaying) deadline = Date.now() + PATIENCE_MS;
      replaying = setup?.page;
      const page = pages.at(-1);
      if (problem !== "") throw new Error(`page ${pages.length}: the lesson cannot go on: ${problem}`);
      if (page?.kind === "step" && isWanted(page)) return page;
      if (Date.now() > deadline) throw new Error(`page ${pages.length} stays at ${JSON.stringify(page ?? setup)}`);
    }
  }

  /** @returns what the lesson says is different, once it does */
  async difference(): Promise<string> {
    return (await this.until(({ difference }) => difference !== "")).difference;
  }

  /** Makes a prediction. Resolves when the step offers its action, is complete, or reports a difference. */
  async predict(): Promise<LessonStepView> {
    const step = await this.until(({ phase, difference }) => phase !== "preparing" || difference !== "");
    if (step.phase === "preparing") return step;
    await this.call("lessons.answer", { ...(await this.place()), choice: 0 });
    return this.until(({ phase, difference }) => phase !== "predict" || difference !== "");
  }

  /** Runs the step's command or presses its button, and skips the wait. */
  async act({ hurry = true } = {}): Promise<void> {
    const { phase, command, host } = await this.predict();
    if (phase !== "act") return;
    if (command === "") await this.call("lessons.act", await this.place());
    else await this.type(host, command);
    if (hurry) await this.call("lessons.hurry", await this.place());
  }

  /** Resolves when the step is complete, or reports a difference. */
  outcome(): Promise<LessonStepView> {
    return this.until(({ phase, difference }) => phase === "done" || difference !== "");
  }

  /** Completes the current step as asked. An election on a busy computer can make that take a reset. */
  async complete(resets = 2): Promise<LessonStepView> {
    await this.act();
    const step = await this.outcome();
    if (step.difference === "") return step;
    if (resets === 0) throw new Error(`${step.title}: ${step.difference}\n${this.typed.at(-1)?.output ?? ""}`);
    process.stdout.write(`reset of "${step.title}", although it was done as asked: ${step.difference}\n`);
    await this.reset();
    return this.complete(resets - 1);
  }

  async next(): Promise<void> {
    this.typed = [];
    await this.call("lessons.next", await this.place());
  }

  /** Completes the steps before this one, which is counted from 1. */
  async goTo(step: number): Promise<void> {
    await this.until(() => true);
    while ((await this.place()).page < step - 1) {
      await this.complete();
      await this.next();
    }
  }

  /** Presses Reset this step, and again if an election on a busy computer disturbs the replay. */
  async reset(retries = 1): Promise<void> {
    this.typed = [];
    this.id = (await this.call("lessons.reset", { id: this.id })).id;
    this.members.attach?.(this.lab);
    try {
      await this.until(({ phase, difference }) => phase !== "preparing" || difference !== "");
    } catch (error) {
      if (retries === 0) throw error;
      process.stdout.write(`a reset failed: ${String(error)}\n`);
      await this.reset(retries - 1);
    }
  }

  /** Quits the app, and opens it again. */
  async reopen(): Promise<void> {
    await this.service.close();
    this.service = this.newService();
  }

  /** Enters a line in the host's terminal, or in a second one while that runs a command. */
  async type(host: string, line: string): Promise<Typed> {
    const id = await this.idleTerminal(host);
    let data = "";
    const { lab } = this;
    lab.subscribe(({ changes }) => {
      for (const change of changes) if (change.type === "terminal.output" && change.id === id) data += change.data;
    });
    const parts = (): string[] => {
      lab.snapshot();
      return (data.split(BEGINS)[1] ?? "").split(ENDS);
    };
    const typed: Typed = {
      line,
      get output() {
        return stripVTControlCharacters(parts()[0]!).replaceAll("\r", "");
      },
      get ended() {
        return parts().length > 1;
      },
      result: () => this.until(() => typed.ended).then(() => typed.output),
    };
    this.typed.push(typed);
    await this.call("terminal.input", { id, data: `${line}\r` });
    return typed;
  }

  /** Enters a line, and returns its output. */
  async run(host: string, line: string): Promise<string> {
    return (await this.type(host, line)).result();
  }

  evidence({ text, why, command }: LessonStepView): Evidence {
    const outputs = this.typed.filter(({ line }) => line === command).map(({ output }) => output);
    const world = withOwnKubectl(this.lab.world);
    const run = async (host: string, line: string): Promise<string> => {
      const terminal = new CapturingTerminal();
      const options = { world, host: world.host(host)!, terminal, inner: true };
      await runScript(`export KUBECTL_COMMAND_HEADERS=0\n${line}`, options, AbortSignal.timeout(PATIENCE_MS));
      return terminal.stdout.toString();
    };
    const shown = { text: text.replace(/\s+/g, " "), why: why.replace(/\s+/g, " ") };
    return { ...shown, outputs, output: outputs.at(-1) ?? "", state: this.state, run };
  }

  async place(): Promise<{ id: string; page: number }> {
    return { id: this.id, page: (await this.view()).pages.length - 1 };
  }

  private async idleTerminal(host: string): Promise<string> {
    for (const { id } of this.state.terminals.filter((terminal) => terminal.host === host)) {
      const { replay } = await this.call("terminal.attach", { id, ...SIZE });
      if (replay.lastIndexOf(ENDS) > replay.lastIndexOf(BEGINS)) return id;
    }
    return (await this.call("terminal.open", { host, ...SIZE })).id;
  }

  private newService(): LessonService {
    const { directory } = this;
    const lab = {
      ...{ version: "0", clock: nodeClock, spawnMember: spawnNodeMember },
      ...{ etcdProgram: resolve("dist/bin/etcd"), programs: withInstalledPrograms() },
      ...this.members,
    };
    const catalog = new LabCatalog({
      directory: join(directory, "labs"),
      saved: directory,
      version: "0",
      now: Date.now,
    });
    return new LessonService(
      { library: this.lessons, record: { file: join(directory, "drills.json"), learner: "Ada" }, lab },
      { library: catalog, vacate: () => undefined, takenBlocks: () => new Set() },
    );
  }
}
