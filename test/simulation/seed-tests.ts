/** Registers simulation seeds as tests. */
import { beforeAll, expect, it } from "vitest";
import { scenarioOf } from "./catalog.ts";
import type { Outcome } from "./run-seed.ts";
import { runSeeds } from "./runner.ts";

type Seed = Pick<Outcome, "scenario" | "seed">;

export const seedsFrom = (first: number, count: number): Seed[] =>
  Array.from({ length: count }, (_, index) => ({ scenario: scenarioOf(first + index), seed: first + index }));

/** Each test's title is the command that reproduces it. */
export function testSeeds(seeds: readonly Seed[]): void {
  const outcomes: Outcome[] = [];
  // One process runs all seeds, and the runner limits the CPU time of each seed.
  beforeAll(() => runSeeds(seeds, { processes: 1, onOutcome: (outcome) => void outcomes.push(outcome) }), 0);
  for (const [index, { scenario, seed }] of seeds.entries())
    it(`npm run simulate -- --scenario ${scenario} --from ${seed} --seeds 1`, () => {
      expect(outcomes[index]!.broken).toBeUndefined();
    });
}
