/** Evaluates the compares of a transaction on keys that may be only partly known. */
import {
  type Compare,
  Compare_CompareResult as Result,
  Compare_CompareTarget as Target,
} from "../../../base/proto/gen/etcdserverpb.ts";
import { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { agrees } from "../../../etcd/apply/compare.ts";
import { type KeyState, type KeyStates, SOME_VERSION, type Version } from "./key-states.ts";

export type ReadValue = (value: NonNullable<Version["value"]>) => Buffer;

const ABSENT = KeyValue.create();

/** @returns undefined if that is not known */
export function comparesHold(compares: readonly Compare[], states: KeyStates, read: ReadValue): boolean | undefined {
  return allHold(compares.map((compare) => holds(compare, states, read)));
}

function allHold(results: readonly (boolean | undefined)[]): boolean | undefined {
  return results.includes(false) ? false : results.includes(undefined) ? undefined : true;
}

function holds(compare: Compare, states: KeyStates, read: ReadValue): boolean | undefined {
  if (compare.rangeEnd.length === 0) {
    const state = states.get(states.keyOf(compare.key));
    if (state !== "absent") return state === "unknown" ? undefined : holdsFor(compare, state, read);
  }
  const present = states
    .keysIn(compare)
    .map((key) => states.get(key))
    .filter((state) => state !== "absent");
  const results = present.map((state) => (state === "unknown" ? undefined : holdsFor(compare, state, read)));
  if (states.mayHaveUnnamed(compare)) results.push(undefined);
  return results.length > 0 ? allHold(results) : compare.target !== Target.VALUE && agrees(compare, ABSENT);
}

function holdsFor(compare: Compare, state: Version, read: ReadValue): boolean | undefined {
  const { lease, value } = state;
  if (compare.target === Target.VALUE) return value && agrees(compare, { ...ABSENT, value: read(value) });
  if (compare.target === Target.LEASE) return lease === undefined ? undefined : agrees(compare, { ...ABSENT, lease });
  const known =
    compare.target === Target.MOD
      ? state.revision
      : compare.target === Target.CREATE
        ? state.creation?.revision
        : state.version;
  // Each of these is at least 1 for a key that exists, which decides a comparison with 0.
  if (known === undefined && operandOf(compare) > 0) return undefined;
  const number = known ?? 1;
  return agrees(compare, { ...ABSENT, modRevision: number, createRevision: number, version: number });
}

const operandOf = ({ modRevision, createRevision, version }: Compare): number =>
  modRevision ?? createRevision ?? version ?? 0;

/** What else is known about a key if a compare on it holds. */
export function stateIfHolds(compare: Compare, state: KeyState): KeyState {
  const isNumber = [Target.MOD, Target.CREATE, Target.VERSION].some((target) => target === compare.target);
  if (!isNumber || compare.result !== Result.EQUAL || compare.rangeEnd.length > 0 || state === "absent") return state;
  const operand = operandOf(compare);
  if (operand === 0) return "absent";
  const known = state === "unknown" ? SOME_VERSION : state;
  if (compare.target === Target.MOD) return { ...known, revision: operand };
  return compare.target === Target.CREATE
    ? { ...known, creation: { revision: operand } }
    : { ...known, version: operand };
}
