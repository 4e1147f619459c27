import { readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { isCommandName } from "./commands.ts";

test("the table of every feature is registered, and no two features declare the same command", async () => {
  const files = readdirSync(import.meta.dirname, { recursive: true, encoding: "utf8" });
  const names: string[] = [];
  for (const file of files.filter((path) => /[/\\]commands\.ts$/.test(path))) {
    const exported = Object.entries<object>(await import(`${import.meta.dirname}/${file}`));
    names.push(...exported.flatMap(([name, table]) => (name.endsWith("Commands") ? Object.keys(table) : [])));
  }
  expect(names).toContain("member.kill");
  expect(names.filter((name) => !isCommandName(name))).toEqual([]);
  expect(names.filter((name, at) => names.indexOf(name) !== at)).toEqual([]);
});
