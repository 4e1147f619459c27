import { expect, it } from "vitest";
import { RESOURCES } from "../../schema/resources.ts";
import { namesOf } from "../../settings/index.ts";
import { objectNotices } from "./lab-notices.ts";

it("classifies exactly the kinds that are served", () => {
  const listed = new Set(namesOf("kinds").map((name) => name.split(".")[0]));
  expect(listed).toEqual(new Set(RESOURCES.map(({ kind }) => kind)));
});

it("warns when an object of a kind without effect is created, and not when it is updated", () => {
  const policy = { spec: { podSelector: {} } };
  expect(objectNotices("NetworkPolicy", policy, undefined)).toEqual([
    "lab: this NetworkPolicy has no effect in the lab's cluster: simulated pods send and receive no traffic",
  ]);
  expect(objectNotices("NetworkPolicy", policy, policy)).toEqual([]);
  expect(objectNotices("ConfigMap", { data: {} }, undefined)).toEqual([]);
});

it("warns when a field without effect is first set", () => {
  const [plain, indexed] = [{ spec: {} }, { spec: { backoffLimitPerIndex: 0 } }];
  const notices = [expect.stringMatching(/^lab: spec.backoffLimitPerIndex has no effect/)];
  expect(objectNotices("Job", plain, undefined)).toEqual([]);
  expect(objectNotices("Job", indexed, undefined)).toEqual(notices);
  expect(objectNotices("Job", indexed, plain)).toEqual(notices);
  expect(objectNotices("Job", indexed, indexed)).toEqual([]);
});
