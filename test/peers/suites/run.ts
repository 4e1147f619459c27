/**
 * `npm run etcd-suites -- [SUITE...] [--only PATTERN] [--real] [--at-once N]`: runs etcd 3.7's test suites against our
 * programs or, with --real, against real etcd. Saves the output of each test that does not pass in test/results.
 * Such a test counts as skipped if reasons.ts explains it, and as failed otherwise.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { inShard } from "../../shard.ts";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { knownReason, WITH_REAL_ETCDCTL } from "./reasons.ts";
import { runsSideBySide, Suite, type SuiteName, SUITES } from "./suite.ts";

/**
 * The longest common test, TestAuthority, starts etcdctl 2,000 times. A passing robustness test takes about a minute,
 * and checking the history of a failed one can exhaust the memory.
 */
const TEST_SECONDS: Readonly<Record<SuiteName, number>> = { common: 1800, e2e: 600, robustness: 180 };
/**
 * The robustness suite's blackhole lasts only while silent peer streams stay open, as they do in etcd 3.7.4. This is
 * longer than the minute that the suite waits for a failpoint. See README.md.
 */
const KEEP_SILENT_STREAMS = { ETCD_RAFT_READ_TIMEOUT: "2m" } as const;
const RESULTS = fileURLToPath(new URL("../../results/", import.meta.url));

const { values, positionals } = parseArgs({
  options: {
    only: { type: "string", default: "" },
    real: { type: "boolean", default: false },
    "at-once": { type: "string", default: "3" },
  },
  allowPositionals: true,
});
const names = SUITES.filter((name) => positionals.length === 0 || positionals.includes(name));
const missing = ["3.7", "3.6"].map(newestOf).find((release) => !isBuilt(release));
if (missing !== undefined || names.length < positionals.length) {
  process.stderr.write(`${missing === undefined ? `the suites are ${SUITES.join(", ")}` : needsRelease(missing)}\n`);
  process.exit(2);
}

const counts = { passed: 0, failed: 0, skipped: 0 };

async function runTest(name: SuiteName, suite: Suite, test: string): Promise<void> {
  const started = Date.now();
  const variables = name === "robustness" && !values.real ? KEEP_SILENT_STREAMS : {};
  const result = await suite.run(test, TEST_SECONDS[name], RESULTS, variables);
  const passed = result.verdict === "PASS";
  const reason = passed ? undefined : knownReason(test, result);
  counts[passed ? "passed" : reason === undefined ? "failed" : "skipped"]++;
  if (!passed || name === "robustness")
    writeFileSync(`${RESULTS}${name}-${test}${values.real ? "-real" : ""}.log`, result.output);
  const note = passed ? "" : `: ${reason === undefined ? "NOT EXPECTED" : `expected, ${reason}`}`;
  process.stdout.write(`${result.verdict} ${name} ${test} (${Math.round((Date.now() - started) / 1000)} s)${note}\n`);
}

mkdirSync(RESULTS, { recursive: true });
const real = newestOf("3.7");
const programs = values.real ? real.directory : fileURLToPath(new URL("../../../dist/bin", import.meta.url));
for (const name of names) {
  const suite = await Suite.open(name, programs);
  const withRealEtcdctl = await Suite.open(name, programs, real.etcdctl);
  try {
    const left = [...inShard((await suite.names()).filter((test) => new RegExp(values.only).test(test)))];
    const worker = async (): Promise<void> => {
      for (let test = left.shift(); test !== undefined; test = left.shift())
        await runTest(name, WITH_REAL_ETCDCTL.has(test) ? withRealEtcdctl : suite, test);
    };
    await Promise.all(Array.from({ length: runsSideBySide ? Number(values["at-once"]) : 1 }, worker));
  } finally {
    suite.close();
    withRealEtcdctl.close();
  }
}
process.stdout.write(`${counts.passed} passed, ${counts.failed} failed, ${counts.skipped} skipped\n`);
process.exitCode = counts.failed === 0 ? 0 : 1;
