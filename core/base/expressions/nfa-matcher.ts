/**
 * Matches a regular expression in time linear in the input: all paths through the automaton are followed at once, and
 * when two paths reach the same state only the first continues (Thompson's NFA simulation, with Pike's capture groups).
 */
import { ExpressionError } from "./expression-error.ts";
import type { Node } from "./tree.ts";

/** The start and end offsets of a match, then those of each group; -1 for a group that did not participate. */
export type Bounds = readonly number[];

type Step =
  | { readonly kind: "one" | "edge"; readonly pattern: RegExp; readonly next: Step; seen: number }
  | { readonly kind: "mark"; readonly bound: number; readonly next: Step; seen: number }
  /** the preferred alternative is last */
  | { readonly kind: "fork"; readonly ways: Step[]; seen: number }
  /**
   * ends an optional repetition, which must consume a character: it passes only if its fork was not visited at this
   * position
   */
  | { readonly kind: "since"; readonly fork: Step; readonly next: Step; seen: number }
  | { readonly kind: "end"; seen: number };

interface Way {
  readonly step: Step;
  readonly bounds: Bounds;
}

/** A counted repetition is unrolled, so each iteration adds steps. */
const STEPS_MAX = 200_000;

export class NfaMatcher {
  private readonly patterns = new Map<string, RegExp>();
  private readonly numbers = new Map<Node, number>();
  private readonly first: Step;
  private steps = 0;
  /** counts positions across all inputs, so `seen` never needs clearing */
  private round = 0;

  /**
   * @param flags applied to every part
   * @throws ExpressionError
   */
  constructor(
    node: Node,
    private readonly flags: string,
  ) {
    this.numberGroups(node);
    this.first = this.stepsOf(node, { kind: "end", seen: 0 });
  }

  /** The leftmost-longest match at or after `from`. @param only the match must start at `from` */
  find(text: string, from: number, only = false): Bounds | undefined {
    const unset = Array.from({ length: 2 * this.numbers.size + 1 }, () => -1);
    let best: Bounds | undefined;
    let arrived: Way[] = [];
    for (let at = from, width = 1; at <= text.length; at += width) {
      if (best === undefined && (at === from || !only)) arrived.push({ step: this.first, bounds: [at, ...unset] });
      if (arrived.length === 0) break;
      width = this.flags.includes("u") && (text.codePointAt(at) ?? 0) > 0xffff ? 2 : 1;
      const round = ++this.round;
      const open = arrived.reverse();
      arrived = [];
      for (let way = open.pop(); way !== undefined; way = open.pop()) {
        const { step, bounds } = way;
        if (step.seen === round || (best !== undefined && bounds[0]! > best[0]!)) continue;
        step.seen = round;
        if (step.kind === "end") best = bounds.with(1, at);
        else if (step.kind === "mark") open.push({ step: step.next, bounds: bounds.with(step.bound, at) });
        else if (step.kind === "fork") for (const next of step.ways) open.push({ step: next, bounds });
        else if (step.kind === "since") {
          if (step.fork.seen !== round) open.push({ step: step.next, bounds });
        } else {
          step.pattern.lastIndex = at;
          if (step.pattern.test(text)) (step.kind === "edge" ? open : arrived).push({ step: step.next, bounds });
        }
      }
    }
    return best;
  }

  private numberGroups(node: Node): void {
    if (node.kind === "group") this.numbers.set(node, this.numbers.size + 1);
    for (const inner of "parts" in node ? node.parts : "of" in node ? [node.of] : []) this.numberGroups(inner);
  }

  /** @param next the step that follows the node */
  private stepsOf(node: Node, next: Step): Step {
    if (++this.steps > STEPS_MAX) throw new ExpressionError("Regular expression too big");
    switch (node.kind) {
      case "one":
      case "edge":
        return { kind: node.kind, pattern: this.single(node.source), next, seen: 0 };
      case "group": {
        const bound = 2 * this.numbers.get(node)!;
        return {
          kind: "mark",
          bound,
          next: this.stepsOf(node.of, { kind: "mark", bound: bound + 1, next, seen: 0 }),
          seen: 0,
        };
      }
      case "sequence":
        return node.parts.reduceRight((after, part) => this.stepsOf(part, after), next);
      case "choice":
        return { kind: "fork", ways: node.parts.map((part) => this.stepsOf(part, next)).reverse(), seen: 0 };
      case "repeat":
        return this.repetitions(node, next);
    }
  }

  private repetitions({ of, min, max }: Extract<Node, { kind: "repeat" }>, next: Step): Step {
    let step = next;
    for (let left = max === Infinity ? 1 : max - min; left > 0; left--) {
      const ways = [next];
      const fork: Step = { kind: "fork", ways, seen: 0 };
      ways.push(this.stepsOf(of, max === Infinity ? fork : { kind: "since", fork, next: step, seen: 0 }));
      step = fork;
    }
    for (let count = 0; count < min; count++) step = this.stepsOf(of, step);
    return step;
  }

  private single(source: string): RegExp {
    let pattern = this.patterns.get(source);
    if (pattern === undefined) {
      pattern = new RegExp(source, `y${this.flags}`);
      this.patterns.set(source, pattern);
    }
    return pattern;
  }
}

/** The matched text, followed by the text of each group. */
export function partsOf(text: string, bounds: Bounds): (string | undefined)[] {
  return Array.from({ length: bounds.length / 2 }, (_, group) =>
    bounds[2 * group]! < 0 ? undefined : text.slice(bounds[2 * group], bounds[2 * group + 1]),
  );
}
