/** Compiles a program and runs it from BEGIN to END. */
import type { ProgramIo } from "../../../programs/program.ts";
import type { CommandLine } from "./command-line.ts";
import { unescaped } from "./escapes.ts";
import { Exit, AwkError, NextRecord } from "./errors.ts";
import { Flow } from "./flow.ts";
import { Runtime, newFrame } from "./runtime.ts";
import { namesOf } from "./names.ts";
import { parse } from "./parser.ts";
import { Scope } from "./scope.ts";
import { StatementCompiler } from "./statements.ts";
import type { UserFunction } from "./syntax.ts";
import { inputValue } from "./values.ts";

export class Interpreter {
  private readonly machine: Runtime;
  private readonly begin: Flow;
  private readonly rules: Flow;
  private readonly end: Flow;
  private readonly readsInput: boolean;
  private inputEnded = false;

  constructor(io: ProgramIo, program: string, { assignments, operands }: CommandLine) {
    const syntax = parse(program);
    const machine = new Runtime(io);
    this.machine = machine;
    const names = namesOf(syntax);
    const bodies = new Map([...syntax.functions.keys()].map((name) => [name, new Flow(machine.pace)]));
    const make = (flow: Flow, place?: UserFunction): StatementCompiler =>
      new StatementCompiler(new Scope(machine, syntax, names, bodies, place), flow);
    for (const one of syntax.functions.values()) make(bodies.get(one.name)!, one).body([one.body]);
    [this.begin, this.rules, this.end] = [new Flow(machine.pace), new Flow(machine.pace), new Flow(machine.pace)];
    make(this.begin).body(syntax.begin);
    make(this.rules).rules(syntax.rules);
    make(this.end).body(syntax.end);
    this.readsInput = syntax.rules.length + syntax.end.length > 0;
    this.setUp(io.env, assignments, operands);
  }

  private setUp(env: ProgramIo["env"], assignments: readonly string[], operands: readonly string[]): void {
    const { variables } = this.machine;
    for (const [name, value] of Object.entries(env))
      if (value !== undefined) variables.ENVIRON.set(name, inputValue(value));
    for (const [at, word] of ["awk", ...operands].entries()) variables.ARGV.set(String(at), inputValue(word));
    variables.ARGC.value = operands.length + 1;
    for (const assignment of assignments) {
      const [, name, value] = /^([A-Za-z_]\w*)=([^]*)$/.exec(assignment) ?? [];
      if (name === undefined) throw new AwkError(`improper assignment: -v ${assignment}`);
      variables.assign(name, inputValue(unescaped(value!)));
    }
  }

  /** @returns the exit code */
  async run(): Promise<number> {
    const { machine } = this;
    try {
      // END runs after `exit`, but not again after an `exit` in END
      if ((await this.runs(() => this.begin.run())) && this.readsInput) await this.runs(() => this.records());
      machine.frame = newFrame();
      await this.runs(() => this.end.run());
    } finally {
      await this.close();
    }
    return machine.exitCode;
  }

  /** Closes all files, and waits for the commands that were written to. */
  async close(): Promise<void> {
    const { inputs, main, outputs } = this.machine;
    main.skipFile();
    inputs.closeAll();
    await outputs.closeAll();
  }

  /** @returns false if `exit` ended it */
  private async runs(part: () => void | Promise<void>): Promise<boolean> {
    try {
      await part();
      return true;
    } catch (error) {
      if (error instanceof Exit) return false;
      throw error;
    }
  }

  private async records(): Promise<void> {
    for (let waiting = this.recordsAtHand(); waiting !== undefined; waiting = this.recordsAtHand()) await waiting;
  }

  /** Processes records until it must wait, and returns the promise. Returns undefined at EOF. */
  private recordsAtHand(): Promise<void> | undefined {
    const { machine } = this;
    const { main, pace } = machine;
    while (!this.inputEnded) {
      const next = main.read(machine.separator);
      const running = next instanceof Promise ? next.then((text) => (pace.check(), this.work(text))) : this.work(next);
      if (running instanceof Promise) return running;
      if (pace.isDue) return pace.rest();
    }
    return undefined;
  }

  private work(text: string | undefined): void | Promise<void> {
    if (text === undefined) {
      this.inputEnded = true;
      return undefined;
    }
    this.machine.record.text = text;
    try {
      const running = this.rules.run();
      return running instanceof Promise ? running.catch((error: unknown) => this.leaveRecord(error)) : undefined;
    } catch (error) {
      return this.leaveRecord(error);
    }
  }

  /** Cleans up the calls that `next` inside a function has abandoned. */
  private leaveRecord(error: unknown): void {
    if (!(error instanceof NextRecord)) throw error;
    this.machine.frame = newFrame();
    this.machine.pace.depth = 0;
  }
}
