import { expect, it } from "vitest";
import { parseDocument } from "yaml";
import { yamlValue } from "./yaml-value.ts";

const read = (text: string): unknown => yamlValue(parseDocument(text, { merge: true }), (words) => new Error(words));

it("follows aliases and merges", () => {
  expect(read("a: &x {b: 1}\nc: *x\nd: {<<: *x, e: 2}")).toEqual({ a: { b: 1 }, c: { b: 1 }, d: { b: 1, e: 2 } });
});

const laughs = Array.from({ length: 9 }, (_, at) => `k${at + 1}: &a${at + 1} [${`*a${at},`.repeat(9)}]`);
it.each([
  ["hosts: *.example.com", "yaml: unknown anchor '.example.com' referenced"],
  ["a: *x\nb: &x 1", "yaml: unknown anchor 'x' referenced"],
  ["a: &x [{b: *x}]", "yaml: anchor 'x' value contains itself"],
  ["a: {<<: 1}", "yaml: map merge requires map or sequence of maps as the value"],
  [["k0: &a0 x", ...laughs].join("\n"), "yaml: document contains excessive aliasing"],
])("rejects %j with Go's error message", (text, words) => {
  expect(() => read(text)).toThrow(words);
});
