/** A program's variables, including the special variables. */
import { sixDigits, type Table, textOf, type Value } from "./values.ts";
import { formatted } from "./printf.ts";

export class Variable {
  constructor(public value: Value = undefined) {}
}

export class Variables {
  private readonly plain = new Map<string, Variable>();
  private readonly tables = new Map<string, Table>();
  readonly NR = this.variable("NR", 0);
  readonly FNR = this.variable("FNR", 0);
  readonly FILENAME = this.variable("FILENAME");
  readonly FS = this.variable("FS", " ");
  readonly OFS = this.variable("OFS", " ");
  readonly RS = this.variable("RS", "\n");
  readonly ORS = this.variable("ORS", "\n");
  readonly SUBSEP = this.variable("SUBSEP", "\x1c");
  readonly CONVFMT = this.variable("CONVFMT", "%.6g");
  readonly OFMT = this.variable("OFMT", "%.6g");
  readonly RSTART = this.variable("RSTART", 0);
  readonly RLENGTH = this.variable("RLENGTH", -1);
  readonly ARGC = this.variable("ARGC", 0);
  readonly ARGV = this.table("ARGV");
  readonly ENVIRON = this.table("ENVIRON");

  /** @param setCount sets NF, which is a property of the record rather than a variable */
  constructor(private readonly setCount: (count: Value) => void) {}

  variable(name: string, value?: Value): Variable {
    let variable = this.plain.get(name);
    if (variable === undefined) this.plain.set(name, (variable = new Variable(value)));
    return variable;
  }

  table(name: string): Table {
    let table = this.tables.get(name);
    if (table === undefined) this.tables.set(name, (table = new Map()));
    return table;
  }

  assign(name: string, value: Value): void {
    if (name === "NF") this.setCount(value);
    else this.variable(name).value = value;
  }

  /** Converts a value to a string for concatenation and subscripts. */
  readonly textOf = (value: Value): string => (typeof value === "string" ? value : textOf(value, this.converted));
  /** A value as `print` shows it. */
  readonly shown = (value: Value): string => (typeof value === "string" ? value : textOf(value, this.printed));

  readonly converted = (number: number): string => byFormat(this.CONVFMT.value, number);
  private readonly printed = (number: number): string => byFormat(this.OFMT.value, number);
}

function byFormat(format: Value, number: number): string {
  return format === "%.6g" ? sixDigits(number) : formatted(textOf(format, sixDigits), [number], String);
}
