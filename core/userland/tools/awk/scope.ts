/** The compiler's context: the runtime that the code will use, and the names in scope. */
import { type Code, Codes } from "./code.ts";
import { expressionCode } from "./expressions.ts";
import type { Flow } from "./flow.ts";
import type { Runtime } from "./runtime.ts";
import type { Names } from "./names.ts";
import type { Pattern } from "./pattern.ts";
import type { Expression, Syntax, UserFunction } from "./syntax.ts";
import type { Table } from "./values.ts";

export class Scope {
  readonly codes: Codes;
  /** so many `for (... in ...)` stand here */
  loops = 0;

  constructor(
    readonly machine: Runtime,
    readonly syntax: Syntax,
    readonly names: Names,
    /** the bodies of all functions, which are made after those who call them */
    readonly bodies: ReadonlyMap<string, Flow>,
    /** the function that this is the inside of */
    readonly place?: UserFunction,
  ) {
    this.codes = new Codes(machine.variables.textOf);
  }

  expression(expression: Expression): Code {
    return expressionCode(expression, this);
  }

  /** The place of a parameter in its list; -1: the name is no parameter. */
  localOf(name: string): number {
    return this.place?.parameters.indexOf(name) ?? -1;
  }

  isTable(name: string): boolean {
    return this.names.isTable(name, this.place);
  }

  table(name: string): () => Table {
    const { machine } = this;
    const local = this.localOf(name);
    if (local >= 0) return () => machine.frame.tables[local]!;
    const table = machine.variables.table(name);
    return () => table;
  }

  /** What stands for a pattern: one between slashes is made now, and any other value when it is used. */
  pattern(expression: Expression, code: Code): () => Pattern {
    const { patterns } = this.machine;
    if (expression.kind !== "pattern") return () => patterns.of(code.text());
    const pattern = patterns.of(expression.source);
    return () => pattern;
  }
}
