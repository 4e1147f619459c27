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
  /** number of `for (... in ...)` loops in this scope */
  loops = 0;

  constructor(
    readonly machine: Runtime,
    readonly syntax: Syntax,
    readonly names: Names,
    /** the bodies of all functions, which are compiled after their callers */
    readonly bodies: ReadonlyMap<string, Flow>,
    /** the enclosing function */
    readonly place?: UserFunction,
  ) {
    this.codes = new Codes(machine.variables.textOf);
  }

  expression(expression: Expression): Code {
    return expressionCode(expression, this);
  }

  /** A parameter's index, or -1 if the name is not a parameter. */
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

  /** Compiles a pattern operand: a regex literal now, and any other value when it is used. */
  pattern(expression: Expression, code: Code): () => Pattern {
    const { patterns } = this.machine;
    if (expression.kind !== "pattern") return () => patterns.of(code.text());
    const pattern = patterns.of(expression.source);
    return () => pattern;
  }
}
