/** Reads and assigns variables, fields and array elements. */
import type { Code } from "./code.ts";
import { AwkError } from "./errors.ts";
import type { Scope } from "./scope.ts";
import { type Lvalue, AwkSyntaxError } from "./syntax.ts";
import { numberOf, type Table, type Value } from "./values.ts";
import type { Variable } from "./variables.ts";

type Key = number | string;

/** An lvalue whose index or subscripts are evaluated once for both reading and writing. */
export interface Location {
  key(): Key;
  get(key: Key): Value;
  set(key: Key, value: Value): void;
}

/** The subscripts or the field index of an lvalue. */
export function partsOf(place: Lvalue, scope: Scope): readonly Code[] {
  if (place.kind === "name") return [];
  return place.kind === "field"
    ? [scope.expression(place.index)]
    : place.subscripts.map((one) => scope.expression(one));
}

/** @param parts the result of `partsOf`, all synchronous */
export function locationOf(place: Lvalue, parts: readonly Code[], scope: Scope): Location {
  const { machine } = scope;
  const { record } = machine;
  if (place.kind === "field") {
    const index = parts[0]!;
    return {
      key: () => fieldIndex(index.number()),
      get: (key) => record.value(key as number),
      set: (key, value) => record.setField(key as number, value),
    };
  }
  if (place.kind === "element") {
    const table = scope.table(place.table);
    return {
      key: subscriptOf(parts, scope),
      get: (key) => elementOf(table(), key as string),
      set: (key, value) => table().set(key as string, value),
    };
  }
  const key = (): Key => 0;
  if (place.name === "NF")
    return { key, get: () => record.count, set: (_, value) => (record.count = fieldIndex(numberOf(value))) };
  const local = scope.localOf(place.name);
  if (local >= 0)
    return { key, get: () => machine.frame.values[local], set: (_, value) => (machine.frame.values[local] = value) };
  const variable = machine.variables.variable(place.name);
  return { key, get: () => variable.value, set: (_, value) => (variable.value = value) };
}

/** The variable itself if the lvalue is a plain one. This is the fast path for loop counters. */
export function variableOf(place: Lvalue, scope: Scope): Variable | undefined {
  return place.kind === "name" && place.name !== "NF" && scope.localOf(place.name) < 0
    ? scope.machine.variables.variable(place.name)
    : undefined;
}

export function readLvalue(place: Lvalue, scope: Scope): Code {
  const { codes, machine } = scope;
  const { record } = machine;
  if (place.kind === "element")
    return codes.combine(partsOf(place, scope), (parts) => {
      const [table, subscript] = [scope.table(place.table), subscriptOf(parts, scope)];
      return codes.value(() => elementOf(table(), subscript()));
    });
  if (place.kind === "field")
    return codes.combine([scope.expression(place.index)], ([index]) => {
      const at =
        place.index.kind === "number"
          ? constant(fieldIndex(place.index.value))
          : (): number => fieldIndex(index.number());
      return {
        ...codes.value(() => record.value(at())),
        number: () => record.number(at()),
        text: () => record.field(at()),
      };
    });
  if (place.name === "NF") return codes.number(() => record.count);
  if (scope.isTable(place.name)) throw new AwkSyntaxError(`illegal reference to array ${place.name}`);
  const local = scope.localOf(place.name);
  if (local >= 0) return codes.value(() => machine.frame.values[local]);
  const variable = machine.variables.variable(place.name);
  return codes.value(() => variable.value);
}

const constant =
  (value: number): (() => number) =>
  () =>
    value;

function fieldIndex(index: number): number {
  const whole = Math.trunc(index);
  if (whole < 0) throw new AwkError(`run time error: negative field index $${whole}`);
  if (whole > FIELDS_MAX) throw new AwkError(`run time error: field index ${whole} is too big`);
  return whole;
}

/** `$1e9 = 1` would exhaust memory. */
const FIELDS_MAX = 10_000_000;

export function subscriptOf(parts: readonly Code[], scope: Scope): () => string {
  const [only] = parts;
  if (parts.length === 1) return only!.text;
  const { SUBSEP, textOf } = scope.machine.variables;
  return () => parts.map((part) => part.text()).join(textOf(SUBSEP.value));
}

/** Referencing an element creates it. */
function elementOf(table: Table, key: string): Value {
  const value = table.get(key);
  if (value === undefined && !table.has(key)) table.set(key, undefined);
  return value;
}
