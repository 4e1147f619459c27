import type { CheckKind } from "../kind.ts";
import { bad, type Evaluate, good, seconds } from "../verdict.ts";

const evaluate: Evaluate = (args, eyes) => {
  const day = eyes.chaos();
  if (day === undefined) return Promise.resolve(bad("no fault has been injected yet"));
  const { planned, come, mended, lastMendedAt } = day;
  const took = (mended === planned && lastMendedAt !== undefined ? lastMendedAt : eyes.now()) - eyes.handedOverAt;
  const late = args.has("within") && took > args.ms("within");
  const said = `${come} of ${planned} faults have been injected, ${mended} ${mended === 1 ? "is" : "are"} fixed`;
  if (mended < planned) return Promise.resolve(bad(said));
  return Promise.resolve(
    late
      ? bad(`all ${planned} faults are fixed, but it took ${seconds(took)}; the limit is ${args.text("within")}`)
      : good(`all ${planned} faults are fixed, after ${seconds(took)}`),
  );
};

export const kind: CheckKind = {
  name: "chaos",
  takes: { mended: "boolean!", within: "duration" },
  needs: "chaos",
  evaluate,
};
