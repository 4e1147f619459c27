/** The `chaos` check: all planned faults have been injected and fixed, optionally within a time limit. */
import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, seconds } from "../verdict.ts";

const evaluate: Evaluate = (args, inspector) => {
  const day = inspector.chaos();
  if (day === undefined) return Promise.resolve(bad("no fault has been injected yet"));
  const { planned, injected, fixed, lastFixedAt } = day;
  const took =
    (fixed === planned && lastFixedAt !== undefined ? lastFixedAt : inspector.now()) - inspector.attemptStartedAt;
  const late = args.has("within") && took > args.ms("within");
  const output = `${injected} of ${planned} faults have been injected, ${fixed} ${fixed === 1 ? "is" : "are"} fixed`;
  if (fixed < planned) return Promise.resolve(bad(output));
  return Promise.resolve(
    late
      ? bad(`all ${planned} faults are fixed, but it took ${seconds(took)}; the limit is ${args.text("within")}`)
      : good(`all ${planned} faults are fixed, after ${seconds(took)}`),
  );
};

export const kind: CheckKind = {
  name: "chaos",
  takes: { fixed: "boolean!", within: "duration" },
  synonyms: { mended: "fixed" },
  needs: "chaos",
  evaluate,
};
