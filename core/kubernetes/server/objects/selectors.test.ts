import { describe, expect, it } from "vitest";
import { parseLabelSelector } from "./selector-text.ts";
import { labelSelectorText, matchesFields, matchesLabels, parseFieldSelector, selectorOf } from "./selectors.ts";

const matches = (text: string, labels: Record<string, string>): boolean =>
  matchesLabels(parseLabelSelector(text), labels);

describe("label selectors", () => {
  it("support equality, set and existence requirements", () => {
    expect(matches("app=web,tier!=db", { app: "web" })).toBe(true);
    expect(matches("app==web,tier!=db", { app: "web", tier: "db" })).toBe(false);
    expect(matches("app in (web, api)", { app: "api" })).toBe(true);
    expect(matches("app notin (web,api)", { app: "api" })).toBe(false);
    expect(matches("app notin (web,api)", {})).toBe(true);
    expect(matches("app,!tier", { app: "" })).toBe(true);
    expect(matches("app,!tier", { app: "", tier: "x" })).toBe(false);
    expect(matches("", { app: "web" })).toBe(true);
    expect(matches("gen>3", { gen: "4" })).toBe(true);
  });

  it("reject invalid syntax", () => {
    expect(() => parseLabelSelector("a b")).toThrow(
      "unable to parse requirement: found 'b', expected: in, notin, =, ==, !=, gt, lt",
    );
    expect(() => parseLabelSelector("app=web site")).toThrow("found 'site', expected: ',' or 'end of string'");
  });

  it("are built from objects, and an absent selector matches nothing", () => {
    const selector = selectorOf({
      matchLabels: { a: "b" },
      matchExpressions: [{ key: "c", operator: "In", values: ["d", "e"] }],
    })!;
    expect(labelSelectorText(selector)).toBe("a=b,c in (d,e)");
    expect(matchesLabels(selector, { a: "b", c: "e" })).toBe(true);
    expect(selectorOf(undefined)).toBeUndefined();
  });
});

describe("field selectors", () => {
  const pod = { apiVersion: "v1", kind: "Pod", metadata: { name: "a", namespace: "b" }, spec: { nodeName: "m1" } };

  it("compare the fields that the type supports", () => {
    expect(matchesFields(parseFieldSelector("metadata.name=a,spec.nodeName!=m2", ["spec.nodeName"]), pod)).toBe(true);
    expect(matchesFields(parseFieldSelector("status.phase=Running", ["status.phase"]), pod)).toBe(false);
    expect(matchesFields(parseFieldSelector("status.phase=", ["status.phase"]), pod)).toBe(true);
  });

  it("reject unsupported fields", () => {
    expect(() => parseFieldSelector("spec.x=1", ["spec.nodeName"])).toThrow("field label not supported: spec.x");
    expect(() => parseFieldSelector("spec.x=1", [])).toThrow('"spec.x" is not a known field selector');
  });
});
