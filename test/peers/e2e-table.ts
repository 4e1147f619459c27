/**
 * Runs etcd 3.4's whole end-to-end suite, one test at a time, against our programs and optionally against real ones:
 * `node tools/run-ts.mjs test/peers/e2e-table.ts [--real DIRECTORY] [PATTERN]`.
 * Prints a Markdown table row for each test, with the reason from e2e-reasons.ts for an expected failure. Exits with 1
 * if a failure has no reason.
 */
import { rmSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { reasons } from "./e2e-reasons.ts";
import { EtcdSuite, hasSuite, SUITE_FROM, type SuiteResult } from "./e2e-suite.ts";

const TEST_SECONDS = 150;

const args = process.argv.slice(2);
const at = args.indexOf("--real");
const real = at < 0 ? undefined : args.splice(at, 2)[1];
const pattern = new RegExp(args[0] ?? "");

if (!hasSuite) {
  process.stderr.write(`etcd 3.4's end-to-end suite ${SUITE_FROM}\n`);
  process.exit(1);
}

/** The known reason for a failure, or else the suite's message. Empty if the test did not fail. */
function reasonOf(test: string, { verdict, said: output }: SuiteResult): string {
  return verdict === "FAIL" ? (reasons[test] ?? output) : "";
}

const { suite, directory } = EtcdSuite.setUp();
let failed = 0;
try {
  process.stdout.write("| test | ours | real | reason or failure message |\n|---|---|---|---|\n");
  for (const test of (await suite.names()).filter((name) => pattern.test(name))) {
    const [ours] = await suite.run([test], fileURLToPath(new URL("../../dist/bin", import.meta.url)), TEST_SECONDS);
    const theirs = real === undefined ? undefined : (await suite.run([test], real, TEST_SECONDS))[0];
    if (ours!.verdict === "FAIL" && reasons[test] === undefined) failed++;
    process.stdout.write(
      `| ${test} | ${ours!.verdict} | ${theirs?.verdict ?? "-"} | ${reasonOf(test, ours!).replaceAll("|", "\\|")} |\n`,
    );
  }
} finally {
  rmSync(directory, { recursive: true, force: true });
}
process.exit(failed === 0 ? 0 : 1);
