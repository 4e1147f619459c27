import { expect, it } from "vitest";
import { componentFlags } from "./flags.ts";

it("a repeated flag replaces the earlier value, except that node labels add up", () => {
  const flags = componentFlags("kubelet", [
    "--node-labels=a=1",
    "--max-pods=1",
    "--node-labels",
    "b=2",
    "--max-pods=2",
  ]);
  expect(Object.fromEntries(flags)).toEqual({ "node-labels": "a=1,b=2", "max-pods": "2" });
});
