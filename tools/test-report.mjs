/**
 * `node tools/test-report.mjs REPORT`: ends a Vitest run that tools/test.mjs did not start with the same summary, and
 * the same check of skipped tests. REPORT is the output of Vitest's JSON reporter.
 */
import { project } from "./freshness.mjs";
import { Outcome, readReport } from "./test-outcome.mjs";

const outcome = new Outcome();
outcome.addFiles(readReport(process.argv[2], project));
process.exitCode = outcome.close() ? 0 : 1;
