import { describe, expect, it } from "vitest";
import { PatternError } from "./expression-syntax.ts";
import { Pattern } from "./pattern.ts";

const found = (source: string, text: string): string | undefined => {
  const pattern = new Pattern(source);
  const start = pattern.find(text, 0);
  return start < 0 ? undefined : text.slice(start, pattern.end);
};

describe("a pattern", () => {
  it.each([
    ["a|ab|abc", "xabcd", "abc"],
    ["(a|ab)(c|bcd)", "abcd", "abcd"],
    ["(a?)(ab)?", "ab", "ab"],
    ["(a|b)*b", "abab", "abab"],
    ["x*", "aaa", ""],
    ["(foo|foobar)(bar)?$", "a foobar", "foobar"],
    ["(a{2}|a){1,2}", "aaaa", "aaaa"],
    ["(a*)*|b", "b", "b"],
  ])("%s finds the leftmost-longest match in %s", (source, text, match) => {
    expect(found(source, text)).toBe(match);
  });

  it.each([
    ["[]a]+", "x]a]", "]a]"],
    ["[^]a]", "]b", "b"],
    ["[a\\]]+", "x]a", "]a"],
    ["[[:alpha:]_-]+", "1é_-2", "é_-"],
    ["[z-a]|b", "ab", "b"],
    ["a{,2}", "a{,2}", "a{,2}"],
    ["\\$[0-9]+\\.[0-9]{2}", "cost $12.505", "$12.50"],
    ["\\<the\\>", "other the", "the"],
    [".", "😀a", "😀"],
    ["a\\/b", "a/b", "a/b"],
  ])("%s has awk's semantics in %s", (source, text, match) => {
    expect(found(source, text)).toBe(match);
  });

  it("reports syntax errors", () => {
    expect(() => new Pattern("a(b")).toThrow(PatternError);
    expect(() => new Pattern("[a")).toThrow("missing ']'");
  });

  it("terminates even if it is highly ambiguous", () => {
    const long = "a".repeat(60);
    for (const source of [
      "^(a+)+$",
      "^(a*)*$",
      "^(a|a)*$",
      "^(a?a?)*$",
      "^(aa|a|b)+$",
      "^(([a-z])+.)+[A-Z]([a-z])+$",
    ]) {
      expect(new Pattern(source).test(`${long}!`), source).toBe(false);
    }
    expect(found("(a+)+b", `x${long}b`)).toBe(`${long}b`);
    const pairs = `${"ab".repeat(40)}a`;
    expect(new Pattern("(a|.b|.?b)+c|(.*)a").groups(pairs, 0, pairs.length)).toEqual([pairs, "", pairs.slice(0, -1)]);
  });

  it("returns its capture groups", () => {
    expect(new Pattern("(k+)=([0-9]+)?").groups("kk=12", 0, 5)).toEqual(["kk=12", "kk", "12"]);
    expect(new Pattern("(foo|foobar)(x?)").groups("foobar", 0, 6)).toEqual(["foobar", "foobar", ""]);
  });
});
