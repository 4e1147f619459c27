/**
 * Ends a run with what the reader of a long log looks for: the most expensive files, the skipped and the failed tests
 * by name, and `N passed, N failed, N skipped`. With STRICT_SKIPS=1, a skipped test fails unless it is allowed.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { stripVTControlCharacters } from "node:util";
import type { Reporter, TestCase, TestModule, Vitest } from "vitest/node";
import { type Cost, formatCosts } from "./costs.ts";
import { reasonToSkip, skipsAreStrict } from "./skips.ts";

/** Lines of each error that are shown here. Vitest prints the full text before this summary. */
const ERROR_LINES = 6;
const EXPENSIVE_FILES = 10;

type Errors = readonly { readonly message: string }[];

function failure(name: string, errors: Errors): string {
  const lines = stripVTControlCharacters(errors.map(({ message }) => message.trim()).join("\n")).split("\n");
  return [`failed: ${name}`, ...lines.slice(0, ERROR_LINES)].join("\n    ");
}

function costTable(costs: ReadonlyMap<string, Cost>): string[] {
  const seconds = (value: number): string => `${value.toFixed(0)} s`.padStart(8);
  const rows = [...costs].sort(([, a], [, b]) => b.cpu - a.cpu);
  return [
    "     CPU    WALL  MOST EXPENSIVE FILES",
    ...rows.slice(0, EXPENSIVE_FILES).map(([file, { cpu, wall }]) => `${seconds(cpu)}${seconds(wall)}  ${file}`),
    `${seconds(rows.reduce((sum, [, { cpu }]) => sum + cpu, 0))}${seconds(process.uptime())}  all ${rows.length} files`,
  ];
}

export default class Summary implements Reporter {
  private vitest!: Vitest;
  private readonly costs = new Map<string, Cost>();

  onInit(vitest: Vitest): void {
    this.vitest = vitest;
  }

  /** Vitest itself prints errors only at the end, which can be most of an hour away. */
  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result();
    if (state === "failed")
      this.vitest.logger.log(failure(`${test.module.relativeModuleId}: ${test.fullName}`, errors));
  }

  /** Saves after each file, so that an interrupted run leaves its figures too. */
  onTestModuleEnd(file: TestModule): void {
    const { cost } = file.meta();
    if (cost === undefined) return;
    this.costs.set(file.relativeModuleId, cost);
    const directory = join(this.vitest.config.root, "test", "results");
    mkdirSync(directory, { recursive: true });
    writeFileSync(join(directory, "costs.json"), formatCosts(this.costs));
  }

  onTestRunEnd(files: readonly TestModule[], unhandled: Errors): void {
    let passed = 0;
    const failed = unhandled.map((error) => failure("an error outside any test", [error]));
    const skipped: string[] = [];
    for (const file of files) {
      const path = file.relativeModuleId;
      // A file that could not be loaded, or whose hook failed, has no failed test of its own.
      const hookErrors = [file, ...file.children.allSuites()].flatMap((suite) => suite.errors());
      if (hookErrors.length > 0) failed.push(failure(`${path}: outside its tests`, hookErrors));
      for (const test of file.children.allTests()) {
        const { state, errors = [] } = test.result();
        const title = test.fullName.replaceAll(" > ", " ");
        const reason = reasonToSkip(path, title);
        if (state === "passed") passed++;
        else if (state === "failed") failed.push(failure(`${path}: ${title}`, errors));
        else if (!skipsAreStrict) skipped.push(`skipped: ${title}`);
        else if (reason !== undefined) skipped.push(`skipped: ${title} (allowed: ${reason})`);
        else
          failed.push(failure(`${path}: ${title}`, [{ message: "skipped, and STRICT_SKIPS=1 does not allow that" }]));
      }
    }
    const counts = `${passed} passed, ${failed.length} failed, ${skipped.length} skipped`;
    this.vitest.logger.log(
      [...(this.costs.size > 1 ? costTable(this.costs) : []), ...skipped, ...failed, counts].join("\n"),
    );
    if (failed.length > 0) process.exitCode = 1;
  }
}
