/** Splits the items of a long test into shards, so that CI can run a few of them, or several jobs all of them. */

/**
 * @param shard `K/N` selects every Nth item, starting with the Kth. An empty string selects all.
 * @throws if the shard is malformed or empty, because a run without tests must not pass
 */
export function inShard<T>(items: readonly T[], shard: string = process.env["SHARD"] ?? ""): readonly T[] {
  if (shard === "") return items;
  const [index = 0, total = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.slice(1).map(Number) ?? [];
  if (index < 1 || index > total) throw new Error(`SHARD=${shard}: a shard is written K/N, with K from 1 to N`);
  if (index > items.length) throw new Error(`SHARD=${shard} is empty: there are only ${items.length} items`);
  return items.filter((_, position) => position % total === index - 1);
}
