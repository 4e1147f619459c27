/**
 * Random requests of the whole client API, valid and invalid, to our member and a real one in lockstep: every field, every
 * code and every text is equal, but for what `differential/known-differences.ts` lists. Ours is a 3.7 beside a 3.7, and else a 3.6.
 *
 *   DIFF_SEED=1,2 DIFF_COUNT=5000  these seeds, each of so many requests, instead of the short run; CI makes 20,000 in all
 *   DIFF_KEEP=3,17,40             only these of its requests: how a failure says it can be replayed
 *   DIFF_TRACE=1                  prints each request and answer
 *   DIFF_ALL=20                   goes on after a difference and prints them, so many at most
 *   REAL_ETCD=3.7.4               all of that with one real etcd, or with `all`; by themselves, releases of today get one short run each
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
/** Of a release that is not asked for by name. */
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
