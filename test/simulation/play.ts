/** One seed from beginning to end. */
import { Violation } from "./checkers/violation.ts";
import { Recording } from "./recording.ts";
import type { Scene } from "./scenarios/scene.ts";
import { Stage } from "./stage.ts";

export interface PlayOptions {
  readonly verbose?: boolean;
  /** where a recording of it is to lie, for the window */
  readonly record?: string | undefined;
}

export interface Outcome {
  readonly scene: string;
  readonly seed: number;
  /** undefined: every promise was kept */
  readonly broken: { readonly promise: string; readonly detail: string } | undefined;
  readonly events: number;
  readonly simulatedMs: number;
  /** requests that were answered */
  readonly answered: number;
  /** equal for equal runs */
  readonly digest: string;
}

export async function play(name: string, seed: number, options: PlayOptions = {}): Promise<Outcome> {
  const { scene } = (await import(`./scenarios/${name}.ts`)) as { readonly scene: Scene };
  const recording = options.record === undefined ? undefined : new Recording();
  const stage = new Stage(seed, { verbose: options.verbose === true, onlooker: recording });
  recording?.begin(stage.world);
  let broken: Outcome["broken"];
  // what nobody catches ends a real process
  const uncaught = (error: Error): void =>
    stage.break(new Violation("no healthy member ends", `uncaught ${error.stack ?? error.message}`));
  process.on("unhandledRejection", uncaught);
  process.on("uncaughtException", uncaught);
  try {
    await scene.play(stage);
    await stage.finish();
  } catch (error) {
    if (!(error instanceof Violation)) throw error;
    broken = { promise: error.promise, detail: error.detail };
    stage.world.note(undefined, error.message);
  } finally {
    await stage.world.end();
    process.off("unhandledRejection", uncaught);
    process.off("uncaughtException", uncaught);
  }
  await recording?.save(
    options.record!,
    `${name} ${seed}`,
    broken === undefined ? "every promise was kept" : `${broken.promise}: ${broken.detail}`,
  );
  const { world, history } = stage;
  return {
    scene: name,
    seed,
    broken,
    events: world.steps,
    simulatedMs: world.timeline.now,
    answered: history.answered,
    digest: world.digest.text,
  };
}
