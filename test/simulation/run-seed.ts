/** Runs one seed from start to finish. */
import { Violation } from "./checkers/violation.ts";
import { Recording } from "./recording.ts";
import type { Scenario } from "./scenarios/scenario.ts";
import { Simulation } from "./simulation.ts";

export interface SeedOptions {
  readonly verbose?: boolean;
  /** path at which to save a recording that the UI can open */
  readonly record?: string | undefined;
}

export interface Outcome {
  readonly scenario: string;
  readonly seed: number;
  /** undefined: all invariants held */
  readonly broken: { readonly promise: string; readonly detail: string } | undefined;
  readonly events: number;
  readonly simulatedMs: number;
  /** requests that were answered */
  readonly answered: number;
  /** equal for equal runs */
  readonly digest: string;
}

export async function runSeed(name: string, seed: number, options: SeedOptions = {}): Promise<Outcome> {
  const { scenario } = (await import(`./scenarios/${name}.ts`)) as { readonly scenario: Scenario };
  const recording = options.record === undefined ? undefined : new Recording();
  const sim = new Simulation(seed, { verbose: options.verbose === true, listener: recording });
  recording?.begin(sim.world);
  let broken: Outcome["broken"];
  // an uncaught error would crash a real process
  const uncaught = (error: Error): void =>
    sim.break(new Violation("no healthy member exits", `uncaught ${error.stack ?? error.message}`));
  process.on("unhandledRejection", uncaught);
  process.on("uncaughtException", uncaught);
  try {
    await scenario.run(sim);
    await sim.finish();
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    broken = { promise: error.promise, detail: error.detail };
    sim.world.note(undefined, error.message);
  } finally {
    await sim.world.end();
    process.off("unhandledRejection", uncaught);
    process.off("uncaughtException", uncaught);
  }
  await recording?.save(
    options.record!,
    `${name} ${seed}`,
    broken === undefined ? "all invariants held" : `${broken.promise}: ${broken.detail}`,
  );
  const { world, history } = sim;
  return {
    scenario: name,
    seed,
    broken,
    events: world.steps,
    simulatedMs: world.timeline.now,
    answered: history.answered,
    digest: world.digest.text,
  };
}
