import { expect, it } from "vitest";
import { plainJson } from "./plain-json.ts";

it("escapes control characters in names and values, and keeps their meaning", () => {
  const value = { "a\u009b31m": "\u001b\u007f\u0085\u2028\u202e é 漢 \\\u009d" };
  expect(plainJson(value)).toBe('{\n  "a\\u009b31m": "\\u001b\\u007f\\u0085\\u2028\\u202e é 漢 \\\\\\u009d"\n}');
  expect(JSON.parse(plainJson(value))).toEqual(value);
});
