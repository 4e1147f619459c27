import { expect, it } from "vitest";
import { parseInputJson } from "./input-text.ts";

it("JSON may have 16 levels, and brackets in strings do not count", () => {
  const nested = (levels: number): string => `${"[".repeat(levels)}"\\"[{\\\\"${"]".repeat(levels)}`;
  expect(parseInputJson(nested(16), "a.json")).toEqual(JSON.parse(nested(16)));
  expect(() => parseInputJson(nested(17), "a.json")).toThrow("a.json is nested more than 16 levels deep");
});
