/** Gives a large database a WAL as a Kubernetes cluster writes it: mostly renewals of Leases, and compactions. */
import { rmSync } from "node:fs";
import { Client, connect } from "../../core/etcd/client/index.ts";
import { encodeStored, type KubeObject } from "../../core/kubernetes/schema/index.ts";
import { ifUnchanged, putOp } from "../../core/recovery/salvage/testing/directories.ts";
import type { ClusterProcesses } from "../peers/harness/cluster-processes.ts";
import { run } from "../peers/harness/run.ts";
import { builtProgram } from "./pair.ts";

const NODES = 64;
/** Of this many writes, one changes a ConfigMap. */
const CHANGE_EVERY = 50;
const COMPACT_EVERY = 10_000;

const managedBy = (manager: string, time: string, fields: readonly string[]): object[] => [
  {
    manager,
    operation: "Update",
    apiVersion: "v1",
    time: `${time.slice(0, 19)}Z`,
    fieldsType: "FieldsV1",
    fieldsV1: { "f:spec": Object.fromEntries(fields.map((field) => [`f:${field}`, {}])) },
  },
];

function objectOf(name: string, count: number): { key: string; object: KubeObject } {
  const time = new Date().toISOString();
  const uid = `00000000-0000-0000-0000-${name.padStart(12, "0")}`;
  if (count % CHANGE_EVERY === 0) {
    const metadata = { name, namespace: "shop", uid, managedFields: managedBy("kubectl", time, ["data"]) };
    const object = { apiVersion: "v1", kind: "ConfigMap", metadata, data: { count: String(count).repeat(300) } };
    return { key: `/registry/configmaps/shop/${name}`, object };
  }
  const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime: time.replace("Z", "000Z") };
  const ownerReferences = [{ apiVersion: "v1", kind: "Node", name, uid }];
  const managedFields = managedBy("kubelet", time, Object.keys(spec));
  const metadata = { name, namespace: "kube-node-lease", uid, ownerReferences, managedFields };
  const object = { apiVersion: "coordination.k8s.io/v1", kind: "Lease", metadata, spec };
  return { key: `/registry/leases/kube-node-lease/${name}`, object };
}

/**
 * Restores the snapshot as the stopped member's data, and writes to it. It then kills the member, so that, as in a copy
 * of a running member, the WAL has writes that the database lacks.
 */
export async function makeLongHistory(cluster: ClusterProcesses, snapshot: string, entries: number): Promise<void> {
  const member = cluster.members[0]!;
  rmSync(member.dataDir, { recursive: true });
  const identity = ["--name", member.plan.name, "--initial-advertise-peer-urls", member.peerUrl];
  const restore = ["snapshot", "restore", snapshot, "--data-dir", member.dataDir, ...identity];
  await run(builtProgram("etcdutl"), [...restore, "--initial-cluster", cluster.initialCluster]);
  await member.start(cluster.initialCluster, "new");
  await member.ready();
  const client = new Client(connect(member.clientUrl));
  const revisions = new Map<string, number>();
  let written = 0;
  const node = async (name: string): Promise<void> => {
    while (written < entries) {
      const count = ++written;
      const { key, object } = objectOf(name, count);
      const put = putOp({ key: Buffer.from(key), value: encodeStored(object) });
      const { revision } = (await client.txn(ifUnchanged(Buffer.from(key), revisions.get(key) ?? 0, put))).header!;
      revisions.set(key, revision);
      if (count % COMPACT_EVERY === COMPACT_EVERY / 2) await client.compact({ revision });
    }
  };
  try {
    await Promise.all(Array.from({ length: NODES }, (_, at) => node(`node-${at}`)));
    await member.stop("SIGKILL");
  } finally {
    client.close();
  }
}
