/** Reads the end of the audit logs that the API servers wrote. A user can put anything into those files. */
import { constants } from "node:fs";
import { open } from "node:fs/promises";
import type { AuditFile, AuditRow } from "../../contract/kubernetes/state.ts";
import type { Commands } from "../../contract/commands.ts";
import { listAt, numberAt, textAt } from "../../kubernetes/server/objects/kube-object.ts";
import type { HostFiles } from "../../userland/world.ts";

export const AUDIT_BYTES_MAX = 4 * 1024 * 1024;
export const AUDIT_ROWS_MAX = 500;
const FIELD_CHARS_MAX = 300;
/** The Lease requests of components, and health checks. Matched before parsing, because they are most of a log. */
const HEARTBEAT =
  /"requestURI":"\/(?:healthz|livez|readyz)|"userAgent":"kube(?:let|-scheduler|-controller-manager)\/[^"]*","objectRef":\{"resource":"leases"/;

type Command = Commands["kubernetes.audit"];

export interface AuditSource {
  readonly host: string;
  readonly files: Pick<HostFiles, "real" | "shown">;
  /** "-" for standard output */
  readonly realPath: string;
}

export async function readAuditLogs(sources: readonly AuditSource[], args: Command["args"]): Promise<Command["reply"]> {
  const files: AuditFile[] = [];
  const rows: AuditRow[] = [];
  for (const { host, files: tree, realPath } of sources) {
    const path = realPath === "-" ? realPath : tree.shown(realPath);
    const end = path === "-" ? undefined : await endOf(tree, path).catch(() => undefined);
    files.push({ host, path, read: end === undefined ? "failed" : end.isWhole ? "whole" : "partly" });
    rows.push(...newestRows(host, end?.text ?? "", args));
  }
  rows.sort((a, b) => b.at - a.at);
  return { files, rows: rows.slice(0, AUDIT_ROWS_MAX), more: rows.length > AUDIT_ROWS_MAX };
}

/** @returns undefined unless it is a regular file @throws if it is missing, or a link leads out of the host */
async function endOf(
  tree: AuditSource["files"],
  path: string,
): Promise<{ text: string; isWhole: boolean } | undefined> {
  // opening a pipe would block
  const file = await open(tree.real(path), constants.O_RDONLY | (constants.O_NONBLOCK ?? 0));
  try {
    const stat = await file.stat();
    if (!stat.isFile()) return undefined;
    const length = Math.min(stat.size, AUDIT_BYTES_MAX);
    const { buffer, bytesRead } = await file.read(Buffer.allocUnsafe(length), 0, length, stat.size - length);
    return { text: buffer.toString("utf8", 0, bytesRead), isWhole: length === stat.size };
  } finally {
    await file.close();
  }
}

/** One row for each request, from its last stage. @returns at most one row more than is shown */
function newestRows(host: string, text: string, { containing, heartbeats }: Command["args"]): AuditRow[] {
  const words = containing.toLowerCase().split(/\s+/);
  const seen = new Set<string>();
  const rows: AuditRow[] = [];
  for (const line of text.split("\n").reverse()) {
    if (rows.length > AUDIT_ROWS_MAX) break;
    const row = heartbeats || !HEARTBEAT.test(line) ? rowOf(host, line) : undefined;
    if (row === undefined || seen.has(row.id)) continue;
    seen.add(row.id);
    const { user, impersonated, verb, object, code, level, source, agent } = row;
    const searched = [user, impersonated, verb, object, code, level, source, agent].join(" ").toLowerCase();
    if (words.every((word) => searched.includes(word))) rows.push(row);
  }
  return rows;
}

/** @returns undefined if the line is not an audit event, such as a line that was cut */
function rowOf(host: string, line: string): AuditRow | undefined {
  let event: unknown;
  try {
    event = JSON.parse(line);
  } catch {
    return undefined;
  }
  const cut = (value: unknown): string => (typeof value === "string" ? value.slice(0, FIELD_CHARS_MAX) : "");
  const field = (path: string): string => cut(textAt(event, path));
  const at = Date.parse(field("requestReceivedTimestamp"));
  if (field("auditID") === "" || Number.isNaN(at)) return undefined;
  const { annotations } = event as { readonly annotations?: Readonly<Record<string, unknown>> | null };
  const target = ["resource", "name", "subresource"].map((part) => field(`objectRef.${part}`)).filter(Boolean);
  const namespace = field("objectRef.resource") === "namespaces" ? "" : field("objectRef.namespace");
  return {
    id: `${host}/${field("auditID")}`,
    host,
    at,
    user: field("user.username"),
    impersonated: field("impersonatedUser.username"),
    verb: field("verb"),
    object:
      target.length === 0
        ? field("requestURI").split("?")[0]!
        : `${target.join("/")}${namespace === "" ? "" : ` in ${namespace}`}`,
    code: numberAt(event, "responseStatus.code"),
    level: field("level"),
    source: cut(listAt(event, "sourceIPs")[0]),
    agent: field("userAgent"),
    decision: cut(annotations?.["authorization.k8s.io/decision"]),
    reason: cut(annotations?.["authorization.k8s.io/reason"]),
  };
}
