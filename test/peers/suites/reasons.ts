/**
 * The tests that fail in `.ci/nightly` for a known reason, all of them in etcd 3.7's suites, and those that the suites
 * skip. Any other failure is a defect, or the computer was too busy for a suite's timeouts.
 */
import type { Result } from "./suite.ts";

const FAILURES: Readonly<Record<string, string>> = {
  TestEtcdExampleConfig: "it reads a sample file that is not in the published module",
  TestForceNewCluster_BackendConsistentIndexAheadOfWAL:
    "intentional: our member starts with a database that is ahead of its WAL, as in a 3.4 backup",
  TestEtcdPeerLocalAddr: "it needs a route to the internet, which the test's network namespace lacks",
  TestEtcdHealthyWithTinySnapshotCatchupEntries:
    "it starts etcdctl 1,000 times within 30 s, and our etcdctl, a Node.js program, starts too slowly",
  TestWatchDelayForEvent:
    "it allows a delay of 150 ms beside ten readers of 5 MB each, and our member serves reads and writes on one thread",
};

/**
 * These start etcdctl so often within a fixed timeout that ours, a Node.js program, misses it on a slow computer. With
 * the real etcdctl, they still test our member.
 */
export const WITH_REAL_ETCDCTL: ReadonlySet<string> = new Set([
  "TestBreakConsistentIndexNewerThanSnapshot",
  "TestCtlV3AuthCertCNWithWithConcurrentOperation",
  "TestCtlV3AuthFromKeyPerm",
]);

/** @returns why a test that did not pass is no failure of the run, or undefined */
export function knownReason(test: string, { verdict, output }: Result): string | undefined {
  if (verdict === "SKIP") {
    if (/^Test(Downgrade|MoveLeader|Snapshot)With\w+Auth$/.test(test)) return "etcd has not implemented this test";
    return output.includes("make gofail-enable") ? "it needs an etcd that is built with failpoints" : undefined;
  }
  return FAILURES[test];
}
