/** Finds a shorter list that still fails, by delta debugging. Each try plays a whole sequence, so the tries are few. */

/** @param failsAfter plays a list, and returns how many of its items it took to fail; undefined if it did not fail */
export async function shortened<T>(
  failing: readonly T[],
  failsAfter: (items: readonly T[]) => Promise<number | undefined>,
  tries: number,
): Promise<readonly T[]> {
  let best = failing;
  let left = tries;
  const accepts = async (items: readonly T[]): Promise<boolean> => {
    const count = left-- > 0 ? await failsAfter(items) : undefined;
    if (count !== undefined) best = items.slice(0, count);
    return count !== undefined;
  };
  // The cause is usually among the last steps, and short lists are cheap to play.
  for (let length = 1; length < best.length; length *= 2) if (await accepts(best.slice(-length))) break;
  for (let size = Math.floor(best.length / 2); size >= 1; size = Math.floor(size / 2))
    for (let at = 0; at + size < best.length;) if (!(await accepts(best.toSpliced(at, size)))) at += size;
  return best;
}
