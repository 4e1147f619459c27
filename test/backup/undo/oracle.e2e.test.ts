/** `backup undo` on random changes in a real cluster. UNDO_SEEDS and UNDO_FROM choose other seeds; `trial.ts` and `release-trial.ts` have the oracles. */
import { setTimeout as pause } from "node:timers/promises";
import { describe, expect, it, onTestFinished } from "vitest";
import { hasRealCluster, needsRealCluster } from "../real-cluster.ts";
import { UndoCluster } from "./cluster.ts";
import { hasHelm, needsHelm } from "./application.ts";
import { ReleaseTrial } from "./release-trial.ts";
import { Trial } from "./trial.ts";

const FROM = Number(process.env["UNDO_FROM"] ?? 1);
const SEEDS = Number(process.env["UNDO_SEEDS"] ?? 4);
const SEEDS_A_CLUSTER = 20;
const AT_ONCE = 4;

const groups = Array.from({ length: Math.ceil(SEEDS / SEEDS_A_CLUSTER) }, (_, at) => {
  const first = FROM + at * SEEDS_A_CLUSTER;
  return [first, Math.min(first + SEEDS_A_CLUSTER, FROM + SEEDS) - 1] as const;
});

describe.skipIf(!hasRealCluster || !hasHelm)(`an undo in a real cluster (${needsRealCluster}; ${needsHelm})`, () => {
  it.for(groups)(
    "leaves a namespace like its twin without the mistake, and an application whole, for seeds %i to %i",
    { timeout: 1_800_000 },
    async ([first, last]) => {
      const cluster = new UndoCluster();
      onTestFinished(() => cluster.close());
      await cluster.start();
      const seeds = Array.from({ length: last - first + 1 }, (_, at) => first + at);
      const trials = new Set(seeds.flatMap((seed) => [new Trial(cluster, seed), new ReleaseTrial(cluster, seed)]));
      const failures: string[] = [];
      const each = async (phase: (trial: Trial | ReleaseTrial) => Promise<unknown>): Promise<void> => {
        const waiting = trials.values();
        const work = async (): Promise<void> => {
          for (const trial of waiting)
            await phase(trial).catch((error) => {
              trials.delete(trial);
              const seen = error.actual === undefined ? "" : `\n${JSON.stringify(error.actual)}`;
              failures.push(`UNDO_FROM=${trial.seed} UNDO_SEEDS=1: ${error.message}${seen}\n${trial.log.join("\n")}`);
            });
        };
        await Promise.all(Array.from({ length: AT_ONCE }, work));
        // Kubernetes notes the time of an apply only to the second, and people are slower than that.
        await pause(1100);
      };
      const results: Record<string, number> = {};
      await each((trial) => trial.setUp());
      await each((trial) => trial.makeMistake());
      await each((trial) => trial.makeGoodChanges("before"));
      await cluster.copy();
      await each((trial) => trial.makeGoodChanges("after"));
      await each(async (trial) => {
        for (const result of [await trial.undoAndCompare()].flat()) results[result] = (results[result] ?? 0) + 1;
      });
      process.stdout.write(`Seeds ${first} to ${last}: ${JSON.stringify(results)}\n`);
      if (failures.length > 0) expect.fail(failures.join("\n\n"));
    },
  );
});
