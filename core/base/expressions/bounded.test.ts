import { expect, it } from "vitest";
import { boundedExpression, mayBacktrackExponentially, testerOf } from "./bounded.ts";

it.each([
  String.raw`(\d+\.){3}\d+`,
  String.raw`(?<!\w)v\d+(?<part>\.\d+?)+(?!\w)`,
  String.raw`"(?:[^"\\]|\\.)*"`,
  String.raw`(a)\1.*`,
])("%s runs without a time limit", (source) => expect(mayBacktrackExponentially(source, false)).toBe(false));

it.each([
  "(a+)+b",
  "(a+?)+b",
  "(?<name>a+)+b",
  "(?=(a+)+b)",
  String.raw`(\*?\*?)+b`,
  String.raw`(\p{L}+)+b`,
  String.raw`(a*)*\1b`,
  String.raw`(?<x>a)(\k<x>|a)+b`,
])("%s runs with a time limit", (source) => expect(mayBacktrackExponentially(source, false)).toBe(true));

it("matches and replaces like an ordinary RegExp", () => {
  expect("aab-ab".replace(boundedExpression("(a+)+b", "g"), "<$1>")).toBe("<aa>-<a>");
  expect([..."aab-ab".matchAll(boundedExpression("(a+)+b", "g"))].map(({ index }) => index)).toEqual([0, 4]);
});

it.each([String.raw`^([a-z0-9]+[-.]?)+$`, String.raw`^(?:\p{L}+?\x2d?)+$`])(
  "evaluates the custom resource pattern %s on a long name",
  (source) => {
    expect(["-b", "!"].map((end) => testerOf(source)("a".repeat(200) + end))).toEqual([true, false]);
  },
);
