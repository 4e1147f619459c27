/**
 * Shrinks a failing run: drops halves, quarters and so on of its steps, as long as the same kind of difference remains.
 */
import { type Difference, type Plan, run } from "./run.ts";

export interface Shrunk {
  readonly keep: readonly number[];
  readonly difference: Difference;
}

/** @param runsMax limits the attempts, each of which starts new members */
export async function shrink(plan: Plan, found: Difference, runsMax: number): Promise<Shrunk> {
  let keep = (plan.keep ?? Array.from({ length: plan.count }, (_, index) => index)).filter(
    (index) => index <= found.at,
  );
  // a difference that is not reproducible would use up all attempts, which takes ten minutes
  if ((await run({ ...plan, keep }))?.kind !== found.kind)
    return { keep, difference: { ...found, text: `${found.text}\nIt did not come again.` } };
  let difference = found;
  let runs = 0;
  for (let size = Math.ceil(keep.length / 2); ; size = Math.ceil(size / 2)) {
    for (let from = 0; from < keep.length && runs < runsMax;) {
      const fewer = [...keep.slice(0, from), ...keep.slice(from + size)];
      runs++;
      const again = fewer.length === 0 ? undefined : await run({ ...plan, keep: fewer });
      if (again?.kind !== found.kind) from += size;
      else {
        keep = fewer.filter((index) => index <= again.at);
        difference = again;
      }
    }
    if (size <= 1 || runs >= runsMax) return { keep, difference };
  }
}
