/** Compiles statements to steps. */
import { formattedBy } from "./builtins.ts";
import type { Code } from "./code.ts";
import { Exit, NextRecord } from "./errors.ts";
import type { Flow, Label } from "./flow.ts";
import { entriesOf } from "./order.ts";
import { locationOf, subscriptOf } from "./lvalues.ts";
import type { Scope } from "./scope.ts";
import type { Rule, Statement } from "./syntax.ts";

type Kind<K extends Statement["kind"]> = Extract<Statement, { readonly kind: K }>;

/** One reused instance, because its stack trace is irrelevant. */
const EXIT = new Exit();
const NEXT_RECORD = new NextRecord();

/** The jump targets of `break`, `continue`, `return` and `next`. */
interface Exits {
  readonly end: Label;
  readonly stop?: Label;
  readonly again?: Label;
}

export class StatementCompiler {
  constructor(
    private readonly scope: Scope,
    private readonly flow: Flow,
  ) {}

  /** The body of a function, or all of BEGIN or END. */
  body(statements: readonly Statement[]): void {
    const end = this.flow.label();
    for (const statement of statements) this.add(statement, { end });
    this.flow.set(end);
  }

  /** The rules that run for each record. */
  rules(rules: readonly Rule[]): void {
    const end = this.flow.label();
    for (const rule of rules) this.rule(rule, { end });
    this.flow.set(end);
  }

  private rule({ pattern, until, action }: Rule, exits: Exits): void {
    const { flow, scope } = this;
    const past = flow.label();
    if (until !== undefined) this.range(scope.expression(pattern!), scope.expression(until), past);
    else if (pattern !== undefined) flow.branch(scope.expression(pattern), past);
    this.add(action ?? { kind: "print", values: [] }, exits);
    flow.set(past);
  }

  private range(from: Code, until: Code, past: Label): void {
    const { flow, scope } = this;
    const [closed, open, stays] = [flow.label(), flow.label(), flow.label()];
    let within = false;
    const turn = (to: boolean): Code => scope.codes.truth(() => (within = to));
    flow.branch(
      scope.codes.truth(() => within),
      closed,
    );
    flow.go(open);
    flow.set(closed);
    flow.branch(from, past);
    flow.do(turn(true));
    flow.set(open);
    flow.branch(until, stays);
    flow.do(turn(false));
    flow.set(stays);
  }

  private add(statement: Statement, exits: Exits): void {
    const { flow, scope } = this;
    switch (statement.kind) {
      case "block":
        for (const one of statement.statements) this.add(one, exits);
        break;
      case "expression":
        flow.do(scope.expression(statement.expression));
        break;
      case "print":
      case "printf":
        flow.do(this.print(statement));
        break;
      case "if":
        this.choice(statement, exits);
        break;
      case "while":
        this.loop({ kind: "for", test: statement.test, body: statement.body }, exits);
        break;
      case "do":
        this.doWhile(statement, exits);
        break;
      case "for":
        this.loop(statement, exits);
        break;
      case "each":
        this.each(statement, exits);
        break;
      case "break":
        flow.go(exits.stop!);
        break;
      case "continue":
        flow.go(exits.again!);
        break;
      case "next":
      case "nextfile":
        this.next(statement.kind, exits);
        break;
      case "exit":
        this.exit(statement);
        break;
      case "return":
        this.return(statement, exits);
        break;
      case "delete":
        flow.do(this.deletion(statement));
        break;
    }
  }

  private choice({ test, yes, no }: Kind<"if">, exits: Exits): void {
    const { flow } = this;
    const [otherwise, past] = [flow.label(), flow.label()];
    flow.branch(this.scope.expression(test), otherwise);
    this.add(yes, exits);
    if (no !== undefined) flow.go(past);
    flow.set(otherwise);
    if (no !== undefined) this.add(no, exits);
    flow.set(past);
  }

  private loop({ start, test, step, body }: Kind<"for">, exits: Exits): void {
    const { flow } = this;
    const [top, again, stop] = [flow.label(), flow.label(), flow.label()];
    if (start !== undefined) this.add(start, exits);
    flow.set(top);
    if (test !== undefined) flow.branch(this.scope.expression(test), stop);
    this.add(body, { ...exits, stop, again });
    flow.set(again);
    if (step !== undefined) this.add(step, exits);
    flow.go(top);
    flow.set(stop);
  }

  private doWhile({ test, body }: Kind<"do">, exits: Exits): void {
    const { flow } = this;
    const [top, again, stop] = [flow.label(), flow.label(), flow.label()];
    flow.set(top);
    this.add(body, { ...exits, stop, again });
    flow.set(again);
    flow.branch(this.scope.expression(test), stop);
    flow.go(top);
    flow.set(stop);
  }

  /** Iterates over the subscripts that existed when the loop started. */
  private each({ name, table, body }: Kind<"each">, exits: Exits): void {
    const { flow, scope } = this;
    const { codes, machine } = scope;
    const [again, stop] = [flow.label(), flow.label()];
    const own = scope.loops++;
    const keys = scope.table(table);
    const to = locationOf({ kind: "name", name }, [], scope);
    const { textOf } = machine.variables;
    const wishes = machine.variables.table("PROCINFO");
    flow.do(
      codes.value(() => {
        const entries = entriesOf(keys(), textOf(wishes.get("sorted_in")), textOf);
        machine.frame.loops[own] = entries.map(([key]) => key).reverse();
        return undefined;
      }),
    );
    flow.set(again);
    flow.branch(
      codes.truth(() => {
        const key = machine.frame.loops[own]!.pop();
        if (key !== undefined) to.set(to.key(), key);
        return key !== undefined;
      }),
      stop,
    );
    this.add(body, { ...exits, stop, again });
    flow.go(again);
    flow.set(stop);
  }

  private next(kind: "next" | "nextfile", { end }: Exits): void {
    const { flow, scope } = this;
    const { codes, machine } = scope;
    if (kind === "nextfile") flow.do(codes.truth(() => (machine.main.skipFile(), true)));
    if (scope.place === undefined) flow.go(end);
    else flow.do(throwing(scope, NEXT_RECORD));
  }

  private exit({ value }: Kind<"exit" | "return">): void {
    const { flow, scope } = this;
    const { codes, machine } = scope;
    if (value !== undefined)
      flow.do(
        codes.combine([scope.expression(value)], ([code]) =>
          codes.number(() => (machine.exitCode = Math.trunc(code.number()) & 255)),
        ),
      );
    flow.do(throwing(scope, EXIT));
  }

  private return({ value }: Kind<"exit" | "return">, { end }: Exits): void {
    const { flow, scope } = this;
    const { codes, machine } = scope;
    if (value !== undefined)
      flow.do(codes.combine([scope.expression(value)], ([code]) => codes.value(() => (machine.result = code.value()))));
    flow.go(end);
  }

  private deletion({ table, subscripts }: Kind<"delete">): Code {
    const { codes } = this.scope;
    const from = this.scope.table(table);
    if (subscripts === undefined) return codes.truth(() => (from().clear(), true));
    return codes.combine(
      subscripts.map((one) => this.scope.expression(one)),
      (parts) => {
        const subscript = subscriptOf(parts, this.scope);
        return codes.truth(() => from().delete(subscript()));
      },
    );
  }

  private print({ kind, values, to }: Kind<"print" | "printf">): Code {
    const { scope } = this;
    const { codes, machine } = scope;
    const { outputs, record, variables } = machine;
    const { shown, textOf, OFS, ORS } = variables;
    const parts = [...values, ...(to === undefined ? [] : [to.name])].map((value) => scope.expression(value));
    return codes.combine(parts, (ready) => {
      const printed = ready.slice(0, values.length);
      const [first, ...rest] = printed;
      const text =
        kind === "printf"
          ? () => formattedBy(machine, "printf", first!, rest)
          : first === undefined
            ? () => record.text + textOf(ORS.value)
            : rest.length === 0
              ? () => shown(first.value()) + textOf(ORS.value)
              : () => printed.map((part) => shown(part.value())).join(textOf(OFS.value)) + textOf(ORS.value);
      if (to === undefined) return codes.value(() => void outputs.standard.write(text()));
      const name = ready.at(-1)!;
      return codes.value(() => void outputs.write(text(), to.direction, name.text()));
    });
  }
}

function throwing({ codes }: Scope, what: Error): Code {
  return codes.truth(() => {
    throw what;
  });
}
