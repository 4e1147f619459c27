/** The `stable-leader` check: the term stays the same for some time. */
import * as v from "valibot";
import { awaitLeader } from "../cluster-waits.ts";
import { duration, words } from "../fields.ts";
import { finalKind } from "../final-kind.ts";
import { bad, good, type Verdict } from "../verdict.ts";

/** A busy computer can cause an election by itself, but rarely in every one of these periods. */
const PERIODS = 3;

export const kind = finalKind({
  name: "stable-leader",
  runs: "at-end",
  // Watching the term would delay the start, so a stable leader always counts as a goal of the task.
  alwaysScores: true,
  args: () => v.object({ for: duration, checks: words }),
  action: (args) => `watching the term for ${args.for.text}`,
  async perform(args, grader): Promise<Verdict> {
    const first = await awaitLeader(grader);
    let last = first;
    for (let period = 0; period < PERIODS; period++) {
      const { term } = last;
      await grader.wait(args.for.ms);
      last = await awaitLeader(grader);
      if (last.term === term) return good(`${last.host} stayed the leader of term ${term} for ${args.for.text}`);
    }
    return bad(
      `the term rose from ${first.term} to ${last.term}, with an election in each of ${PERIODS} periods of ${args.for.text}`,
    );
  },
});
