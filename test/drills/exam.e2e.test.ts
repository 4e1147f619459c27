/** Tests `quorum-lab exam` with real members. Task selection and scoring are tested in core/drills/exam. */
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { describe, expect, it, onTestFinished } from "vitest";
import { examCode } from "../../core/contract/drills/exam-code.ts";
import { QUORUM_LAB, quorumLabSync } from "../shell/quorum-lab.ts";
import { library } from "./verify-solution.ts";

const exam = (...args: string[]): string => {
  const { stdout, stderr, status } = quorumLabSync(["exam", "--drills", library.directory, ...args], {
    timeout: 150_000,
  });
  return `${stdout}${stderr}(status ${status})`;
};

const PASSED =
  /Task 1 of 1 \(weight 100%\): Read, write and delete keys[^]*\n100 of 100, weight 100% {2}Read, write and delete keys\n\nPassed: 100% \(pass mark: 66%\)\.\n\(status 0\)$/;

describe.skipIf(!existsSync(QUORUM_LAB))("an exam (npm run build)", { timeout: 180_000 }, () => {
  it("is taken by its code, passed by the reference solutions, and saved with a debrief for each task", () => {
    const base = mkdtempSync(join(tmpdir(), "quorum-exam-"));
    onTestFinished(() => rmSync(base, { recursive: true }));
    const code = examCode({ tasks: 1, level: 1, topic: "set-up", seed: 4 });
    const file = join(base, "exam.md");
    expect(exam("--code", code.toLowerCase(), "--solution", "reference", "--report", file)).toMatch(
      new RegExp(`seed 4, code ${code}[^]*${PASSED.source}`),
    );
    expect(readFileSync(file, "utf8")).toMatch(/^# Exam [^]*\n## Task 1: Read[^]*\n### Worked solution\n/);
  });

  it("goes on to a task that was prepared during the one before it", () => {
    expect(exam("--tasks", "2", "--level", "1", "--seed", "1", "--solution", "reference")).toMatch(
      /Task 1 of 2[^]*Task 2 of 2[^]*\nPassed: 100%[^]*\(status 0\)$/,
    );
  });

  it("rejects invalid options with a reason", () => {
    expect(exam("--level", "1", "--topic", "security", "--solution", "reference")).toBe(
      "no drill on security has a level of 1 or below\n(status 1)",
    );
    expect(exam("--topic", "cooking")).toContain("--topic must be one of set-up, backup");
    expect(exam("--level", "1", "--kubernetes", "--solution", "reference")).toContain(
      "no Kubernetes drill has a level",
    );
    expect(exam("--code", "ABCDE-FGHJK")).toContain("ABCDE-FGHJK is not a valid exam code");
    expect(exam("--code", "ABCDE-FGHJK", "--seed", "1")).toContain("--seed cannot be combined with --code");
    expect(exam("--solution", "reference", "--report", library.directory)).toMatch(/^cannot write the report to /);
    expect(exam()).toMatch(/^an exam needs a terminal/);
  });
});
