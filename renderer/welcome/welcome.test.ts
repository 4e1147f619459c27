/** The pure parts of the way from the welcome page to a running pod. */
import { expect, test } from "vitest";
import type { Connection } from "../../core/contract/control-plane/state.ts";
import { controlPlaneState } from "../testing/control-plane-state.ts";
import { NOW } from "../testing/lab-states.ts";
import { freeName } from "./free-name.ts";
import { areWorkersReady } from "./workers-ready.ts";

test("a name that is taken gets a number", () => {
  expect([[], ["web"], ["web", "web-2"]].map((taken) => freeName("web", taken))).toEqual(["web", "web-2", "web-3"]);
});

test("the workers are ready only when each is Ready in the API, and its kubelet has a watch", () => {
  const state = controlPlaneState("cskae cskae cskae kl k", NOW);
  const isReadyWith = (watching: string[], ready: string[]): boolean => {
    const connections = watching.map((host): Connection => ({
      from: { host, name: "kubelet" },
      to: { host: "m4", name: "haproxy" },
      watches: 2,
    }));
    const nodes = ready.map((host) => ({
      name: host,
      host,
      ready: true,
      cordoned: false,
      cpu: 0,
      memory: 0,
      systemPods: 0,
    }));
    const stored = { workloads: [], pods: [], nodes };
    return areWorkersReady({ ...state, controlPlane: { ...state.controlPlane!, connections, stored } });
  };
  expect(isReadyWith(["m4", "m5"], ["m4", "m5"])).toBe(true);
  expect(isReadyWith(["m1", "m4"], ["m4", "m5"])).toBe(false);
  expect(isReadyWith(["m4", "m5"], ["m1", "m4"])).toBe(false);
});
