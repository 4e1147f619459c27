import { afterAll, expect, it, vi } from "vitest";
import { runLines, smallWorld } from "../../userland/testing/small-world.ts";
import { drillProgram } from "./drill-program.ts";
import type { DrillRun } from "./drill-run.ts";

const run = { state: "open", hint: vi.fn<() => void>(), finish: vi.fn<() => void>() };
const world = smallWorld({ drill: drillProgram(() => run as unknown as DrillRun) });
afterAll(() => world.remove());

it.each(["hint", "finish"] as const)("drill %s refuses an extra argument before it does anything", async (verb) => {
  expect(await runLines(world, `drill ${verb} --help`)).toEqual({
    out: "",
    err: `drill ${verb}: unexpected argument: --help\n`,
    code: 2,
  });
  expect(run[verb]).not.toHaveBeenCalled();
});
