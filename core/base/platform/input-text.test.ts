import { describe, expect, it } from "vitest";
import { decodeInput, parseInputJson } from "./input-text.ts";

const latin1 = (text: string): Buffer => Buffer.from(text, "latin1");

describe("a text file", () => {
  const text = "a: „Gruß“ – Größe, 5 €";

  it.each([
    ["UTF-8", Buffer.from(text)],
    ["UTF-8 with a byte order mark", Buffer.from(`\uFEFF${text}`)],
    ["UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le")],
    ["big-endian UTF-16", Buffer.from(`\uFEFF${text}`, "utf16le").swap16()],
    ["UTF-16 without a byte order mark", Buffer.from(text, "utf16le")],
    ["big-endian UTF-16 without a byte order mark", Buffer.from(text, "utf16le").swap16()],
    ["Windows-1252", latin1("a: \x84Gruß\x93 \x96 Größe, 5 \x80")],
  ])("may be %s", (_, bytes) => {
    expect(decodeInput(bytes, "a.yaml")).toBe(text);
  });

  it.each([
    ["Windows-1251", latin1("a: \xcf\xf0\xe8\xe2\xe5\xf2")],
    ["UTF-8 mixed with Windows-1252", Buffer.concat([Buffer.from("a: ö"), latin1(" ö")])],
    ["UTF-32", latin1("\xff\xfe\0\0a\0\0\0")],
    ["truncated UTF-16", latin1("\xff\xfea\0b")],
    ["binary", latin1("\x89PNG\0\0")],
  ])("is refused by name if it is %s", (_, bytes) => {
    expect(() => decodeInput(bytes, "a.yaml")).toThrow(/^a.yaml is .*encoding.*; save it as UTF-8$/);
  });
});

it("JSON may have 16 levels, and brackets in strings do not count", () => {
  const nested = (levels: number): string => `${"[".repeat(levels)}"\\"[{\\\\"${"]".repeat(levels)}`;
  expect(parseInputJson(nested(16), "a.json")).toEqual(JSON.parse(nested(16)));
  expect(() => parseInputJson(nested(17), "a.json")).toThrow("a.json is nested more than 16 levels deep");
});
