import { describe, expect, it } from "vitest";
import { Expression } from "./expression.ts";
import { ExpressionError } from "../../../base/expressions/expression-error.ts";
import { type Syntax, translate } from "./regular-expressions.ts";

const basic: Syntax = { extended: false, ofSed: false };
const extended: Syntax = { extended: true, ofSed: false };
const ofSed: Syntax = { extended: false, ofSed: true };

function found(text: string, syntax: Syntax, line: string): readonly string[] | undefined {
  const expression = new Expression((wide) => ({ ...translate(text, syntax, wide), flags: "" }));
  const match = expression.find(line, 0);
  return match === null ? undefined : [...match];
}

describe("a basic expression", () => {
  it.each([
    ["a+b?c|d", "a\\+b\\?c\\|d"],
    ["a\\+b\\?c\\|d", "a+b?c|d"],
    ["*a", "\\*a"],
    ["\\(*a\\)", "(\\*a)"],
    ["^*a", "^\\*a"],
    ["a^b$c", "a\\^b\\$c"],
    ["\\(^a$\\)", "(^a$)"],
    ["a\\{2,3\\}\\{4\\}", "(?:a{2,3}){4}"],
    ["a\\{,3\\}", "a{0,3}"],
    ["a**", "(?:a*)*"],
    ["\\(a\\)\\1*", "(a)(?:\\1)*"],
    ["[]a^-]", "[\\]a\\^\\-]"],
    ["[^]a]", "[^\\]a]"],
    ["[[:digit:]_]", "[0-9_]"],
    ["[\\.]", "[\\\\.]"],
    ["a/b{1}", "a\\/b\\{1\\}"],
  ])("translates %s to %s", (text, source) => expect(translate(text, basic, false).source).toBe(source));
});

describe("an extended expression", () => {
  it.each([
    ["(a|b)+", "(a|b)+"],
    ["a\\+\\(b", "a\\+\\(b"],
    ["a{x}", "a\\{x\\}"],
    ["a+?", "(?:a+)?"],
    ["a)", "a\\)"],
    ["a^b", "a^b"],
  ])("translates %s to %s", (text, source) => expect(translate(text, extended, false).source).toBe(source));

  it("ignores a repetition with no operand, and warns about it", () => {
    expect(translate("x|*a", extended, false)).toMatchObject({ source: "x|a", warnings: ["* at start of expression"] });
  });
});

describe("matching", () => {
  it.each([
    ["the longest match", "foo|foobar", extended, "a foobar", ["foobar"]],
    ["the longest match through groups", "(a|ab)(c|bcd)?", extended, "abcd", ["abcd", "a", "bcd"]],
    ["a back-reference", "(.)(.)\\2\\1", extended, "xabba", ["abba", "a", "b"]],
    ["words", "\\<\\w\\+\\>", basic, "-ñandú-", ["ñandú"]],
    ["a character beyond the basic plane", "a.b", basic, "a🚀b", ["a🚀b"]],
    ["no invalid UTF-8 byte", "a.b", basic, "a\uDCFFb", undefined],
    ["a tab in sed", "a\\tb", ofSed, "a\tb", ["a\tb"]],
    ["a t in grep", "a\\tb", basic, "atb", ["atb"]],
    ["a numeric escape as an operator", "a\\x2a", ofSed, "aaa", ["aaa"]],
    ["byte escapes that form one character", "\\xc2\\xa0", ofSed, "a\u00a0", ["\u00a0"]],
    ["the start of a line", "^b", { ...ofSed, lineEnd: "\n" }, "a\nb", ["b"]],
  ] as const)("finds %s", (_, text, syntax, line, parts) => expect(found(text, syntax, line)).toEqual(parts));
});

it.each([
  ["\\(a", basic, "Unmatched ( or \\("],
  ["a\\)", basic, "Unmatched ) or \\)"],
  ["a[b", basic, "Unmatched [, [^, [:, [., or [="],
  ["a\\{2,1\\}", basic, "Invalid content of \\{\\}"],
  ["a\\{1", basic, "Unmatched \\{"],
  ["a\\", basic, "Trailing backslash"],
  ["\\1", basic, "Invalid back reference"],
  ["[b-a]", basic, "Invalid range end"],
  ["[[:x:]]", basic, "Invalid character class name"],
  ["a{40000}", extended, "Regular expression too big"],
  ["*a", { ...extended, ofSed: true }, "Invalid preceding regular expression"],
])("rejects %s with GNU's message", (text, syntax, message) => {
  expect(() => translate(text, syntax, false)).toThrow(new ExpressionError(message));
});

it.each([
  ["(a+)+b", undefined],
  ["^(([a-z0-9]+)-?)+$", undefined],
  ["(a|aa)+", ["a".repeat(60), "a"]],
  ["(a+)+(!)", ["a".repeat(60) + "!", "a".repeat(60), "!"]],
])("matches %s in bounded time", (text, parts) => expect(found(text, extended, `${"a".repeat(60)}!`)).toEqual(parts));
