import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { decodeInput, decodeStored } from "./decode-input.ts";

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

  it.each(["José", "title: Søren\r\n", "title: São João\n", `${"The members elect a leader. ".repeat(10_000)}Müller`])(
    "with few accents is read in UTF-8 and in Windows-1252 (%#)",
    (short) => {
      expect(decodeInput(Buffer.from(short), "a.yaml")).toBe(short);
      expect(decodeInput(latin1(short), "a.yaml")).toBe(short);
    },
  );

  it("in valid UTF-8 is never misread or refused", async () => {
    const start = fc.constantFrom("", "MZ", "BM", "\x1b[31m", "# coding: cp1251\n", '<meta charset="windows-1252">');
    const rest = fc.oneof(fc.string({ unit: "binary-ascii" }), fc.string({ unit: "binary" }));
    await fc.assert(
      fc.property(start, rest, (first, second) => {
        const valid = (first + second).replaceAll(/[\0\uFEFF]/g, "");
        expect(decodeInput(Buffer.from(valid), "a.yaml")).toBe(valid);
      }),
      { numRuns: 1000 },
    );
  });

  it.each([
    ["Windows-1251", latin1("a: \xcf\xf0\xe8\xe2\xe5\xf2")],
    ["Shift JIS", latin1("name: intro\ntitle: \x93\xfc\x96\xe5\x83\x52\x81\x5b\x83\x58\n")],
    ["UTF-8 with a byte order mark, mixed with Windows-1252", Buffer.concat([Buffer.from("\uFEFFa: ö"), latin1(" ö")])],
    ["UTF-32", latin1("\xff\xfe\0\0a\0\0\0")],
    ["truncated UTF-16", latin1("\xff\xfea\0b")],
    ["binary", latin1("\x89PNG\0\0")],
  ])("is refused by name if it is %s", (_, bytes) => {
    expect(() => decodeInput(bytes, "a.yaml")).toThrow(/^a.yaml is .*encoding.*; save it as UTF-8$/);
  });
});

it("a stored file may be in UTF-8 or UTF-16, and is refused by name in another encoding", () => {
  for (const bytes of [Buffer.from("Søren"), Buffer.from("\uFEFFSøren"), Buffer.from("\uFEFFSøren", "utf16le")])
    expect(decodeStored(bytes, "lab.json")).toBe("Søren");
  expect(() => decodeStored(latin1("Søren"), "lab.json")).toThrow(/^lab.json .*encoding.*; save it as UTF-8$/);
});
