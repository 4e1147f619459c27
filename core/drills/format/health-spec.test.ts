/** Tests which drills get the shared health check, and how they opt out of its parts. */
import { expect, it } from "vitest";
import { CHECKS, DRILL, files, problemsOf, WRONG } from "../testing/samples.ts";
import { readDrill } from "./read-drill.ts";

const withFront = (lines: string) => ({ "drill.md": DRILL.replace("level:", `${lines}\nlevel:`) });

it("only a drill of version 2 gets the health check", () => {
  expect(readDrill(files(), 1).drill).not.toHaveProperty("health");
  expect(readDrill(files(withFront("version: 2\nskip-health: {units: so}")), 1).drill?.health).toEqual({
    skipped: { units: "so" },
  });
});

it.each([
  ["version: 3", "needs a newer release"],
  ["skip-health: {units: so}", "requires version: 2"],
  ["version: 2\nskip-health: [units]", "must be a map"],
  ["version: 2\nskip-health: {units: }", "units needs a reason"],
  ["version: 2\nskip-health: {unit: so}", "unit is not one of members"],
])("%j is refused", (lines, message) => {
  expect(problemsOf(withFront(lines))).toEqual([expect.stringContaining(message)]);
});

it("the ID cluster-health is reserved only from version 2 on", () => {
  const wrong = { "wrong-1.sh": WRONG.replace("good", "cluster-health") };
  const own = { ...wrong, "checks.yaml": CHECKS.replace("id: good", "id: cluster-health") };
  expect(problemsOf(own)).toEqual([]);
  expect(problemsOf({ ...own, ...withFront("version: 2") })).toEqual([expect.stringContaining("choose another")]);
  expect(problemsOf({ ...wrong, ...withFront("version: 2") })).toEqual([]);
  expect(problemsOf(wrong)).toEqual([expect.stringContaining("is not in checks.yaml")]);
});
