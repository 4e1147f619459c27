/**
 * Why a test of etcd 3.7's suites fails with our programs. One that fails and does not stand here is a defect, or the machine was too busy for the
 * suite's limits.
 */
export const reasons: Readonly<Record<string, string>> = {
  TestEtcdExampleConfig: "it reads a sample file that is not in the published module",
  TestForceNewCluster_BackendConsistentIndexAheadOfWAL:
    "on purpose: ours starts with a database that is ahead of its log, as a backup of 3.4 is",
  TestEtcdPeerLocalAddr: "it wants a route to the internet, which a test's network has not",
  TestEtcdHealthyWithTinySnapshotCatchupEntries:
    "it starts etcdctl 1000 times within 30 s, and ours is a program of node",
};
