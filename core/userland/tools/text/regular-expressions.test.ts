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
  ])("%s is %s", (text, source) => expect(translate(text, basic, false).source).toBe(source));
});

describe("an extended expression", () => {
  it.each([
    ["(a|b)+", "(a|b)+"],
    ["a\\+\\(b", "a\\+\\(b"],
    ["a{x}", "a\\{x\\}"],
    ["a+?", "(?:a+)?"],
    ["a)", "a\\)"],
    ["a^b", "a^b"],
  ])("%s is %s", (text, source) => expect(translate(text, extended, false).source).toBe(source));

  it("leaves out what repeats nothing, and says so", () => {
    expect(translate("x|*a", extended, false)).toMatchObject({ source: "x|a", warnings: ["* at start of expression"] });
  });
});

describe("what is found", () => {
  it.each([
    ["the longest", "foo|foobar", extended, "a foobar", ["foobar"]],
    ["the longest by way of groups", "(a|ab)(c|bcd)?", extended, "abcd", ["abcd", "a", "bcd"]],
    ["a group again", "(.)(.)\\2\\1", extended, "xabba", ["abba", "a", "b"]],
    ["words", "\\<\\w\\+\\>", basic, "-ñandú-", ["ñandú"]],
    ["a character beyond the basic plane", "a.b", basic, "a🚀b", ["a🚀b"]],
    ["no byte that is no text", "a.b", basic, "a\uDCFFb", undefined],
    ["a tab in sed", "a\\tb", ofSed, "a\tb", ["a\tb"]],
    ["a t in grep", "a\\tb", basic, "atb", ["atb"]],
    ["a sign by its number, which counts", "a\\x2a", ofSed, "aaa", ["aaa"]],
    ["bytes that are one character", "\\xc2\\xa0", ofSed, "a\u00a0", ["\u00a0"]],
    ["the start of a line", "^b", { ...ofSed, lineEnd: "\n" }, "a\nb", ["b"]],
  ] as const)("is %s", (_, text, syntax, line, parts) => expect(found(text, syntax, line)).toEqual(parts));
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
])("%s is refused in GNU's words", (text, syntax, message) => {
  expect(() => translate(text, syntax, false)).toThrow(new ExpressionError(message));
});

it.each([
  ["(a+)+b", undefined],
  ["^(([a-z0-9]+)-?)+$", undefined],
  ["(a|aa)+", ["a".repeat(60), "a"]],
  ["(a+)+(!)", ["a".repeat(60) + "!", "a".repeat(60), "!"]],
])("%s is looked for in a time that ends", (text, parts) =>
  expect(found(text, extended, `${"a".repeat(60)}!`)).toEqual(parts),
);
