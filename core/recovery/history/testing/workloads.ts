/** Random requests for a `RecordedCluster`. Each workload returns the function that makes its next step. */
import { seededRandom } from "../../../base/platform/random.ts";
import * as pb from "../../../base/proto/gen/etcdserverpb.ts";
import { ifUnchanged, putOp, type Request } from "../../salvage/testing/directories.ts";
import type { RecordedCluster } from "./recorded-cluster.ts";

type Step = () => Promise<void>;

const bytes = (text: string): Buffer => Buffer.from(text);
const deleteOp = (key: string, end = ""): pb.RequestOp =>
  pb.RequestOp.create({ requestDeleteRange: pb.DeleteRangeRequest.create({ key: bytes(key), rangeEnd: bytes(end) }) });
export const grant = (ID: bigint): Request => ({ leaseGrant: pb.LeaseGrantRequest.create({ ID, TTL: 3600 }) });
export const revoke = (ID: bigint): Request => ({ leaseRevoke: pb.LeaseRevokeRequest.create({ ID }) });

function dice(seed: number): (sides: number) => number {
  const random = seededRandom(seed);
  return (sides) => random.below(sides);
}

/** As API servers write: with conflicts, creations of what exists, events that expire, and the compactor's key. */
export function kubernetesWorkload(cluster: RecordedCluster, seed: number): Step {
  const roll = dice(seed);
  const leases: bigint[] = [];
  let count = 0;
  const write = (key: string, expected: number, lease = 0n): Promise<void> =>
    cluster.apply({
      txn: ifUnchanged(bytes(key), expected, putOp({ key: bytes(key), value: bytes(`v${count++}`), lease })),
    });
  const revisionOf = (key: string, age = 0): number =>
    cluster.at(key, cluster.position.revision - age)?.modRevision ?? 0;
  return async () => {
    const [choice, key] = [roll(20), `/objects/${roll(40)}`];
    const lease = `/leases/${roll(3)}`;
    if (choice < 9) await write(lease, revisionOf(lease));
    else if (choice < 13) await write(key, revisionOf(key));
    else if (choice === 13) await write(key, 0);
    else if (choice === 14) await write(lease, revisionOf(lease, 3));
    else if (choice === 15 && revisionOf(key) > 0) {
      const txn = ifUnchanged(bytes(key), revisionOf(key), deleteOp(key));
      for (let tries = roll(2); tries >= 0; tries--) await cluster.apply({ txn });
    } else if (choice === 16) {
      if (leases.length === 0 || roll(2) === 0) await cluster.apply(grant(leases[leases.push(BigInt(++count)) - 1]!));
      await write(`/events/${count}`, 0, leases.at(-1));
    } else if (choice === 17 && leases.length > 2) await cluster.apply(revoke(leases.shift()!));
    else if (choice === 18 && roll(3) === 0) {
      const own = bytes("compact_rev_key");
      const version = (cluster.at("compact_rev_key")?.version ?? 0) - roll(2);
      const compare = [pb.Compare.create({ key: own, target: pb.Compare_CompareTarget.VERSION, version })];
      await cluster.apply({
        txn: pb.TxnRequest.create({ compare, success: [putOp({ key: own, value: bytes(`${count++}`) })] }),
      });
    }
  };
}

/** Puts with repeated values, deletions of keys and ranges, leases, and transactions of every kind. */
export function plainWorkload(cluster: RecordedCluster, seed: number): Step {
  const roll = dice(seed);
  const leases: bigint[] = [];
  let count = 0;
  const anyKey = (): string => `k${roll(3)}${roll(6)}`;
  const anyPut = (key = anyKey()): pb.RequestOp =>
    putOp({
      key: bytes(key),
      value: bytes(roll(3) === 0 ? "repeated".slice(0, 8 * roll(2)) : `v${count++}`),
      lease: roll(6) === 0 ? (leases.at(-1) ?? 0n) : 0n,
    });
  const anyCompare = (key: string): pb.Compare => {
    const { modRevision = 0, createRevision = 0, version = 0, value = bytes("none") } = cluster.at(key) ?? {};
    const { MOD, CREATE, VERSION, VALUE } = pb.Compare_CompareTarget;
    const operands = [
      { target: MOD, modRevision },
      { target: CREATE, createRevision: createRevision * roll(2) },
      { target: VERSION, version: version + roll(2) },
      { target: VALUE, value: roll(2) === 0 ? value : bytes("repeated") },
    ];
    return pb.Compare.create({ key: bytes(key), result: roll(4) === 0 ? roll(4) : 0, ...operands[roll(4)] });
  };
  return async () => {
    const [choice, key] = [roll(40), anyKey()];
    if (choice < 24) await cluster.apply({ put: anyPut().requestPut });
    else if (choice < 28) await cluster.apply({ deleteRange: deleteOp(key).requestDeleteRange });
    else if (choice === 28)
      await cluster.apply({ deleteRange: deleteOp(key, `${key.slice(0, 2)}9`).requestDeleteRange });
    else if (choice === 29) await cluster.apply(grant(leases[leases.push(BigInt(++count)) - 1]!));
    else if (choice === 30 && leases.length > 0) await cluster.apply(revoke(leases.shift()!));
    else if (choice === 31) await cluster.apply({ put: pb.PutRequest.create({ key: bytes(key), ignoreValue: true }) });
    else {
      const success = [roll(4) === 0 ? deleteOp(key) : anyPut(key), ...(roll(3) === 0 ? [anyPut(`${key}+`)] : [])];
      const failure = roll(4) === 0 ? [anyPut()] : [];
      await cluster.apply({ txn: pb.TxnRequest.create({ compare: [anyCompare(key)], success, failure }) });
    }
  };
}
