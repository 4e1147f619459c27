/**
 * Ends a run with what the reader of a long log looks for: the slowest files, the skipped and the failed tests by name,
 * the files that the run left out, and `N passed, N failed, N skipped`. With STRICT_SKIPS=1, a skipped test fails unless
 * it is allowed.
 */
import { stripVTControlCharacters } from "node:util";
import type { Reporter, TestCase, TestModule, Vitest } from "vitest/node";
import { reasonToSkip, skipsAreStrict } from "./skips.ts";
import { suiteOf, testFiles } from "./suites.ts";

/** Lines of each error that are shown here. Vitest prints the full text before this summary. */
const ERROR_LINES = 6;
const SLOWEST_FILES = 10;
const LATER_SUITES = { e2e: ".ci/run", system: "npm run test:all" };

type Errors = readonly { readonly message: string }[];

function failure(name: string, errors: Errors): string {
  const lines = stripVTControlCharacters(errors.map(({ message }) => message.trim()).join("\n")).split("\n");
  return [`failed: ${name}`, ...lines.slice(0, ERROR_LINES)].join("\n    ");
}

function slowest(files: readonly TestModule[]): string[] {
  return files
    .map((file) => ({ path: file.relativeModuleId, seconds: file.diagnostic().duration / 1000 }))
    .sort((a, b) => b.seconds - a.seconds)
    .slice(0, SLOWEST_FILES)
    .map(({ path, seconds }) => `${seconds.toFixed(0).padStart(5)} s  ${path}`);
}

/** A passed gate must not look like a run of all tests. */
function leftOut({ config }: Vitest): string[] {
  const selected = config.project;
  if (selected.length === 0) return [];
  const suites = testFiles(config.root).map(suiteOf);
  return Object.entries(LATER_SUITES)
    .filter(([suite]) => !selected.includes(suite))
    .map(([suite, command]) => `test files left to ${command}: ${suites.filter((name) => name === suite).length}`);
}

export default class Summary implements Reporter {
  private vitest!: Vitest;

  onInit(vitest: Vitest): void {
    this.vitest = vitest;
  }

  /** Vitest itself prints errors only at the end, which can be most of an hour away. */
  onTestCaseResult(test: TestCase): void {
    const { state, errors } = test.result();
    if (state === "failed")
      this.vitest.logger.log(failure(`${test.module.relativeModuleId}: ${test.fullName}`, errors));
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
    const times = files.length > 1 ? ["The slowest files:", ...slowest(files)] : [];
    this.vitest.logger.log([...times, ...skipped, ...failed, ...leftOut(this.vitest), counts].join("\n"));
    if (failed.length > 0) process.exitCode = 1;
  }
}
