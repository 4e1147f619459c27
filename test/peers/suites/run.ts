/**
 * `npm run etcd-suites -- [SUITE...] [--only PATTERN] [--real] [--at-once N]`: runs etcd 3.7's test suites against our
 * programs or, with --real, against real etcd. Prints each test that does not pass and saves its output in
 * test/results. Exits with 1 if a failure has no reason in reasons.ts.
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { fileURLToPath } from "node:url";
import { parseArgs } from "node:util";
import { inShard } from "../../shard.ts";
import { isBuilt, needsRelease, newestOf } from "../real-etcd/releases.ts";
import { reasons } from "./reasons.ts";
import { runsSideBySide, Suite, type SuiteName, SUITES } from "./suite.ts";

/** A passing robustness test takes about a minute. Checking the history of a failed one can exhaust the memory. */
const TEST_SECONDS: Readonly<Record<SuiteName, number>> = { common: 600, e2e: 600, robustness: 180 };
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

mkdirSync(RESULTS, { recursive: true });
for (const name of names) {
  const suite = await Suite.open(
    name,
    values.real ? newestOf("3.7").folder : fileURLToPath(new URL("../../../dist/bin", import.meta.url)),
  );
  const counts = { PASS: 0, FAIL: 0, SKIP: 0 };
  try {
    const left = [...inShard((await suite.names()).filter((test) => new RegExp(values.only).test(test)))];
    const worker = async (): Promise<void> => {
      for (let test = left.shift(); test !== undefined; test = left.shift()) {
        const started = Date.now();
        const { verdict, output } = await suite.run(test, TEST_SECONDS[name], RESULTS);
        counts[verdict]++;
        process.stdout.write(`${verdict} ${name} ${test} (${Math.round((Date.now() - started) / 1000)} s)\n`);
        if (verdict === "PASS" && name !== "robustness") continue;
        writeFileSync(`${RESULTS}${name}-${test}${values.real ? "-real" : ""}.log`, output);
        if (verdict === "FAIL" && reasons[test] === undefined) process.exitCode = 1;
        process.stdout.write(
          `| ${name} | ${test} | ${verdict} | ${verdict === "FAIL" ? (reasons[test] ?? "") : ""} |\n`,
        );
      }
    };
    await Promise.all(Array.from({ length: runsSideBySide ? Number(values["at-once"]) : 1 }, worker));
  } finally {
    suite.close();
  }
  process.stdout.write(`${counts.PASS} passed, ${counts.FAIL} failed, ${counts.SKIP} skipped\n`);
}
