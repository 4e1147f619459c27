/** Compiles expressions. */
import { builtinCode } from "./builtins.ts";
import { callCode } from "./calls.ts";
import { type Code, evaluate, after } from "./code.ts";
import { getlineCode } from "./getline.ts";
import { locationOf, partsOf, readLvalue, subscriptOf, variableOf } from "./lvalues.ts";
import type { Scope } from "./scope.ts";
import { type Comparison, type Expression, type Operator, AwkSyntaxError } from "./syntax.ts";
import { compare, compareNumbers, numberOf, truthOf } from "./values.ts";

type Kind<K extends Expression["kind"]> = Extract<Expression, { readonly kind: K }>;

export function expressionCode(node: Expression, scope: Scope): Code {
  const { codes } = scope;
  switch (node.kind) {
    case "name":
    case "field":
    case "element":
      return readLvalue(node, scope);
    case "number": {
      const { value } = node;
      return codes.number(() => value);
    }
    case "string": {
      const { value } = node;
      return codes.text(() => value);
    }
    case "pattern": {
      const { record, patterns } = scope.machine;
      const pattern = patterns.of(node.source);
      return codes.truth(() => pattern.test(record.text));
    }
    case "assign":
      return assignment(node, scope);
    case "step":
      return step(node, scope);
    case "sign":
      return codes.combine([scope.expression(node.of)], ([of]) => codes.number(of.number));
    case "minus":
      return codes.combine([scope.expression(node.of)], ([of]) => codes.number(() => -of.number()));
    case "not":
      return codes.combine([scope.expression(node.of)], ([of]) => codes.truth(() => !of.truth()));
    case "arithmetic": {
      const apply = OPERATIONS[node.operator];
      return codes.combine([scope.expression(node.left), scope.expression(node.right)], ([left, right]) =>
        codes.number(() => apply(left.number(), right.number())),
      );
    }
    case "compare":
      return codes.combine([scope.expression(node.left), scope.expression(node.right)], ([left, right]) =>
        codes.truth(comparison(node.operator, left, right, scope)),
      );
    case "concat":
      return codes.combine([scope.expression(node.left), scope.expression(node.right)], ([left, right]) =>
        codes.text(() => left.text() + right.text()),
      );
    case "and":
    case "or":
      return logical(node, scope);
    case "match":
      return codes.combine([scope.expression(node.left), scope.expression(node.right)], ([left, right]) => {
        const pattern = scope.pattern(node.right, right);
        return node.negated
          ? codes.truth(() => !pattern().test(left.text()))
          : codes.truth(() => pattern().test(left.text()));
      });
    case "in":
      return codes.combine(
        node.subscripts.map((one) => scope.expression(one)),
        (parts) => {
          const [table, subscript] = [scope.table(node.table), subscriptOf(parts, scope)];
          return codes.truth(() => table().has(subscript()));
        },
      );
    case "choice":
      return choice(node, scope);
    case "call":
      return callCode(node, scope);
    case "builtin":
      return builtinCode(node, scope);
    case "getline":
      return getlineCode(node, scope);
    case "list":
      throw new AwkSyntaxError("syntax error at or near ,");
  }
}

function assignment({ place, operator, value }: Kind<"assign">, scope: Scope): Code {
  const { codes } = scope;
  if (place.kind === "name" && scope.isTable(place.name))
    throw new AwkSyntaxError(`illegal reference to array ${place.name}`);
  return codes.combine([...partsOf(place, scope), scope.expression(value)], (parts) => {
    const to = locationOf(place, parts.slice(0, -1), scope);
    const from = parts.at(-1)!;
    if (operator === undefined)
      return codes.value(() => {
        const key = to.key();
        const result = from.value();
        to.set(key, result);
        return result;
      });
    const apply = OPERATIONS[operator];
    return codes.number(() => {
      const key = to.key();
      // evaluate the right side first, because it may change the left
      const by = from.number();
      const result = apply(numberOf(to.get(key)), by);
      to.set(key, result);
      return result;
    });
  });
}

function step({ place, by, before }: Kind<"step">, scope: Scope): Code {
  const variable = variableOf(place, scope);
  if (variable !== undefined)
    return scope.codes.number(() => {
      const old = numberOf(variable.value);
      variable.value = old + by;
      return before ? old + by : old;
    });
  return scope.codes.combine(partsOf(place, scope), (parts) => {
    const at = locationOf(place, parts, scope);
    return scope.codes.number(() => {
      const key = at.key();
      const old = numberOf(at.get(key));
      at.set(key, old + by);
      return before ? old + by : old;
    });
  });
}

const OPERATIONS: Readonly<Record<Operator, (left: number, right: number) => number>> = {
  "+": (left, right) => left + right,
  "-": (left, right) => left - right,
  "*": (left, right) => left * right,
  "/": (left, right) => left / right,
  "%": (left, right) => left % right,
  "^": (left, right) => left ** right,
};

function comparison(operator: Comparison, left: Code, right: Code, scope: Scope): () => boolean {
  const { converted } = scope.machine.variables;
  const asTexts = left.type === "text" || right.type === "text";
  if (asTexts && operator === "==") return () => left.text() === right.text();
  if (asTexts && operator === "!=") return () => left.text() !== right.text();
  const order =
    left.type === "number" && right.type === "number"
      ? () => compareNumbers(left.number(), right.number())
      : () => compare(left.value(), right.value(), converted);
  switch (operator) {
    case "<":
      return () => order() < 0;
    case "<=":
      return () => order() <= 0;
    case "==":
      return () => order() === 0;
    case "!=":
      return () => order() !== 0;
    case ">":
      return () => order() > 0;
    case ">=":
      return () => order() >= 0;
  }
}

function logical(node: Kind<"and" | "or">, scope: Scope): Code {
  const { codes } = scope;
  const [left, right] = [scope.expression(node.left), scope.expression(node.right)];
  const decided = node.kind === "or";
  if (left.later === undefined && right.later === undefined)
    return decided
      ? codes.truth(() => left.truth() || right.truth())
      : codes.truth(() => left.truth() && right.truth());
  return codes.waiting(() =>
    after(evaluate(left), (first) =>
      truthOf(first) === decided ? Number(decided) : after(evaluate(right), (second) => Number(truthOf(second))),
    ),
  );
}

function choice(node: Kind<"choice">, scope: Scope): Code {
  const [test, yes, no] = [scope.expression(node.test), scope.expression(node.yes), scope.expression(node.no)];
  if (test.later === undefined && yes.later === undefined && no.later === undefined)
    return scope.codes.value(() => (test.truth() ? yes.value() : no.value()));
  return scope.codes.waiting(() => after(evaluate(test), (holds) => evaluate(truthOf(holds) ? yes : no)));
}
