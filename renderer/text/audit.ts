/** Strings of the Audit tab. */
import { plural } from "../../core/base/text/numbers.ts";
import type { AuditFile, AuditRow } from "../../core/contract/kubernetes/state.ts";

export const auditText = {
  title: "Audit log",
  filter: "Filter, such as: delete secrets",
  filterLabel: "Filter the audit log",
  heartbeats: "Include heartbeats",
  heartbeatsHint: "Also show health checks, and the Lease requests of kubelets, schedulers and controller managers.",
  count: (n: number, more: boolean) => `${more ? "newest " : ""}${plural(n, "request")}`,
  columns: {
    time: "time",
    user: "user",
    verb: "verb",
    object: "object",
    code: "code",
    level: "level",
    source: "source",
  },
  user: ({ user, impersonated }: AuditRow) =>
    user === "" ? "(not authenticated)" : impersonated === "" ? user : `${user} as ${impersonated}`,
  client: "client",
  server: "API server",
  decision: "authorization",
  decided: ({ decision, reason }: AuditRow) => (reason === "" ? decision || "not reached" : `${decision}: ${reason}`),
  file: ({ host, path, read }: AuditFile) =>
    path === "-"
      ? `${host} logs to standard output, which is not shown here`
      : `${host}:${path}${{ whole: "", partly: " (only its end is read)", failed: " (cannot be read)" }[read]}`,
  loading: "Reading the audit log...",
  failed: "Could not read the audit log",
  off: "Auditing is off",
  offHint:
    "An API server keeps an audit log only if it has a policy and a log file. Write a policy, and add both flags to the API server. For a static pod, also mount both paths as hostPath volumes.",
  policyPath: "/etc/kubernetes/audit/policy.yaml",
  policy: "apiVersion: audit.k8s.io/v1\nkind: Policy\nrules:\n- level: Metadata",
  flagsTitle: "Flags of kube-apiserver",
  flags: "--audit-policy-file=/etc/kubernetes/audit/policy.yaml\n--audit-log-path=/var/log/kubernetes/audit.log",
  empty: "No requests are logged yet",
  emptyHint: "Only the requests that match the audit policy are logged.",
  noMatch: "No request matches the filter",
};
