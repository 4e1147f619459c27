import { expect, it } from "vitest";
import { verdictOf } from "./suite.ts";

it.each([
  ["PASS", "--- PASS: TestA (1.00s)\n"],
  ["PASS", "--- PASS: TestA (1.00s)\n    --- SKIP: TestA/b (0.00s)\n    --- PASS: TestA/c (1.00s)\n"],
  ["SKIP", "--- PASS: TestA (1.00s)\n    --- SKIP: TestA/b (0.00s)\n    --- SKIP: TestA/c (0.00s)\n"],
  ["FAIL", "--- FAIL: TestA (1.00s)\n    --- SKIP: TestA/b (0.00s)\n"],
  ["FAIL", "panic: test timed out after 3m0s\n"],
])("the verdict is %s for %j", (verdict, stdout) => {
  expect(verdictOf("TestA", stdout)).toBe(verdict);
});
