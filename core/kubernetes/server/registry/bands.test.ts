import { expect, it } from "vitest";
import { ClusterIps } from "./cluster-ips.ts";
import { NodePorts } from "./node-ports.ts";

/** All values of a range in allocation order, when each random draw is the lowest. */
function inOrder<T>(range: { free(taken: ReadonlySet<T>, draw: () => number): T | undefined }): T[] {
  const taken = new Set<T>();
  for (let next = range.free(taken, () => 0); next !== undefined; next = range.free(taken, () => 0)) taken.add(next);
  return [...taken];
}

it("allocates dynamically from the upper band", () => {
  const lowest = (): number => 0;
  expect(
    ["30000-30015", "30000-30127", "30000-32767", "30000-38191"].map((range) =>
      new NodePorts(range).free(new Set(), lowest),
    ),
  ).toEqual([30000, 30016, 30086, 30128]);
  expect(
    ["10.96.0.0/28", "10.96.0.0/24", "10.96.0.0/22", "10.96.0.0/12"].map((range) =>
      new ClusterIps(range).free(new Set(), lowest),
    ),
  ).toEqual(["10.96.0.2", "10.96.0.17", "10.96.0.65", "10.96.1.1"]);
});

it("allocates the lower band last, and never the address of the kubernetes Service", () => {
  const from = (first: number, last: number): number[] =>
    Array.from({ length: last - first + 1 }, (_, at) => first + at);
  expect(inOrder(new NodePorts("8000-8019"))).toEqual([...from(8016, 8019), ...from(8000, 8015)]);
  expect(inOrder(new ClusterIps("10.96.0.0/27"))).toEqual(
    [...from(17, 30), ...from(2, 16)].map((last) => `10.96.0.${last}`),
  );
});
