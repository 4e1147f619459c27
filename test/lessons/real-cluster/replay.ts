/** Plays a lesson's own scripts and commands with real bash and kubectl. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { closeSync, mkdirSync, openSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, vi } from "vitest";
import type { Capture, CommandArgs, Condition, Lesson, Step } from "../../../core/lessons/format/lesson.ts";
import { substitute } from "../../../core/lessons/format/variables.ts";
import { PATIENCE } from "../../backup/real-cluster.ts";
import { run } from "../../peers/harness/run.ts";
import type { LessonCluster } from "./cluster.ts";
import { REAL_VALUES, type RealContext, type RealLesson, realScript } from "./real-lesson.ts";

/** A command line of the learner, which may run until it is interrupted. */
interface Command {
  readonly output: () => string;
  readonly ended: () => Promise<number>;
  readonly kill: () => void;
}

const NO_COMMAND: Command = { output: () => "", ended: () => Promise.resolve(0), kill: () => undefined };

export class Replay {
  private readonly home: string;
  private readonly context: RealContext;
  private readonly commands: Command[] = [];

  constructor(
    private readonly cluster: LessonCluster,
    private readonly lesson: Lesson,
    private readonly real: RealLesson,
  ) {
    this.home = join(cluster.directory, lesson.name);
    const until: RealContext["until"] = (script, wanted) =>
      vi.waitFor(async () => {
        const output = await this.run(script);
        if (typeof wanted === "string") expect(output, script).toBe(wanted);
        else expect(output, script).toMatch(wanted);
      }, PATIENCE);
    this.context = { cluster, values: { ...REAL_VALUES }, run: (script) => this.run(script), until };
  }

  async play(): Promise<void> {
    const { cluster, lesson, real } = this;
    mkdirSync(this.home);
    for (const host of lesson.needs.hosts) await cluster.addNode(host);
    await real.prepare?.(this.context);
    await this.hiddenScript(lesson.setup);
    for (const step of lesson.steps)
      await this.playStep(step).catch((error: Error) => {
        error.message = `${step.title}: ${error.message}\n${this.commands.at(-1)?.output() ?? ""}`;
        throw error;
      });
  }

  async close(): Promise<void> {
    for (const command of this.commands) command.kill();
    this.cluster.heal();
    await this.run(`${this.real.cleanup}\nkubectl delete nodes --all`);
  }

  private async playStep(step: Step): Promise<void> {
    const { context } = this;
    const real = this.real.steps[step.title]!;
    if (step.interrupt.length > 0) this.commands.at(-1)?.kill();
    if ("labOnly" in real) return;
    await this.hiddenScript(step.before);
    await real.ready?.(context);
    await this.remember(step.remember, NO_COMMAND);
    await this.hiddenScript(step.script);
    const command = step.run === "" ? NO_COMMAND : this.type(step.run);
    for (const condition of substitute([...step.until, ...step.expect], context.values))
      await this.expectOfCommand(condition, command);
    await real.check({ ...context, output: command.output, ended: command.ended });
    await this.hiddenScript(step.after);
    await this.remember(step.result.remember, command);
  }

  /** The other kinds of conditions read the lab, so the step's check stands for them. */
  private async expectOfCommand({ kind, args }: Condition, { output, ended }: Command): Promise<void> {
    if (kind === "output") await vi.waitFor(() => expect(output()).toMatch(new RegExp(String(args), "m")), PATIENCE);
    if (kind !== "ran" && kind !== "failed") return;
    expect((await ended()) === 0 ? "ran" : "failed").toBe(kind);
    expect(output()).toMatch(new RegExp((args as CommandArgs).prints, "m"));
  }

  private async remember(captures: readonly Capture[], command: Command): Promise<void> {
    const { values } = this.context;
    for (const capture of captures) {
      if (capture.from === "text") values[capture.name] = substitute(capture.source, values);
      else if (capture.from === "command") values[capture.name] = await this.hiddenScript(capture.source);
      else if (capture.from === "output") {
        const match = [...command.output().matchAll(new RegExp(substitute(capture.source, values), "gm"))].at(-1);
        expect(match, `remember ${capture.name}`).toBeDefined();
        values[capture.name] = (match![1] ?? match![0]).trim();
      }
    }
  }

  private async hiddenScript(script: string): Promise<string> {
    return script.trim() === "" ? "" : this.run(realScript(substitute(script, this.context.values), this.real));
  }

  private async run(script: string): Promise<string> {
    const options = { ...this.shellOptions, limitMs: PATIENCE.timeout };
    return (await run("bash", ["-e", "-c", script], options)).stdout.trim();
  }

  private type(line: string): Command {
    const script = realScript(substitute(line, this.context.values), this.real);
    // A file has all the output when bash exits, even if a background job keeps it open.
    const file = join(this.cluster.directory, `${this.lesson.name}-${this.commands.length}.out`);
    const fd = openSync(file, "a");
    const child = spawn("bash", ["-c", script], { ...this.shellOptions, detached: true, stdio: ["ignore", fd, fd] });
    closeSync(fd);
    const exit = once(child, "exit").then(([status]) => (status as number | null) ?? -1);
    const kill = (): void => {
      try {
        process.kill(-child.pid!, "SIGKILL");
      } catch (error) {
        if ((error as NodeJS.ErrnoException).code !== "ESRCH") throw error;
      }
    };
    this.commands.push({ output: () => readFileSync(file, "utf8"), ended: () => exit, kill });
    return this.commands.at(-1)!;
  }

  private get shellOptions(): { cwd: string; env: NodeJS.ProcessEnv } {
    const KUBECACHEDIR = join(this.cluster.directory, "cache");
    return { cwd: this.home, env: { ...this.cluster.environment, HOME: this.home, KUBECACHEDIR } };
  }
}
