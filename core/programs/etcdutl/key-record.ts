import { mustBeRevision } from "../../etcd/mvcc/restore-keyspace.ts";
import { isTombstone, mainOf } from "../../etcd/mvcc/revision.ts";
import { KeyValue } from "../../base/proto/gen/mvccpb.ts";

/** One record of bucket `key`. @throws RecordError, WireError */
export function decodeKeyRecord(
  key: Buffer,
  value: Buffer,
): { readonly main: number; readonly tombstone: boolean; readonly key: string } {
  mustBeRevision("key", key, key);
  return { main: mainOf(key), tombstone: isTombstone(key), key: KeyValue.decode(value).key.toString("latin1") };
}
