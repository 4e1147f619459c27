/**
 * Checks whether a history is linearizable: whether its operations have a total order that the model allows, in which
 * no operation precedes one that returned before it was called. Uses Wing and Gong's search (Testing and verifying
 * concurrent objects, 1993) with Lowe's memoization of configurations (Testing for linearizability, 2017). An operation
 * with an unknown outcome may take effect at any time after its call, or never; taking effect last, unobserved, is
 * equivalent to never.
 */
import type { Operation } from "./history.ts";

export interface Model<State, Input, Output> {
  readonly initial: State;
  /**
   * @param output undefined if unknown, in which case any output is allowed
   * @returns the next state, or undefined if the model does not allow the operation
   */
  step(state: State, input: Input, output: Output | undefined): State | undefined;
  /** Serializes a state; equal states give equal strings. */
  textOf(state: State): string;
}

export type Verdict<State, Input, Output> =
  | { readonly kind: "linearizable"; readonly order: readonly Operation<Input, Output>[] }
  | {
      readonly kind: "violation";
      /** the longest linearization found, its state, and the operations that must come next but cannot */
      readonly order: readonly Operation<Input, Output>[];
      readonly state: State;
      readonly stuck: readonly Operation<Input, Output>[];
    }
  /** the step limit was reached without a verdict */
  | { readonly kind: "undecided" };

/** A call or a return in the doubly linked list of remaining events, in time order. */
interface Entry {
  readonly operation: number;
  readonly isCall: boolean;
  /** for a call: its return */
  readonly match: Entry | undefined;
  previous: Entry;
  next: Entry | undefined;
}

/** A search frame: one more linearized operation, and the untried candidates for the next one. */
interface Frame<State> {
  readonly state: State;
  /** the last linearized operation; -1 at the start */
  readonly operation: number;
  /** its call, if its outcome is known */
  readonly call: Entry | undefined;
  /** bit set of the linearized operations whose outcome is unknown */
  readonly unknownDone: bigint;
  nextKnown: Entry | undefined;
  nextUnknown: number;
}

/**
 * Operations with a known outcome are tried first. One with an unknown outcome is linearized only where it changes the
 * state and the following operation needs it. Of two paths to the same state, only the one that uses fewer unknown
 * operations is explored.
 * @param stepsMax the search gives up after this many attempts to linearize an operation
 */
export function check<State, Input, Output>(
  model: Model<State, Input, Output>,
  operations: readonly Operation<Input, Output>[],
  stepsMax = 5_000_000,
): Verdict<State, Input, Output> {
  const unknown = operations.flatMap(({ returned }, at) => (returned === Infinity ? [at] : []));
  const head = listOf(operations);
  const done = new Uint32Array(Math.ceil(operations.length / 32));
  const seen = new Map<string, bigint[]>();
  const frames: Frame<State>[] = [
    { state: model.initial, operation: -1, call: undefined, unknownDone: 0n, nextKnown: head.next, nextUnknown: 0 },
  ];
  const step = (state: State, at: number): State | undefined => {
    const { input, output, returned } = operations[at]!;
    return model.step(state, input, returned === Infinity ? undefined : output);
  };
  /** @returns whether `at` can be linearized next and leads to an unvisited configuration */
  const extend = (frame: Frame<State>, at: number, call: Entry | undefined): boolean => {
    const after = step(frame.state, at);
    if (after === undefined) return false;
    const text = model.textOf(after);
    if (call === undefined && text === model.textOf(frame.state)) return false;
    const before = frames.at(-2);
    if (before !== undefined && frame.operation >= 0 && frame.call === undefined) {
      const without = step(before.state, at);
      if (without !== undefined && model.textOf(without) === text) return false;
    }
    const unknownDone =
      call === undefined ? frame.unknownDone | (1n << BigInt(unknown.indexOf(at))) : frame.unknownDone;
    if (call !== undefined) flip(done, at);
    const configuration = `${done.join()} ${text}`;
    const ways = seen.get(configuration);
    if (ways?.some((way) => (way & unknownDone) === way) === true) {
      if (call !== undefined) flip(done, at);
      return false;
    }
    if (ways === undefined) seen.set(configuration, [unknownDone]);
    else ways.push(unknownDone);
    if (call !== undefined) lift(call);
    frames.push({ state: after, operation: at, call, unknownDone, nextKnown: head.next, nextUnknown: 0 });
    return true;
  };
  const orderOf = (): number[] => frames.slice(1).map(({ operation }) => operation);
  let longest: { readonly order: readonly number[]; readonly state: State; readonly known: number } | undefined;
  let known = 0;
  for (let steps = 0; steps < stepsMax; steps++) {
    if (head.next === undefined) return { kind: "linearizable", order: orderOf().map((at) => operations[at]!) };
    const frame = frames.at(-1)!;
    const entry = frame.nextKnown;
    if (entry?.isCall === true) {
      frame.nextKnown = entry.next;
      if (extend(frame, entry.operation, entry)) known++;
      continue;
    }
    // the operation that returns here must precede every later call, but could not be linearized
    const at = unknown[frame.nextUnknown];
    if (at !== undefined && operations[at]!.called < operations[entry!.operation]!.returned) {
      const taken = (frame.unknownDone >> BigInt(frame.nextUnknown)) & 1n;
      frame.nextUnknown++;
      if (taken === 0n) extend(frame, at, undefined);
      continue;
    }
    if (longest === undefined || known > longest.known) longest = { order: orderOf(), state: frame.state, known };
    frames.pop();
    if (frames.length === 0) return violation(operations, longest);
    if (frame.call === undefined) continue;
    known--;
    flip(done, frame.operation);
    unlift(frame.call);
  }
  return { kind: "undecided" };
}

function violation<State, Input, Output>(
  operations: readonly Operation<Input, Output>[],
  longest: { readonly order: readonly number[]; readonly state: State },
): Verdict<State, Input, Output> {
  const ordered = new Set(longest.order);
  const rest = operations.filter((_, at) => !ordered.has(at));
  const firstReturn = Math.min(...rest.map(({ returned }) => returned));
  return {
    kind: "violation",
    order: longest.order.map((at) => operations[at]!),
    state: longest.state,
    stuck: rest.filter(({ called }) => called < firstReturn),
  };
}

/** Lists the operations with a known outcome, in time order. */
function listOf<Input, Output>(operations: readonly Operation<Input, Output>[]): Entry {
  const events = operations
    .flatMap(({ called, returned }, operation) => [
      { time: called, operation, isCall: true },
      { time: returned, operation, isCall: false },
    ])
    .filter(({ operation }) => operations[operation]!.returned !== Infinity);
  events.sort((left, right) => right.time - left.time);
  const returns = new Map<number, Entry>();
  const head = { operation: -1, match: undefined, isCall: false, next: undefined } as unknown as Entry;
  let next: Entry | undefined;
  for (const { operation, isCall } of events) {
    const entry: Entry = {
      operation,
      isCall,
      match: isCall ? returns.get(operation) : undefined,
      previous: head,
      next,
    };
    if (!isCall) returns.set(operation, entry);
    if (next !== undefined) next.previous = entry;
    next = entry;
  }
  head.next = next;
  return head;
}

function flip(bits: Uint32Array, at: number): void {
  bits[at >>> 5]! ^= 1 << (at & 31);
}

/** Unlinks a call and its return. They keep their own links, so that they can be reinserted. */
function lift(call: Entry): void {
  unlink(call);
  unlink(call.match!);
}

function unlift(call: Entry): void {
  relink(call.match!);
  relink(call);
}

function unlink(entry: Entry): void {
  entry.previous.next = entry.next;
  if (entry.next !== undefined) entry.next.previous = entry.previous;
}

function relink(entry: Entry): void {
  entry.previous.next = entry;
  if (entry.next !== undefined) entry.next.previous = entry;
}
