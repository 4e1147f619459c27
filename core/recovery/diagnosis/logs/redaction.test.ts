import { expect, it } from "vitest";
import { diagnosisText } from "../text.ts";
import { capnslog, failure, reportOf, zap } from "../testing/logs.ts";
import { evidenceText } from "./redaction.ts";

it.each([
  'parse "postgres://k3s:HUSH/HUSH@db:5432/k3s": invalid port ":HUSH" after host',
  'parse "postgres://k3s:HUSH": invalid port ":HUSH" after host',
  'parse "postgres://k3s:HUSH%HUSH@db": invalid URL escape "%HUSH"',
  "postgres://k3s:HUSH@HUSH?HUSH#HUSH@db/k3s?sslkey=HUSH",
  "postgres://k3s:12/HUSH@db",
  "postgres://k3s:HUSH HUSH@db",
  "k3s:HUSH@tcp(db:3306)/k3s",
  'Get "https://discovery.etcd.io/HUSH/_config/size?quorum=false": i/o timeout',
  "https://kv.example/v2/keys/discovery/HUSH",
  "kubeadm join 192.0.2.1:6443 --token HUSH --control-plane --certificate-key HUSH",
  "--certificate-key=HUSH --discovery-token  HUSH",
  '["k3s", "--agent-token", "HUSH"]',
  "--tokenHUSHHUSH --userroot:HUSH",
  "token hush12.0123456789abhush is invalid",
  "token HUSHabcdefghijkl.17 is invalid",
  "K100123abcd::server:HUSH",
  "authorization: bearer HUSH",
  "eyJhbGciOiJSUzI1NiJ9.HUSH.HUSH",
  "ETCD_ROOT_PASSWORD:    a HUSH",
  "ETCDCTL_USER:              root:HUSH",
  "PGPASSWORD=HUSH K3S_TOKEN=HUSH DB_PASS=HUSH",
  "-----BEGIN EC PRIVATE KEY----- HUSH",
  "client-key-data: HUSH",
  `MHcCAQEEHUSH${"a1/B".repeat(13)}`,
  `Using certificate key: ${"48555348".repeat(8)}`,
  "dbname=postgres user=replicator password='a HUSH' host=db",
  "{'host': 'db', 'password': 'a HUSH'}",
  "crc mismatchroot@cp1:~# anything HUSH",
  "etcdctl --endpoints https://kv:2379 put HUSH HUSH",
])("shows no secret of %s", async (text) => {
  const logrus = `time="2026-03-05T10:00:00Z" level=fatal msg=${JSON.stringify(`starting kubernetes: ${text}`)}`;
  for (const line of [failure(0, text), capnslog(0, `discovery failed: ${text}`), logrus]) {
    const report = await reportOf(line);
    expect(report.logs[0]!.events).toHaveLength(1);
    expect(JSON.stringify(report) + diagnosisText(report)).not.toMatch(/HUSH|48555348/i);
  }
});

it.each([
  "dial tcp 192.0.2.1:2380: connect: connection refused (https://kv-1.example:2380,https://[2001:db8::1]:2380)",
  "go.etcd.io/bbolt@v1.3.10/db.go:1204 registry.example/etcd:v3.5.17@sha256:0123",
  "bootstrap data already found and encrypted with different token",
  "open /var/lib/rancher/rke2/server/db/etcd/member/snap/0000000000000002.snap.db: no such file or directory",
  "flag provided but not defined: --auth-token-ttl",
  "tls: private key does not match public key",
])("keeps %s", (text) => {
  expect(evidenceText(text)).toBe(text);
});

it("shows the name of a variable, but not its value", () => {
  for (const variable of ["ETCDCTL_ENDPOINTS", "ETCDCTL_ENDPOINTS=HUSH"])
    expect(evidenceText(zap(0, "conflict", { "environment-variable": variable }))).toBe(
      "conflict (environment-variable=ETCDCTL_ENDPOINTS)",
    );
});

it("shows nothing of a command in a pasted session", async () => {
  const report = await reportOf(capnslog(0, "walpb: crc mismatch"), "root@cp1:~# unlock HUSH 'etcdserver: no space'");
  expect(report.causes).toMatchObject([
    { id: "wal-corrupt", evidence: [{ text: capnslog(0, "walpb: crc mismatch") }] },
  ]);
  expect(JSON.stringify(report)).not.toContain("HUSH");
});

it("leaves out the part of a very long record that it does not search", () => {
  expect(evidenceText(`panic: ${"a:".repeat(5000)} --token HUSH`)).toBe("panic: ...");
});
