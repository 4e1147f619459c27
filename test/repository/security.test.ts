/** Checks that the test which docs/security.md names for each claim exists. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";

const root = join(import.meta.dirname, "../..");

it("every security claim cites an existing test", () => {
  const page = readFileSync(join(root, "docs/security.md"), "utf8");
  const rows = page
    .split("\n")
    .filter((line) => line.startsWith("| ") && !/^\|[- |]+$/.test(line) && !/\| Test \|$/.test(line));
  expect(rows.length).toBeGreaterThan(15);
  const missing = rows.filter((row) => {
    const [, file = "", name = ""] = /`([^`]+\.test\.ts)`: (.+) \|$/.exec(row) ?? [];
    return file === "" || !readFileSync(join(root, file), "utf8").includes(name);
  });
  expect(missing).toEqual([]);
});
