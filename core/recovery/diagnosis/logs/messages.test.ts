import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, it } from "vitest";
import { capnslog, causesOf, idsOf, PEER, reportOf, zap } from "../testing/logs.ts";
import { Matcher } from "./match.ts";
import { MESSAGES } from "./messages.ts";
import { isProblem, type ProblemId, PROBLEMS, type SymptomId } from "./problems.ts";

const root = join(import.meta.dirname, "../../../..");

/** A message, and after " | " its error. */
const SAMPLES: Partial<Record<ProblemId | SymptomId, string[]>> = {
  "database-behind-snapshot": [
    "failed to recover v3 backend from snapshot",
    "recovering backend from snapshot error",
    "database file (/d/member/snap/db index 4) does not match with snapshot (index 21)",
  ],
  "database-corrupt": [
    "freepages: failed to get all reachable pages",
    "Page expected to be: 7, but self identifies as 0",
    "page 12 already freed",
    "invalid separator in bucket key: 'a'",
    "invalid freelist page: 3",
    "fatal error: fault",
    "failed to open database | invalid database",
  ],
  "wal-corrupt": [
    "discovery failed | walpb: crc mismatch",
    "wal: max entry size limit exceeded",
    "cannot use none as id",
    "state.commit 5 is out of range [9, 9]",
    "adjusted commit index is ahead of the last WAL entry",
    "discovery failed | adjusted commit index 27 exceeds the last WAL entry index 12",
  ],
  "wal-missing": ["failed to open WAL | wal: file not found"],
  "wal-repaired": ["repaired WAL | wal: max entry size limit exceeded"],
  "permission-denied": ["cannot access data directory", "failed to open WAL | permission denied"],
  "data-directory-locked": ["db file is flocked by another process, or taking too long"],
  "disk-full": [
    "failed to save Raft hard state and entries | no space left on device",
    "cannot access data directory | no space left on device",
  ],
  "disk-error": ["failed to save Raft hard state and entries", "failed to commit tx | input/output error"],
  "fatal-error": ["discovery failed | something new"],
  "member-data-lost": [
    "etcd cluster join failed: duplicate node name found",
    `member ${PEER} has already been bootstrapped`,
    "tocommit(31) is out of range [lastIndex(0)]",
  ],
  "member-removed": ["server error | the member has been permanently removed from the cluster"],
  "member-not-added": ["discovery failed | error validating peerURLs {}: member count is unequal"],
  "initial-cluster-mismatch": ['discovery failed | couldn\'t find local name "m9"'],
  "join-failed": ["discovery failed | cannot fetch cluster info from peer urls"],
  "cluster-id-mismatch": ["request cluster ID mismatch"],
  "learner-stuck": ["etcdserver: too many learner members in cluster"],
  "stale-learners": ["discovery failed | membership: too many learner members in cluster"],
  "address-changed": [
    "listen tcp 192.0.2.1:2380: bind: cannot assign requested address",
    "this server is a not a member of the etcd cluster",
  ],
  "address-in-use": ["listen tcp 192.0.2.1:2380: bind: address already in use"],
  "no-quorum": [
    "failed to publish local member to cluster through raft",
    "publish error: etcdserver: request timed out",
    `${PEER} is starting a new election at term 4`,
  ],
  "peer-unreachable": [
    "prober detected unhealthy status | i/o timeout",
    `health check for peer ${PEER} could not connect`,
  ],
  "certificate-expired": ["rejected connection | x509: certificate has expired or is not yet valid"],
  "certificate-not-yet-valid": ["x509: certificate has expired or is not yet valid: current time 1970 is before 2026"],
  "certificate-name-mismatch": ['rejected connection | tls: "192.0.2.2" does not match any of DNSNames'],
  "certificate-rejected": [
    "rejected connection on peer endpoint | x509: certificate signed by unknown authority",
    "rejected connection | tls: client didn't provide a certificate",
  ],
  "certificate-unreadable": ["discovery failed | open /pki/peer.key: permission denied"],
  "tls-mismatch": ["rejected connection | tls: first record does not look like a TLS handshake"],
  "connection-closed": ["rejected connection on client endpoint | EOF"],
  "clock-drift": ["prober found high clock drift", `the clock difference against peer ${PEER} is too high`],
  "slow-disk": ["slow fdatasync", "sync duration of 2.5s, expected less than 1s"],
  "slow-request": ["apply request took too long", "took too long (120ms) to execute"],
  "large-response": ['request "" with result "range_response_count:900 size:52000000" took too long (2s) to execute'],
  "slow-read-index": ["waiting for ReadIndex response took too long", "timed out waiting for read index response"],
  "leader-overloaded": ["leader failed to send out heartbeat on time", "server is likely overloaded"],
  "leader-lost": [`lost leader ${PEER} at term 3`],
  "peer-disconnected": ["sending buffer is full", "peer became inactive", "lost TCP streaming connection"],
  nospace: [
    "mvcc: database space exceeded",
    "message exceeded backend quota",
    "failed to apply request | etcdserver: no space",
  ],
  "data-inconsistent": [
    "found data inconsistency with peers",
    "found different hash values",
    "etcdserver: corrupt cluster",
  ],
  "stopped-by-signal": ["received signal; shutting down", "received terminated signal, shutting down..."],
  "v2-data": ["illegal v2store content"],
  "version-mismatch": [
    "invalid downgrade; server version is lower than determined cluster version",
    "invalid downgrade; (current version: 3.4.45 is lower than determined cluster version: 3.5).",
    "invalid downgrade; server version is not allowed to join when downgrade is enabled",
  ],
  "forced-new-cluster": ["forcing restart member"],
  "invalid-configuration": ["flag provided but not defined: -enable-v2"],
  "out-of-memory": ["fatal error: runtime: out of memory"],
  "process-exited": ["etcd.service: Main process exited", "[talos] service[etcd](Running): Health check failed"],
  "unknown-peer": ["failed to find remote peer in cluster"],
  "removed-peer": ["rejected Raft message from removed member"],
  "reconfiguration-refused": ["etcdserver: unhealthy cluster"],
  "client-error": ["retrying of unary invoker failed | context deadline exceeded"],
};

it.each(Object.entries(SAMPLES))("recognizes %s in both formats", async (id, samples) => {
  for (const sample of samples) {
    const [message, error] = sample.split(" | ");
    for (const line of [zap(0, message!, { error }), capnslog(0, sample.replace(" | ", ": "))]) {
      const report = await reportOf(line, line, line);
      expect([idsOf(report), report.symptoms.map((one) => one.id)], line).toEqual(
        isProblem(id) ? [[id], []] : [[], [id]],
      );
      for (const { drill } of report.causes)
        expect(existsSync(join(root, "resources/drills", drill)), drill).toBe(true);
    }
  }
});

it("finds every wording, however short", () => {
  const unconditional = MESSAGES.filter((one) => (one.with ?? one.after ?? one.afterPanic ?? one.inside) === undefined);
  for (const { wordings, means, outside, generic, writer } of unconditional)
    for (const wording of wordings) {
      const program = writer === "kubelet" ? writer : outside && !generic ? "kube-apiserver" : "etcd";
      const record = { text: `x ${wording}`, program, source: "", stamp: "", line: 1, lines: 1 };
      expect(new Matcher().match(record)?.means, wording).toBe(means);
    }
});

it("documents every cause", () => {
  const page = readFileSync(join(root, "docs/reference/repairing-a-cluster.md"), "utf8");
  expect(Object.keys(PROBLEMS).filter((id) => !page.includes(`\`${id}\``))).toEqual([]);
});

it.each([
  "nginx: listen tcp 0.0.0.0:80: bind: address already in use",
  '{"level":"fatal","caller":"shop/main.go:9","msg":"failed","error":"no space left on device"}',
  "Mar  5 10:00:00 etcd-1 containerd[7]: panic: page 12 already freed",
  'Mar  5 10:00:00 cp1 k3s[7]: E0305 10:00:00.1 7 authentication.go:1] "Unable to authenticate" err="x509: certificate has expired"',
  'time="2026-03-05T10:00:00Z" level=error msg="Failed to save etcd snapshot: open /backup/a: permission denied"',
  zap(0, "apply request took too long", { request: 'key:"walpb: crc mismatch"' }),
  capnslog(
    0,
    String.raw`read-only range request "key:\"\\\" took walpb: crc mismatch\" " with result "size:5" took too long (1s) to execute`,
  ),
])("finds no cause in another program's error or a user's key: %s", async (line) => {
  expect(await causesOf(line)).toEqual([]);
});

it("blames the database for a Go panic only if it began in bbolt", async () => {
  const panic = ["panic: runtime error: index out of range [9] with length 2", "", "goroutine 1 [running]:"];
  const bbolt = "go.etcd.io/bbolt.(*Cursor).search(0x1)";
  expect(await causesOf(...panic, bbolt)).toEqual(["database-corrupt"]);
  expect(await causesOf(...panic, "go.etcd.io/etcd/server/v3/lease.f(0x1)", bbolt)).toEqual([]);
});

it("reads a missing member as removed only when Bitnami's script tries to rejoin", async () => {
  const error = "Error: etcdserver: member not found";
  expect(await causesOf("etcd 10:00:00.10 INFO  ==> Updating member in existing cluster", error)).toEqual([
    "member-removed",
  ]);
  expect(await causesOf(error)).toEqual([]);
});
