/** One test that consists of named steps, for a story in which each step needs the state that the previous one left. */
import { it, type TestContext } from "vitest";

type Step<Arguments extends unknown[] = []> = readonly [name: string, perform: (...args: Arguments) => unknown];

/** @throws Error with the name of the first step that fails or takes longer than `stepMs`, and its error as the cause */
export async function performSteps(steps: readonly Step[], stepMs: number): Promise<void> {
  for (const [name, perform] of steps) {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise((_, reject) => {
      timer = setTimeout(() => reject(new Error(`timed out after ${stepMs} ms`)), stepMs);
    });
    try {
      await Promise.race([perform(), timeout]);
    } catch (cause) {
      throw new Error(`the step "${name}" failed: ${cause instanceof Error ? cause.message : String(cause)}`, {
        cause,
      });
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Registers the test. @param stepMs the timeout of each step */
export function scenario(
  title: string,
  stepMs: number,
  define: (step: (...step: Step<[TestContext]>) => void) => unknown,
): void {
  const steps: Step<[TestContext]>[] = [];
  // A step that is added after an `await` would never run.
  if (define((...step) => steps.push(step)) instanceof Promise)
    throw new Error(`the scenario "${title}" must list its steps without waiting: only a step may be async`);
  if (steps.length === 0) throw new Error(`the scenario "${title}" has no steps`);
  it(title, { timeout: steps.length * stepMs }, (context) =>
    performSteps(
      steps.map(([name, perform]) => [name, () => perform(context)]),
      stepMs,
    ),
  );
}
