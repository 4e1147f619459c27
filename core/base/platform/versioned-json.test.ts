import * as v from "valibot";
import { expect, it } from "vitest";
import { InputError } from "./input-text.ts";
import { keepingUnknownFields, LaterFormatError, parseVersionedJson } from "./versioned-json.ts";

const schema = keepingUnknownFields({ hosts: v.array(v.string()), tls: v.optional(v.boolean(), false) });
const parse = (text: string): unknown => parseVersionedJson(text, "a.json", { version: 2, schema });

it.each([1, 2])("reads version %i, with defaults and unknown fields", (version) => {
  const stored = { version, hosts: ["m1"], note: "kept" };
  expect(parse(JSON.stringify(stored))).toEqual({ ...stored, tls: false });
});

it("refuses a later version, whatever its fields are", () => {
  expect(() => parse('{"version":3}')).toThrow(LaterFormatError);
  expect(() => parse('{"version":3}')).toThrow(/^a.json was written by a later release .* is 3, .* up to 2$/);
});

it.each([
  ['{"hosts":[1]}', "a.json cannot be read: hosts[0]: expected a string"],
  ["{}", "a.json cannot be read: hosts: missing"],
  ["null", "a.json cannot be read: expected an object"],
  ["\x1b[2J", /^a.json cannot be read: \P{Cc}*JSON\P{Cc}*$/u],
  ["[".repeat(17), "a.json is nested more than 16 levels deep"],
])("names the file and the problem of %j", (text, message) => {
  expect(() => parse(text)).toThrow(InputError);
  expect(() => parse(text)).not.toThrow(LaterFormatError);
  expect(() => parse(text)).toThrow(message);
});
