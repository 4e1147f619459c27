/**
 * The prefix under which the v2 tree is stored in the v3 keyspace, as in etcd 3.4's v2v3 store. It is defined here
 * instead of with the v2 API because a backup without v3 data keeps only these keys.
 */

/** No v3 user is likely to have keys here; a member serves one v2 tree. */
export const V2_PREFIX = "/_etcd_v2";

/** All keys of the tree, including v2 users and roles. */
export const v2Range = { key: Buffer.from(`${V2_PREFIX}/`), rangeEnd: Buffer.from(`${V2_PREFIX}0`) } as const;

/** Holds the last event of the tree; its history is the event history. */
export const V2_ACTION_KEY = Buffer.from(`${V2_PREFIX}/act`);

export function isV2Key(key: Buffer): boolean {
  return key.compare(v2Range.key) >= 0 && key.compare(v2Range.rangeEnd) < 0;
}
