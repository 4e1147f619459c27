/** Which keys two sides of a comparison add, remove or change. `backup diff` and the Snapshots view both use it. */

/** The keys that exist on one side. A Map is one. */
export interface KeySet<T> {
  entries(): Iterable<readonly [string, T]>;
  get(key: string): T | undefined;
}

export interface KeyChange<T> {
  readonly key: string;
  readonly change: "added" | "removed" | "changed" | "unchanged";
  readonly before: T | undefined;
  readonly after: T | undefined;
}

/**
 * Each key of either side, in that side's order.
 * @param sameValue must not go by revisions: after a restore, a cluster uses them again for other writes
 */
export function* keyChanges<T>(
  old: KeySet<T>,
  next: KeySet<T>,
  sameValue: (before: T, after: T) => boolean,
): Generator<KeyChange<T>> {
  for (const [key, before] of old.entries()) {
    const after = next.get(key);
    const change = after === undefined ? "removed" : sameValue(before, after) ? "unchanged" : "changed";
    yield { key, change, before, after };
  }
  for (const [key, after] of next.entries())
    if (old.get(key) === undefined) yield { key, change: "added", before: undefined, after };
}
