/**
 * Detects catastrophic backtracking, as in `(a+)+b`: JavaScript's engine would try all 2^n ways to split n characters
 * into groups, and cannot be interrupted. An expression is ambiguous in this sense if its automaton has two different
 * paths from a state back to itself on the same input.
 */
import type { Node } from "./tree.ts";

/** One state per character of the expression, and the successors of each state, listed once per path. */
interface Automaton {
  readonly sources: string[];
  readonly next: number[][];
}

interface Ends {
  readonly empty: boolean;
  readonly first: readonly number[];
  readonly last: readonly number[];
}

const NOTHING: Ends = { empty: true, first: [], last: [] };

/** A larger automaton is assumed ambiguous without analysis: the work grows with the fourth power of the states. */
const STATES_MAX = 100;

/** @param ignoresCase makes `(a|A)*` ambiguous too */
export function isAmbiguous(node: Node, ignoresCase = false): boolean {
  if (!loops(node, false)) return false;
  const automaton: Automaton = { sources: [], next: [] };
  build(node, automaton);
  const { next, sources } = automaton;
  if (sources.length > STATES_MAX) return true;
  const samples = Array.from({ length: 0xa0 }, (_, code) => String.fromCharCode(code)).concat("é", "日");
  const sets = sources.map((source) => {
    const pattern = new RegExp(`^${source}$`, ignoresCase ? "iu" : "u");
    return new Set(samples.filter((char) => pattern.test(char)));
  });
  const meet = sets.map((one) => sets.map((other) => [...one].some((char) => other.has(char))));
  return sources.some((_, state) => returnsTwice(state, next, meet));
}

/** Whether a repetition contains an alternation or another repetition. */
function loops(node: Node, within: boolean): boolean {
  if (node.kind === "group") return loops(node.of, within);
  if (node.kind === "repeat") return within || loops(node.of, node.max > 1);
  if (node.kind === "choice" && within) return true;
  return (node.kind === "sequence" || node.kind === "choice") && node.parts.some((part) => loops(part, within));
}

function build(node: Node, automaton: Automaton): Ends {
  const join = (last: readonly number[], first: readonly number[]): void => {
    for (const state of last) automaton.next[state]!.push(...first);
  };
  switch (node.kind) {
    case "one": {
      const state = automaton.sources.push(node.source) - 1;
      automaton.next.push([]);
      return { empty: false, first: [state], last: [state] };
    }
    case "edge":
      return NOTHING;
    case "group":
      return build(node.of, automaton);
    case "choice": {
      const parts = node.parts.map((part) => build(part, automaton));
      return {
        empty: parts.some(({ empty }) => empty),
        first: parts.flatMap(({ first }) => first),
        last: parts.flatMap(({ last }) => last),
      };
    }
    case "sequence":
      return node.parts.reduce<Ends>((before, part) => {
        const after = build(part, automaton);
        join(before.last, after.first);
        return {
          empty: before.empty && after.empty,
          first: before.empty ? [...before.first, ...after.first] : before.first,
          last: after.empty ? [...before.last, ...after.last] : after.last,
        };
      }, NOTHING);
    case "repeat": {
      const inner = build(node.of, automaton);
      if (node.max > 1) join(inner.last, inner.first);
      return { ...inner, empty: inner.empty || node.min === 0 };
    }
  }
}

/** Follows two paths from `state` over the same input, and checks whether they diverge and both return to `state`. */
function returnsTwice(
  state: number,
  next: readonly (readonly number[])[],
  meet: readonly (readonly boolean[])[],
): boolean {
  const seen = new Set<number>();
  const waiting: [one: number, other: number, parted: boolean][] = [[state, state, false]];
  for (let pair = waiting.pop(); pair !== undefined; pair = waiting.pop()) {
    const [one, other, parted] = pair;
    for (const [way, left] of next[one]!.entries()) {
      for (const [otherWay, right] of next[other]!.entries()) {
        if (!meet[left]![right]!) continue;
        const apart = parted || left !== right || (one === other && way !== otherWay);
        if (apart && left === state && right === state) return true;
        const name = 2 * (left * next.length + right) + Number(apart);
        if (!seen.has(name)) waiting.push([left, right, apart]);
        seen.add(name);
      }
    }
  }
  return false;
}
