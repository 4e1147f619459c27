/** Tests `quorum-lab exam` with real members. Task selection and scoring are tested in core/drills/exam. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { library, program } from "./verify-solution.ts";

const exam = (...args: string[]): string => {
  const { stdout, stderr, status } = spawnSync(
    process.execPath,
    [program, "exam", "--drills", library.folder, ...args],
    {
      encoding: "utf8",
      timeout: 150_000,
    },
  );
  return `${stdout}${stderr}(status ${status})`;
};

describe.skipIf(!existsSync(program))("an exam (npm run build)", { timeout: 180_000 }, () => {
  it("is passed by the reference solutions", () => {
    expect(exam("--level", "1", "--topic", "set-up", "--solution", "reference")).toMatch(
      /Task 1 of 1 \(weight 100%\): Read, write and delete keys[^]*\n100 of 100, weight 100% {2}Read, write and delete keys\n\nPassed: 100% \(pass mark: 66%\)\.\n\(status 0\)$/,
    );
  });

  it("rejects invalid options with a reason", () => {
    expect(exam("--level", "1", "--topic", "security", "--solution", "reference")).toBe(
      "no drill on security has a level of 1 or below\n(status 1)",
    );
    expect(exam("--topic", "cooking")).toContain("--topic must be one of set-up, backup");
    expect(exam()).toMatch(/^an exam needs a terminal/);
  });
});
