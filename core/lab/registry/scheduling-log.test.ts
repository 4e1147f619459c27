import { expect, it } from "vitest";
import type { SchedulingFact } from "../../base/probe/scheduling-fact.ts";
import { SchedulingLog } from "./scheduling-log.ts";

const BOUND: SchedulingFact = {
  kind: "scheduling",
  at: 0,
  uid: "web",
  priority: 10,
  outcome: "bound",
  node: "w1",
  decidedBy: null,
  message: "",
  nodes: [],
  moreNodes: 0,
  victims: [],
};

it("keeps the victims of a preemption with the binding that follows it", () => {
  const log = new SchedulingLog();
  const victims = [{ namespace: "default", name: "low", priority: 0 }];
  for (const at of [1, 2]) log.accept("m1", { ...BOUND, at, outcome: "preempting", victims });
  log.accept("m2", BOUND);
  expect(log.of("web")).toEqual({ ...BOUND, host: "m2", victims });
});

it("keeps the decisions of the last 500 pods", () => {
  const log = new SchedulingLog();
  for (let at = 0; at <= 500; at++) log.accept("m1", { ...BOUND, uid: String(at) });
  expect([log.of("0"), log.of("1")?.uid]).toEqual([null, "1"]);
});
