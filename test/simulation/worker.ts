/** The worker process. `runner.ts` bundles it, with or without a reintroduced bug, and sends it one seed at a time. */
import { runSeed } from "./run-seed.ts";

export interface SeedRequest {
  readonly scenario: string;
  readonly seed: number;
  readonly verbose: boolean;
  readonly record?: string | undefined;
}

process.on("message", ({ scenario, seed, ...options }: SeedRequest) => {
  void runSeed(scenario, seed, options).then(
    (outcome) => process.send!(outcome),
    (error: Error) => {
      console.error(error);
      process.exit(1);
    },
  );
});
