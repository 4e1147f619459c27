import { expect, it } from "vitest";
import { plainLine } from "./plain-line.ts";

it("replaces terminal control characters in untrusted text", () => {
  expect(plainLine("a\u001b]0;title\u0007b\u009b31mc\r\nd\u202ee é 漢 -")).toBe("a ]0;title b 31mc d e é 漢 -");
});
