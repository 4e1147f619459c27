/** The syntax tree of an awk program. */

export type Operator = "+" | "-" | "*" | "/" | "%" | "^";
export type Comparison = "<" | "<=" | "==" | "!=" | ">" | ">=";

/** An assignable expression. */
export type Lvalue =
  | { readonly kind: "name"; readonly name: string }
  | { readonly kind: "field"; readonly index: Expression }
  | { readonly kind: "element"; readonly table: string; readonly subscripts: readonly Expression[] };

export type Expression =
  | Lvalue
  | { readonly kind: "number"; readonly value: number }
  | { readonly kind: "string"; readonly value: string }
  | { readonly kind: "pattern"; readonly source: string }
  /** `operator` is undefined for a plain `=` */
  | {
      readonly kind: "assign";
      readonly operator: Operator | undefined;
      readonly place: Lvalue;
      readonly value: Expression;
    }
  /** `++` and `--`: the prefix form (`before`) yields the new value, and the postfix form the old one */
  | { readonly kind: "step"; readonly by: 1 | -1; readonly before: boolean; readonly place: Lvalue }
  | { readonly kind: "sign" | "minus" | "not"; readonly of: Expression }
  | { readonly kind: "arithmetic"; readonly operator: Operator; readonly left: Expression; readonly right: Expression }
  | { readonly kind: "compare"; readonly operator: Comparison; readonly left: Expression; readonly right: Expression }
  | { readonly kind: "concat"; readonly left: Expression; readonly right: Expression }
  | { readonly kind: "and" | "or"; readonly left: Expression; readonly right: Expression }
  | { readonly kind: "match"; readonly negated: boolean; readonly left: Expression; readonly right: Expression }
  | { readonly kind: "in"; readonly subscripts: readonly Expression[]; readonly table: string }
  | { readonly kind: "choice"; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
  | { readonly kind: "call"; readonly name: string; readonly values: readonly Expression[]; readonly line: number }
  | { readonly kind: "builtin"; readonly name: string; readonly values: readonly Expression[]; readonly line: number }
  | {
      readonly kind: "getline";
      readonly from: "input" | "file" | "command";
      readonly source?: Expression;
      readonly place?: Lvalue;
    }
  /** `(a, b)`: valid only for `print` and `in` */
  | { readonly kind: "list"; readonly values: readonly Expression[] };

export type Direction = ">" | ">>" | "|";

export type Statement =
  | { readonly kind: "block"; readonly statements: readonly Statement[] }
  | { readonly kind: "expression"; readonly expression: Expression }
  | {
      readonly kind: "print" | "printf";
      readonly values: readonly Expression[];
      readonly to?: { readonly direction: Direction; readonly name: Expression };
    }
  | { readonly kind: "if"; readonly test: Expression; readonly yes: Statement; readonly no?: Statement }
  | { readonly kind: "while"; readonly test: Expression; readonly body: Statement }
  | { readonly kind: "do"; readonly test: Expression; readonly body: Statement }
  | {
      readonly kind: "for";
      readonly start?: Statement;
      readonly test?: Expression;
      readonly step?: Statement;
      readonly body: Statement;
    }
  | { readonly kind: "each"; readonly name: string; readonly table: string; readonly body: Statement }
  | { readonly kind: "next" | "nextfile" | "break" | "continue" }
  | { readonly kind: "exit" | "return"; readonly value?: Expression }
  /** without subscripts: the whole array */
  | { readonly kind: "delete"; readonly table: string; readonly subscripts?: readonly Expression[] };

export interface Rule {
  /** absent: every record */
  readonly pattern?: Expression;
  /** the end of a range */
  readonly until?: Expression;
  /** absent: `print` */
  readonly action?: Statement;
}

export interface UserFunction {
  readonly name: string;
  readonly parameters: readonly string[];
  readonly body: Statement;
}

export interface Syntax {
  readonly begin: readonly Statement[];
  readonly rules: readonly Rule[];
  readonly end: readonly Statement[];
  readonly functions: ReadonlyMap<string, UserFunction>;
}

/** An invalid program. The message has no program name prefix. */
export class AwkSyntaxError extends Error {}
