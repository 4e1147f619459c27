import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { lexer } from "marked";
import { expect, it } from "vitest";
import { markdownTokens } from "./markdown-tokens.ts";

it.each([
  ["block quotes", ">".repeat(100_000)],
  ["lists", `${"- ".repeat(5000)}a`],
  ["indented lists", Array.from({ length: 50 }, (_, at) => `${"  ".repeat(at)}- a`).join("\n")],
  ["emphasis", `${"*".repeat(500)}a${"*".repeat(500)}`],
  ["block quotes that end one by one", Array.from({ length: 30 }, (_, at) => `${">".repeat(30 - at)} a`).join("\n")],
])("Markdown with deeply nested %s is shown as plain text", (_, text) => {
  expect(markdownTokens(text)).toEqual([{ type: "code", raw: text, text }]);
});

it("Markdown within the limits is parsed as usual", () => {
  const texts = ["drill", "lesson"].flatMap((kind) => {
    const directory = join(import.meta.dirname, "../../../resources", `${kind}s`);
    return readdirSync(directory)
      .filter((name) => name !== "README.md")
      .map((name) => readFileSync(join(directory, name, `${kind}.md`), "utf8"));
  });
  for (const text of [...texts, `${">".repeat(10)} a`, ""]) expect(markdownTokens(text)).toEqual(lexer(text));
});
