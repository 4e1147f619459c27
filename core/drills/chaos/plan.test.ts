/** Tests the fault plan of a chaos drill, and the matching of fault reports. */
import { describe, expect, it } from "vitest";
import { CHAOS_KINDS } from "../format/chaos-spec.ts";
import { isNamedBy, planChaos } from "./plan.ts";

const spec = { kinds: CHAOS_KINDS, faults: 5, overMs: 120_000 };
const hosts = ["m1", "m2", "m3"];

describe("the fault plan of a chaos day", () => {
  it("is the same for the same seed, and differs between seeds", () => {
    expect(planChaos(spec, hosts, 3)).toEqual(planChaos(spec, hosts, 3));
    expect(
      new Set(
        Array.from({ length: 20 }, (_, seed) =>
          planChaos(spec, hosts, seed)
            .map((one) => one.kind)
            .join(),
        ),
      ).size,
    ).toBeGreaterThan(15);
  });
  it("uses every kind before repeating one, never repeats a host in a row, and is sorted", () => {
    for (let seed = 0; seed < 50; seed++) {
      const plan = planChaos({ ...spec, faults: 13 }, hosts, seed);
      expect(new Set(plan.slice(0, 10).map((one) => one.kind)).size).toBe(10);
      expect(plan.map((one) => one.dueMs)).toEqual(plan.map((one) => one.dueMs).sort((a, b) => a - b));
      expect(plan[0]!.dueMs).toBe(0);
      const places = plan.map((one) => one.host).filter((host) => host !== "");
      expect(places.some((host, at) => host === places[at + 1])).toBe(false);
    }
  });
  it("matches a reported fault by name and host", () => {
    expect(isNamedBy("killed", ["m2"], ["killed", "m2"])).toBe(true);
    expect(isNamedBy("killed", ["m2"], ["killed", "m3"])).toBe(false);
    expect(isNamedBy("killed", ["m2"], ["killed"])).toBe(false);
    expect(isNamedBy("cut", ["m1", "m3"], ["network", "m3"])).toBe(true);
    expect(isNamedBy("cut", ["m1", "m3"], ["network", "m3", "m2"])).toBe(false);
    expect(isNamedBy("nospace", [], ["nospace"])).toBe(true);
    expect(isNamedBy("nospace", [], [])).toBe(false);
  });
});
