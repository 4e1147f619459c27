import { setImmediate } from "node:timers/promises";
import { expect, it, vi } from "vitest";
import { performSteps, scenario } from "../scenario.ts";

scenario("a step begins when the previous one has ended", 180_000, (step) => {
  let hasEnded = false;
  step("first", async () => (hasEnded = await setImmediate(true)));
  step("second", () => expect(hasEnded).toBe(true));
});

it.each([
  ["fails", (): Promise<never> => Promise.reject(new Error("no leader")), "no leader"],
  ["hangs", (): Promise<never> => new Promise(() => undefined), "timed out after 1 ms"],
])("a step that %s is named, and ends its scenario", async (name, perform, message) => {
  const later = vi.fn();
  const performed = performSteps(
    [
      [name, perform],
      ["later", later],
    ],
    1,
  );
  await expect(performed).rejects.toMatchObject({
    message: `the step "${name}" failed: ${message}`,
    cause: { message },
  });
  expect(later).not.toHaveBeenCalled();
});

it("a scenario without steps is refused, because it would assert nothing", () => {
  expect(() => scenario("empty", 180_000, () => undefined)).toThrow('the scenario "empty" has no steps');
});

it("a scenario that waits between its steps is refused, because the later steps would never run", () => {
  const define = async (step: (name: string, perform: () => void) => void): Promise<void> => {
    step("first", () => undefined);
    await setImmediate();
  };
  expect(() => scenario("late", 180_000, define)).toThrow("must list its steps without waiting");
});
