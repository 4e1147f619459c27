/** Reads the records of the files in ARGV, or of standard input if there are none. */
import { fileError } from "../../../base/platform/errno-text.ts";
import { unescaped } from "./escapes.ts";
import { AwkError } from "./errors.ts";
import type { Inputs } from "./inputs.ts";
import type { RecordReader } from "./record-reader.ts";
import type { Variables } from "./variables.ts";
import { inputValue, numberOf, textOf, sixDigits } from "./values.ts";

/** A `name=value` operand among the files. */
const ASSIGNMENT = /^([A-Za-z_]\w*)=([^]*)$/;

export class MainInput {
  private reader: RecordReader | undefined;
  private close: (() => unknown) | undefined;
  private next = 1;
  private anyFile = false;

  constructor(
    private readonly variables: Variables,
    private readonly inputs: Inputs,
  ) {}

  /** Reads the next record and increments NR and FNR. Returns undefined at the end of input. */
  read(separator: string): string | undefined | Promise<string | undefined> {
    for (;;) {
      if (this.reader === undefined && !this.openNext()) return undefined;
      const record = this.reader!.next(separator);
      if (record instanceof Promise) return record.then((later) => this.counted(later) ?? this.read(separator));
      const counted = this.counted(record);
      if (counted !== undefined) return counted;
    }
  }

  /** Skips the rest of the current file. */
  skipFile(): void {
    this.close?.();
    this.reader = undefined;
  }

  private counted(record: string | undefined): string | undefined {
    if (record === undefined) this.skipFile();
    else {
      const { NR, FNR } = this.variables;
      NR.value = numberOf(NR.value) + 1;
      FNR.value = numberOf(FNR.value) + 1;
    }
    return record;
  }

  private openNext(): boolean {
    const { ARGC, ARGV } = this.variables;
    while (this.next < numberOf(ARGC.value)) {
      const name = textOf(ARGV.get(String(this.next++)), sixDigits);
      const assignment = ASSIGNMENT.exec(name);
      if (assignment !== null) this.variables.assign(assignment[1]!, inputValue(unescaped(assignment[2]!)));
      else if (name !== "") {
        this.open(name);
        return true;
      }
    }
    if (this.anyFile) return false;
    this.open("-");
    return true;
  }

  private open(name: string): void {
    try {
      const input = this.inputs.open(name);
      this.reader = input.reader;
      this.close = () => input.close();
    } catch (error) {
      throw new AwkError(`cannot open ${name} (${fileError(error)})`, { cause: error });
    }
    this.anyFile = true;
    this.variables.FILENAME.value = name;
    this.variables.FNR.value = 0;
  }
}
