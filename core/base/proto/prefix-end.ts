/**
 * The client API expresses "all keys with a prefix" as a range up to the first key after them (etcd client/v3,
 * GetPrefixRangeEnd).
 */

const OPEN_END = Buffer.from([0]);

/**
 * The exclusive range end: the prefix up to its last byte below 0xff, with that byte incremented; "\0" (unbounded) if
 * there is none.
 */
export function prefixEnd(prefix: Buffer): Buffer {
  for (let at = prefix.length - 1; at >= 0; at--) {
    if (prefix[at]! < 0xff) return Buffer.concat([prefix.subarray(0, at), Buffer.from([prefix[at]! + 1])]);
  }
  return OPEN_END;
}
