/**
 * Sends random valid and invalid requests from the whole client API to our member and a real one in lockstep. Every
 * field, code and message must match, except as listed in `differential/known-differences.ts`. Our member runs as 3.7
 * against a real 3.7, and as 3.6 otherwise.
 *
 *   DIFF_SEED=1,2 DIFF_COUNT=5000  seeds and requests per seed, instead of the short run; the nightly sends 20,000
 *   DIFF_KEEP=3,17,40              sends only these requests; a failure prints the list that reproduces it
 *   DIFF_TRACE=1                   prints each request and response
 *   DIFF_ALL=20                    continues after a difference, and prints up to this many
 *   REAL_ETCD=3.7.4                selects one real etcd, or `all`; by default, each pinned release gets one short run
 */
import { expect, it } from "vitest";
import { ourEtcd } from "./harness/programs.ts";
import { describeWithEach } from "./harness/real-etcds.ts";
import { type Difference, type Plan, run } from "./differential/run.ts";
import { shrink } from "./differential/shrink.ts";
import type { Target } from "./differential/step.ts";

const { DIFF_SEED, DIFF_COUNT, DIFF_KEEP, DIFF_TRACE, DIFF_ALL, REAL_ETCD } = process.env;

const SEEDS = (DIFF_SEED ?? "1").split(",").map(Number);
const COUNT = Number(DIFF_COUNT ?? 2500);
/** The request count for a release that was not selected explicitly. */
const SHORT_COUNT = 800;
const SHRINKING_RUNS_MAX = 60;

describeWithEach(
  "random requests have the same answers as of etcd",
  ["installed", "3.6.17", "3.7.4"],
  ({ version, minor, etcd }) => {
    const short = version !== minor && REAL_ETCD === undefined;
    const count = short ? Math.min(COUNT, SHORT_COUNT) : COUNT;
    for (const seed of short ? SEEDS.slice(0, 1) : SEEDS)
      it(`${count} requests of seed ${seed}`, { timeout: 1_800_000 }, async () => {
        const plan: Plan = {
          seed,
          count,
          target: minor as Target,
          real: [etcd],
          ours: [process.execPath, await ourEtcd(), ...(minor === "3.7" ? [] : ["--compatible-with=3.6"])],
          ...(DIFF_KEEP === undefined ? {} : { keep: DIFF_KEEP.split(",").map(Number) }),
          ...(DIFF_ALL === undefined ? {} : { each: printer(Number(DIFF_ALL)) }),
          ...(DIFF_TRACE === undefined
            ? {}
            : { trace: (line: string) => process.stdout.write(`${line.slice(0, 2000)}\n`) }),
        };
        const found = await run(plan);
        if (found === undefined) return;
        const { keep, difference } =
          DIFF_KEEP === undefined && DIFF_ALL === undefined
            ? await shrink(plan, found, SHRINKING_RUNS_MAX)
            : { keep: plan.keep ?? [], difference: found };
        expect.fail(
          `${difference.text}\n\nreplay: REAL_ETCD=${version} DIFF_SEED=${seed} DIFF_KEEP=${keep.join(",")} npm test -- test/peers/same-answers-random.test.ts`,
        );
      });
  },
);

function printer(left: number): (difference: Difference) => boolean {
  return ({ at, text }) => {
    process.stdout.write(`DIFFERENCE ${at} ${text}\n`);
    return --left > 0;
  };
}
