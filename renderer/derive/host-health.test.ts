import { expect, test } from "vitest";
import { etcdLab } from "../testing/lab-states.ts";
import { clusterStatusOf } from "./cluster-status.ts";
import { hostHealthOf } from "./member-health.ts";

test("a terminal's tab shows a broken host, unless a drill hides its cause", () => {
  const { state } = etcdLab();
  const broken = { ...state.members[2]!, process: "failed" as const };
  expect(hostHealthOf(broken, state, clusterStatusOf(state)).tone).toBe("bad");
  const concealed = { ...state, lab: { ...state.lab, concealed: true as const } };
  expect(hostHealthOf(broken, concealed, clusterStatusOf(state))).toEqual({ tone: "faint", label: "" });
});
