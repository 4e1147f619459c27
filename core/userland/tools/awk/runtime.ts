/** The state of a running program: its record, variables, streams and current function frame. */
import type { ProgramIo } from "../../../programs/program.ts";
import { Inputs } from "./inputs.ts";
import { MainInput } from "./main-input.ts";
import { Outputs } from "./outputs.ts";
import { Yielder } from "./yielder.ts";
import { PatternStore } from "./pattern.ts";
import { Random } from "./random.ts";
import { CurrentRecord } from "./record.ts";
import { type Splitter, splitterOf } from "./splitter.ts";
import { numberOf, type Table, type Value } from "./values.ts";
import { Variables } from "./variables.ts";

/** The local state of a function call. Each parameter is in one of the two lists, at its own index. */
export interface Frame {
  readonly values: Value[];
  readonly tables: Table[];
  /** the remaining keys of each `for (... in ...)`, in reverse order */
  readonly loops: string[][];
}

export const newFrame = (): Frame => ({ values: [], tables: [], loops: [] });

export class Runtime {
  readonly patterns = new PatternStore();
  readonly random = new Random();
  readonly variables: Variables;
  readonly record: CurrentRecord;
  readonly outputs: Outputs;
  readonly inputs: Inputs;
  readonly main: MainInput;
  readonly pace: Yielder;
  frame = newFrame();
  /** the return value */
  result: Value;
  exitCode = 0;
  private splitter: Splitter | undefined;
  private madeFor: readonly [fields: Value, records: Value] = [undefined, undefined];

  constructor(readonly io: ProgramIo) {
    this.variables = new Variables((count) => (this.record.count = numberOf(count)));
    this.record = new CurrentRecord(this.variables, (separator) => this.splitterFor(separator));
    this.outputs = new Outputs(io);
    this.inputs = new Inputs(io, this.patterns, () => this.outputs.flushAll());
    this.main = new MainInput(this.variables, this.inputs);
    this.pace = new Yielder(io);
  }

  /** @param fields a value of FS. The last splitter is cached, because nearly all records use the same one. */
  splitterFor(fields: Value): Splitter {
    const { RS, textOf } = this.variables;
    if (this.splitter === undefined || this.madeFor[0] !== fields || this.madeFor[1] !== RS.value) {
      this.madeFor = [fields, RS.value];
      this.splitter = splitterOf(textOf(fields), this.patterns, textOf(RS.value) === "");
    }
    return this.splitter;
  }

  /** RS as text */
  get separator(): string {
    return this.variables.textOf(this.variables.RS.value);
  }
}
