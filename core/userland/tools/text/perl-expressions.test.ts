import { expect, it } from "vitest";
import { PerlExpression } from "./perl-expressions.ts";

function found(text: string, line: string): string | undefined {
  const span = new PerlExpression(text, false, (source) => source).find(line, 0);
  return span === undefined ? undefined : line.slice(span.start, span.end);
}

it.each([
  ["port=\\K\\d+", "port=2379", "2379"],
  ["a.*\\Kb.", "ab1b2", "b2"],
  ["(?<=id: )\\w+", "id: m1;", "m1"],
  ["(?i)KEY", "a key", "key"],
  ["k(?i)EY", "a key", "key"],
  ["(?i:K)ey", "a key", "key"],
  ["(?i:[^K]Y)y", "a eyy", "eyy"],
  ["(?i)k(?-i)EY", "a key", undefined],
  ["(?<x>a)(b)\\g{x}\\2", "abab", "abab"],
  ["(a)(?>b+)\\1", "abba", "abba"],
  ["a++b", "aab", "aab"],
  ["a++a", "aaa", undefined],
  ["\\Qa.b\\E+", "a.bb", "a.bb"],
  ["(?x) a \\  b # c", "a b", "a b"],
  ["[\\w-]+", "m-1 x", "m-1"],
  ["[[:digit:]]{2}", "a12", "12"],
  ["\\x{e9}|\\xe8", "aé", "é"],
  ["{", "a{", "{"],
])("%s matches the expected part of %s", (text, line, part) => expect(found(text, line)).toBe(part));

it.each([
  ["(a", "missing closing parenthesis"],
  ["a)", "unmatched closing parenthesis"],
  ["*a", "quantifier does not follow a repeatable item"],
  ["[a", "missing terminating ] for character class"],
  ["(?R)", "Perl matching of (?R) is not supported in this build"],
])("rejects %s", (text, message) => expect(() => found(text, "")).toThrow(message));
