import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, it } from "vitest";
import { Audit, auditPolicy } from "../../kubernetes/server/http/audit.ts";
import { requestInfo } from "../../kubernetes/server/http/request-info.ts";
import { AUDIT_BYTES_MAX, AUDIT_ROWS_MAX, type AuditSource, readAuditLogs } from "./audit-log.ts";

const root = mkdtempSync(join(tmpdir(), "quorum-lab-audit-"));
afterAll(() => rmSync(root, { recursive: true }));

const files = { real: (path: string) => join(root, path), shown: (real: string) => real.slice(root.length) };
const ALL = { containing: "", heartbeats: false };
let requests = 0;

/** The lines that an API server writes for a request. */
function logged(method: string, uri: string, code: number, agent = "kubectl/v1"): string {
  let text = "";
  const policy = auditPolicy({ kind: "Policy", apiVersion: "audit.k8s.io/v1", rules: [{ level: "Metadata" }] });
  const audit = new Audit(policy, (line) => (text += line));
  const { pathname, searchParams } = new URL(uri, "https://m1");
  const request = {
    id: `id-${++requests}`,
    uri,
    info: requestInfo(method, pathname, searchParams),
    user: { name: "jane", groups: [] },
    impersonated: undefined,
    address: "10.0.0.7",
    agent,
    received: requests,
  };
  audit.report("RequestReceived", request, undefined, "", requests);
  audit.report("ResponseComplete", request, { code }, "allow", requests);
  return text;
}

function source(host: string, text: string): AuditSource {
  writeFileSync(join(root, host), text);
  return { host, files, realPath: join(root, host) };
}

it("merges the hosts' logs into one row for each request, newest first, and filters by words", async () => {
  const first = logged("DELETE", "/apis/apps/v1/namespaces/shop/deployments/web", 200);
  const second = logged("GET", "/version?token=secret", 200);
  const third = logged("GET", "/api/v1/namespaces/shop/secrets", 403);
  const sources = [source("m1", first + third), source("m2", second)];
  const { rows } = await readAuditLogs(sources, ALL);
  expect(rows.map(({ host, verb, object, code }) => `${host} ${verb} ${object} ${code}`)).toEqual([
    "m1 list secrets in shop 403",
    "m2 get /version 200",
    "m1 delete deployments/web in shop 200",
  ]);
  expect(rows[0]).toMatchObject({ user: "jane", level: "Metadata", source: "10.0.0.7", decision: "allow" });
  expect((await readAuditLogs(sources, { ...ALL, containing: "Jane  delete" })).rows).toEqual([rows[2]]);
});

it("leaves out heartbeats unless asked, but not a user's request for a Lease", async () => {
  const lease = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/kube-scheduler";
  const text =
    logged("PUT", lease, 200, "kube-scheduler/v1") + logged("GET", "/livez", 200) + logged("DELETE", lease, 200);
  const sources = [source("m1", text)];
  expect((await readAuditLogs(sources, ALL)).rows).toMatchObject([{ verb: "delete" }]);
  expect((await readAuditLogs(sources, { ...ALL, heartbeats: true })).rows).toHaveLength(3);
});

it("neither shows nor searches bodies, and skips lines that are not events", async () => {
  const event = logged("POST", "/api/v1/namespaces/shop/secrets", 201).replaceAll(
    "}\n",
    ',"requestObject":"hunter2"}\n',
  );
  const sources = [source("m1", `null\n[]\n{"auditID":"x"}\n${event}{"kind":"Ev`)];
  const reply = await readAuditLogs(sources, ALL);
  expect(reply.rows).toHaveLength(1);
  expect(JSON.stringify(reply)).not.toContain("hunter2");
  expect((await readAuditLogs(sources, { ...ALL, containing: "hunter2" })).rows).toEqual([]);
});

it("reads only the end of a large file, and returns a bounded number of rows", async () => {
  const old = logged("DELETE", "/api/v1/namespaces/old", 200);
  const recent = Array.from({ length: AUDIT_ROWS_MAX + 1 }, () => logged("GET", "/version", 200)).join("");
  const sources = [source("m1", `${old}${" ".repeat(AUDIT_BYTES_MAX)}\n${recent}`)];
  const reply = await readAuditLogs(sources, ALL);
  expect([reply.rows.length, reply.more, reply.files[0]!.read]).toEqual([AUDIT_ROWS_MAX, true, "partly"]);
  expect((await readAuditLogs(sources, { ...ALL, containing: "delete" })).rows).toEqual([]);
});

it("reports a log that is missing, is a directory, or goes to standard output", async () => {
  mkdirSync(join(root, "directory"));
  const paths = [join(root, "missing"), join(root, "directory"), "-"];
  const reply = await readAuditLogs(
    paths.map((realPath) => ({ host: "m1", files, realPath })),
    ALL,
  );
  expect(reply.files.map(({ read }) => read)).toEqual(["failed", "failed", "failed"]);
});
