/** What etcd stores about itself in the buckets other than `key` (etcd server/storage/schema). */
import { AlarmMember, AlarmType } from "../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../base/proto/id-hex.ts";
import { isPlainObject } from "../../base/proto/plain-object.ts";
import { isRevision, mainOf } from "../../etcd/mvcc/revision.ts";

/** A bucket's entries. Keys are Latin-1, which keeps every byte. */
export type BucketEntries = ReadonlyMap<string, Buffer>;

export interface StoredMember {
  /** hex */
  readonly id: string;
  readonly name: string;
  readonly peerUrls: readonly string[];
  readonly isLearner: boolean;
}

export interface EtcdMetadata {
  /** such as "3.6.0"; "" if it is not stored */
  readonly clusterVersion: string;
  /** "" before etcd 3.6 */
  readonly storageVersion: string;
  /** the index of the last applied Raft entry */
  readonly appliedIndex: number;
  /** of the last compaction that began; 0 if there was none */
  readonly compactRevision: number;
  readonly members: readonly StoredMember[];
  /** `alarm` is "NOSPACE" or "CORRUPT", and `member` an ID in hex */
  readonly alarms: readonly { readonly alarm: string; readonly member: string }[];
  readonly leases: number;
  readonly authEnabled: boolean;
}

/** @param onProblem is called for each entry that cannot be decoded */
export function readMetadata(
  buckets: ReadonlyMap<string, BucketEntries>,
  onProblem: (problem: string) => void,
): EtcdMetadata {
  const get = (bucket: string, key: string): Buffer | undefined => buckets.get(bucket)?.get(key);
  const revision = (key: string): number => {
    const value = get("meta", key);
    return value !== undefined && isRevision(value) ? mainOf(value) : 0;
  };
  const decodeAll = <T>(bucket: string, decode: (key: string, value: Buffer) => T): T[] =>
    [...(buckets.get(bucket) ?? [])].flatMap(([key, value]) => {
      try {
        return [decode(key, value)];
      } catch {
        onProblem(`an entry of the bucket "${bucket}" cannot be decoded`);
        return [];
      }
    });
  const index = get("meta", "consistent_index");
  return {
    clusterVersion: get("cluster", "clusterVersion")?.toString() ?? "",
    storageVersion: get("meta", "storageVersion")?.toString() ?? "",
    appliedIndex: index?.length === 8 ? Number(index.readBigUInt64BE(0)) : 0,
    compactRevision: Math.max(revision("finishedCompactRev"), revision("scheduledCompactRev")),
    members: decodeAll("members", memberOf),
    alarms: decodeAll("alarm", (key) => {
      const { alarm, memberID } = AlarmMember.decode(Buffer.from(key, "latin1"));
      return { alarm: alarm === AlarmType.CORRUPT ? "CORRUPT" : "NOSPACE", member: idHex(memberID) };
    }),
    leases: buckets.get("lease")?.size ?? 0,
    authEnabled: get("auth", "authEnabled")?.[0] === 1,
  };
}

function memberOf(id: string, value: Buffer): StoredMember {
  const member: unknown = JSON.parse(value.toString());
  if (!isPlainObject(member)) throw new SyntaxError("not an object");
  const { name, peerURLs, isLearner } = member;
  return {
    id,
    name: typeof name === "string" ? name : "",
    peerUrls: Array.isArray(peerURLs) ? peerURLs.map(String) : [],
    isLearner: isLearner === true,
  };
}
