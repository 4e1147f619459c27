import { expect, it } from "vitest";
import { code, plain } from "./markdown.ts";

it("escapes markup, links and mentions", () => {
  expect(plain("*a* [b](http://c) @d")).toBe("\\*a\\* \\[b\\](http\\://c) \\@d");
});

it("keeps a backtick inside a code span", () => {
  expect(code("a`b")).toBe("``a`b``");
});

it("marks control and invisible characters, but keeps the joiners of a script", () => {
  expect(code("a\r\nb\u200dc\u2028d\u202e")).toBe("`a\ufffd\ufffdb\ufffdc\ufffdd\ufffd`");
  expect(plain("علی\u200cرضا")).toBe("علی\u200cرضا");
});
