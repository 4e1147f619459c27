/**
 * awk's built-in functions. Pure functions are listed in a table; the others need access to their argument expressions.
 */
import { after, type Code, type Later } from "./code.ts";
import { characters, charactersBefore, lengthOf } from "./characters.ts";
import { AwkError } from "./errors.ts";
import type { Runtime } from "./runtime.ts";
import { entriesOf } from "./order.ts";
import { locationOf, partsOf } from "./lvalues.ts";
import { FormatError, formatted } from "./printf.ts";
import type { Scope } from "./scope.ts";
import { splitterOf } from "./splitter.ts";
import { replacementOf, substitute } from "./substitution.ts";
import { type Expression, type Lvalue, AwkSyntaxError } from "./syntax.ts";
import { CALCULATIONS, TEXTS, TIMES } from "./pure-functions.ts";
import { inputValue, type Table, type Value } from "./values.ts";

type Call = Extract<Expression, { readonly kind: "builtin" }>;
type Maker = (call: Call, scope: Scope) => Code;

const RECORD: Lvalue = { kind: "field", index: { kind: "number", value: 0 } };

export function builtinCode(call: Call, scope: Scope): Code {
  const { name, values } = call;
  const [least, most] = COUNTS[name] ?? [1, 1];
  if (values.length < least || values.length > most)
    throw new AwkSyntaxError(`line ${call.line}: wrong number of arguments in call to ${name}`);
  const special = SPECIAL[name];
  if (special !== undefined) return special(call, scope);
  const { codes } = scope;
  const parts = values.map((value) => scope.expression(value));
  const calculation = CALCULATIONS[name];
  if (calculation !== undefined)
    return codes.combine(parts, ([first, second]) =>
      codes.number(
        second === undefined
          ? () => calculation(first!.number(), 0)
          : () => calculation(first!.number(), second.number()),
      ),
    );
  const text = TEXTS[name];
  if (text !== undefined) return codes.combine(parts, ([only]) => codes.text(() => text(only!.text())));
  const time = TIMES[name]!;
  return codes.combine(parts, (ready) => codes.value(() => time(ready.map((part) => part.value()))));
}

/** The number of arguments of each function. Unlisted functions take one. */
const COUNTS: Readonly<Record<string, readonly [least: number, most: number]>> = {
  and: [2, 2],
  asort: [1, 2],
  asorti: [1, 2],
  atan2: [2, 2],
  fflush: [0, 1],
  gensub: [3, 4],
  gsub: [2, 3],
  index: [2, 2],
  length: [0, 1],
  lshift: [2, 2],
  match: [2, 3],
  mktime: [1, 2],
  or: [2, 2],
  rand: [0, 0],
  rshift: [2, 2],
  split: [2, 3],
  sprintf: [1, Infinity],
  srand: [0, 1],
  strftime: [0, 3],
  sub: [2, 3],
  substr: [2, 3],
  systime: [0, 0],
  xor: [2, 2],
};

const SPECIAL: Readonly<Record<string, Maker>> = {
  length: ({ values: [value] }, scope) => {
    const { codes } = scope;
    if (value?.kind === "name" && scope.isTable(value.name)) {
      const table = scope.table(value.name);
      return codes.number(() => table().size);
    }
    return codes.combine([scope.expression(value ?? RECORD)], ([text]) => codes.number(() => lengthOf(text.text())));
  },

  index: ({ values }, scope) =>
    scope.codes.combine([scope.expression(values[0]!), scope.expression(values[1]!)], ([text, part]) =>
      scope.codes.number(() => {
        const whole = text.text();
        return charactersBefore(whole, whole.indexOf(part.text())) + 1;
      }),
    ),

  substr: ({ values }, scope) =>
    scope.codes.combine(
      values.map((value) => scope.expression(value)),
      ([text, start, length]) =>
        scope.codes.text(() => {
          const whole = text!.text();
          // a start before the first character does not reduce the length: scripts use `substr($0, 0, 8)`
          const from = Math.max(0, Math.trunc(start!.number()) - 1);
          const to = length === undefined ? Infinity : from + Math.trunc(length.number());
          // a NaN position gives an empty string
          return to > from ? characters(whole, from, to) : "";
        }),
    ),

  split: ({ values: [text, into, separator], line }, scope) => {
    const { codes, machine } = scope;
    const table = tableOf(into, line, scope);
    return codes.combine(
      [scope.expression(text!), ...(separator === undefined ? [] : [scope.expression(separator)])],
      ([whole, given]) =>
        codes.number(() => {
          const source = whole!.text();
          const splitter =
            given === undefined
              ? machine.splitterFor(machine.variables.FS.value)
              : separator!.kind === "pattern"
                ? splitterOf(asExpression(separator!.source), machine.patterns, false)
                : splitterOf(given.text(), machine.patterns, false);
          return fill(table(), splitter(source));
        }),
    );
  },

  match: ({ values: [text, sought, groups], line }, scope) => {
    const { codes, machine } = scope;
    const { RSTART, RLENGTH } = machine.variables;
    const table = groups === undefined ? undefined : tableOf(groups, line, scope);
    return codes.combine([scope.expression(text!), scope.expression(sought!)], ([whole, code]) => {
      const patternOf = scope.pattern(sought!, code);
      return codes.number(() => {
        const [source, pattern] = [whole.text(), patternOf()];
        const start = pattern.find(source, 0);
        const { end } = pattern;
        RSTART.value = start < 0 ? 0 : charactersBefore(source, start) + 1;
        RLENGTH.value = start < 0 ? -1 : lengthOf(source.slice(start, end));
        if (table !== undefined) fill(table(), start < 0 ? [] : pattern.groups(source, start, end), 0);
        return RSTART.value;
      });
    });
  },

  sub: (call, scope) => substitution(call, scope, 1),
  gsub: (call, scope) => substitution(call, scope, 0),

  gensub: ({ values: [sought, by, which, target] }, scope) => {
    const { codes } = scope;
    return codes.combine(
      [scope.expression(sought!), scope.expression(by!), scope.expression(which!), scope.expression(target ?? RECORD)],
      (parts) => {
        const [code, replacement, count, text] = parts;
        const pattern = scope.pattern(sought!, code);
        return codes.text(() => {
          const all = /^[gG]/.test(count.text());
          return substitute(
            text.text(),
            pattern(),
            replacementOf(replacement.text(), true),
            all ? 0 : Math.max(1, Math.trunc(count.number())),
          ).text;
        });
      },
    );
  },

  asort: (call, scope) => sorting(call, scope, "@val_type", ([, value]) => value),
  asorti: (call, scope) => sorting(call, scope, "@ind_str", ([key]) => key),

  sprintf: ({ values }, scope) =>
    scope.codes.combine(
      values.map((value) => scope.expression(value)),
      ([format, ...rest]) => scope.codes.text(() => formattedBy(scope.machine, "sprintf", format!, rest)),
    ),

  rand: (_, { codes, machine }) => codes.number(() => machine.random.next()),

  srand: ({ values: [seed] }, scope) =>
    scope.codes.combine(seed === undefined ? [] : [scope.expression(seed)], ([given]) =>
      scope.codes.number(() => scope.machine.random.sow(given?.number() ?? Math.floor(Date.now() / 1000))),
    ),

  close: ({ values }, scope) =>
    named(values, scope, ({ outputs, inputs }, name) => {
      const [written, read] = [outputs.close(name), inputs.close(name)];
      return written ?? read ?? -1;
    }),

  system: ({ values }, scope) =>
    named(values, scope, ({ io, outputs }, line) => {
      outputs.flushAll();
      return io.spawn?.(["sh", "-c", line], {}) ?? -1;
    }),

  fflush: ({ values }, scope) => {
    const { codes, machine } = scope;
    const { outputs } = machine;
    return codes.combine(
      values.map((value) => scope.expression(value)),
      ([name]) =>
        codes.number(() => {
          const text = name?.text() ?? "";
          if (text !== "") return outputs.flush(text) ? 0 : -1;
          outputs.flushAll();
          return 0;
        }),
    );
  },
};

/** A function with one string argument that may have to wait for a command. */
function named(
  values: readonly Expression[],
  scope: Scope,
  run: (machine: Runtime, text: string) => Later<number>,
): Code {
  const { codes, machine } = scope;
  return codes.combine([scope.expression(values[0]!)], ([text]) =>
    codes.waiting(() => after(run(machine, text.text()), (code): Later<Value> => (machine.pace.check(), code))),
  );
}

function tableOf(value: Expression | undefined, line: number, scope: Scope): () => Table {
  if (value?.kind !== "name") throw new AwkSyntaxError(`line ${line}: an array is required here`);
  return scope.table(value.name);
}

function fill(table: Table, texts: readonly string[], first = 1): number {
  table.clear();
  for (let at = 0; at < texts.length; at++) table.set(String(at + first), inputValue(texts[at]!));
  return texts.length;
}

/** Stores the `part` of each entry, in sorted order, in the second array or back in the first. */
function sorting(
  { values: [from, into], line }: Call,
  scope: Scope,
  order: string,
  part: (entry: readonly [string, Value]) => Value,
): Code {
  const source = tableOf(from, line, scope);
  const target = into === undefined ? source : tableOf(into, line, scope);
  return scope.codes.number(() => {
    const sorted = entriesOf(source(), order, scope.machine.variables.textOf).map(part);
    target().clear();
    for (const [at, value] of sorted.entries()) target().set(String(at + 1), value);
    return sorted.length;
  });
}

/** `/ /` and `/|/` are regular expressions, not literal single-character separators. */
function asExpression(source: string): string {
  return source.length === 1 ? `(${source})` : source;
}

function substitution({ values: [sought, by, target] }: Call, scope: Scope, which: number): Code {
  const { codes } = scope;
  // a target that is not an lvalue is searched but not changed
  const place =
    target === undefined
      ? RECORD
      : target.kind === "name" || target.kind === "field" || target.kind === "element"
        ? target
        : undefined;
  const where = place === undefined ? [scope.expression(target!)] : partsOf(place, scope);
  return codes.combine([scope.expression(sought!), scope.expression(by!), ...where], (parts) => {
    const pattern = scope.pattern(sought!, parts[0]!);
    const rest = parts.slice(2);
    const at = place === undefined ? undefined : locationOf(place, rest, scope);
    const { textOf } = scope.machine.variables;
    return codes.number(() => {
      const found = pattern();
      const replacement = replacementOf(parts[1]!.text(), false);
      const key = at?.key();
      const changed = substitute(at === undefined ? rest[0]!.text() : textOf(at.get(key!)), found, replacement, which);
      if (changed.count > 0) at?.set(key!, changed.text);
      return changed.count;
    });
  });
}

/** The implementation of printf and sprintf. */
export function formattedBy({ variables }: Runtime, name: string, format: Code, values: readonly Code[]): string {
  const text = format.text();
  try {
    return formatted(
      text,
      values.map((value) => value.value()),
      variables.textOf,
    );
  } catch (error) {
    if (!(error instanceof FormatError)) throw error;
    throw new AwkError(`run time error: not enough arguments passed to ${name}("${text}")`, { cause: error });
  }
}
