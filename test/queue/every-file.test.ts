import { execFileSync } from "node:child_process";
import { join, relative } from "node:path";
import { expect, it } from "vitest";

const project = join(import.meta.dirname, "../..");
const output = (program: string, ...args: string[]): string =>
  execFileSync(program, args, { cwd: project, encoding: "utf8" });

it("every file that is named like a test is in the queue once", () => {
  const listed: { file: string }[] = JSON.parse(
    output(
      process.execPath,
      "node_modules/vitest/vitest.mjs",
      "list",
      "--config=test/vitest.config.ts",
      "--filesOnly",
      "--json",
    ),
  );
  const present = output("git", "ls-files", "--cached", "--others", "--exclude-standard", "*.test.*", "*.spec.*");
  expect(listed.map(({ file }) => relative(project, file).replaceAll("\\", "/")).toSorted()).toEqual(
    present.trimEnd().split("\n").toSorted(),
  );
});
