/** The `chaos` check: all planned faults have been injected and fixed, optionally within a time limit. */
import * as v from "valibot";
import { boolean, duration } from "../fields.ts";
import { polledKind } from "../kind.ts";
import { bad, good, seconds, type Verdict } from "../verdict.ts";

export const kind = polledKind({
  name: "chaos",
  runs: "often",
  needs: ["chaos"],
  args: () => v.object({ fixed: boolean, within: v.optional(duration) }),
  async evaluate(args, inspector): Promise<Verdict> {
    const day = inspector.chaos();
    if (day === undefined) return bad("no fault has been injected yet");
    const { planned, injected, fixed, lastFixedAt } = day;
    const took =
      (fixed === planned && lastFixedAt !== undefined ? lastFixedAt : inspector.now()) - inspector.attemptStartedAt;
    const late = args.within !== undefined && took > args.within.ms;
    const output = `${injected} of ${planned} faults have been injected, ${fixed} ${fixed === 1 ? "is" : "are"} fixed`;
    if (fixed < planned) return bad(output);
    return late
      ? bad(`all ${planned} faults are fixed, but it took ${seconds(took)}; the limit is ${args.within.text}`)
      : good(`all ${planned} faults are fixed, after ${seconds(took)}`);
  },
});
