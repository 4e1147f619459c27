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
      throw new Error(`the step "${name}" failed`, { cause });
    } finally {
      clearTimeout(timer);
    }
  }
}

/** Registers the test. @param stepMs the timeout of each step */
export function scenario(
  title: string,
  stepMs: number,
  define: (step: (...step: Step<[TestContext]>) => void) => void,
): void {
  const steps: Step<[TestContext]>[] = [];
  define((...step) => steps.push(step));
  if (steps.length === 0) throw new Error(`the scenario "${title}" has no steps`);
  it(title, { timeout: steps.length * stepMs }, (context) =>
    performSteps(
      steps.map(([name, perform]) => [name, () => perform(context)]),
      stepMs,
    ),
  );
}
