/** Collects test results and prints them by name at the end, where the reader of a long log looks. */
import { readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { stripVTControlCharacters } from "node:util";
import { reasonToSkip, skipsAreStrict } from "./test-skips.mjs";

/** Lines of each error that are repeated at the end. The full text is further up. */
const ERROR_LINES = 6;
/** Each of its tests is one script. */
const CORPUS = join("test", "shell", "same-as-bash.test.ts");

function shortened(message) {
  const lines = stripVTControlCharacters(message)
    // Vitest's JSON report has this instead of the timeout message.
    .replace("Error: STACK_TRACE_ERROR", "Error: timed out")
    .trim()
    .split("\n")
    .filter((line) => !/^\s+at .*(node_modules|node:internal)/.test(line));
  return lines.slice(0, ERROR_LINES).join("\n    ");
}

/**
 * @typedef {{ name: string, why: string }} Failure
 * @typedef {{ passed: number, failed: Failure[], skipped: string[] }} FileOutcome
 */

/** @returns {Map<string, FileOutcome>} the results in Vitest's JSON report, by path within the project */
export function readReport(report, project) {
  const files = new Map();
  for (const file of JSON.parse(readFileSync(report, "utf8")).testResults) {
    const outcome = { passed: 0, failed: [], skipped: [] };
    for (const one of file.assertionResults) {
      if (one.status === "passed") outcome.passed++;
      else if (one.status === "failed")
        outcome.failed.push({ name: one.fullName, why: shortened(one.failureMessages.join("\n")) });
      else outcome.skipped.push(one.fullName);
    }
    // a file that could not be loaded, or whose preparation failed, has no failed test of its own
    if (file.status === "failed" && outcome.failed.length === 0)
      outcome.failed.push({ name: "the file itself", why: shortened(file.message) });
    files.set(relative(project, file.name), outcome);
  }
  return files;
}

export class Outcome {
  /** @type {Map<string, FileOutcome>} */
  #files = new Map();
  /** Failures that did not recur when their file ran alone. @type {Set<Failure>} */
  #unsteady = new Set();

  /** Adds the result of a check that is not a test file. */
  add(name, { passed = 0, failed = [] }) {
    this.#files.set(name, { passed, failed, skipped: [] });
  }

  addFiles(files) {
    for (const [file, outcome] of files) this.#files.set(file, outcome);
  }

  failedFiles() {
    return [...this.#files].filter(([, { failed }]) => failed.length > 0).map(([file]) => file);
  }

  /** Marks the failures that did not recur when their files ran alone. They still count as failures. */
  noteAlone(files) {
    for (const [file, outcome] of files) {
      const again = new Set(outcome.failed.map(({ name }) => name));
      for (const failure of this.#files.get(file)?.failed ?? [])
        if (!again.has(failure.name)) this.#unsteady.add(failure);
    }
  }

  /**
   * Prints what was skipped and what failed, by name, and `N passed, N failed, N skipped`. @returns whether nothing
   * failed
   */
  close() {
    const files = [...this.#files];
    const failed = files.flatMap(([file, outcome]) => outcome.failed.map((failure) => ({ file, failure })));
    const skipped = [];
    for (const [file, outcome] of files)
      for (const name of outcome.skipped) {
        const reason = reasonToSkip(file, name);
        if (!skipsAreStrict) skipped.push(name);
        else if (reason !== undefined) skipped.push(`${name} (allowed: ${reason})`);
        else failed.push({ file, failure: { name, why: "skipped, and tools/test-skips.mjs does not allow that" } });
      }
    const passed = files.reduce((sum, [, outcome]) => sum + outcome.passed, 0);
    for (const name of skipped) console.log(`skipped: ${name}`);
    for (const { file, failure } of failed)
      console.log(
        `failed${this.#unsteady.has(failure) ? " (passed when run alone)" : ""}: ${file}: ${failure.name}\n    ${failure.why}`,
      );
    const corpus = this.#files.get(CORPUS)?.passed;
    if (corpus !== undefined) console.log(`${corpus} scripts of the corpus match real bash`);
    console.log(`${passed} passed, ${failed.length} failed, ${skipped.length} skipped`);
    return failed.length === 0;
  }
}
