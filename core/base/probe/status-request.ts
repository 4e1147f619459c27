/**
 * The request with which a lab finds out whether kubectl works. An API server that a lab started serves it like any other,
 * but leaves it out of its traffic, traces, audit log, metrics and log, because no user or component sent it.
 */
export const STATUS_REQUEST = {
  agent: "quorum-lab-status",
  /** Without a resourceVersion, the API server reads it from etcd. */
  path: "/api/v1/namespaces/default/services/kubernetes",
} as const;

export function isStatusRequest(request: {
  readonly method?: string | undefined;
  readonly url?: string | undefined;
  readonly headers: { readonly "user-agent"?: string | undefined };
}): boolean {
  const { method, url, headers } = request;
  return method === "GET" && url === STATUS_REQUEST.path && headers["user-agent"] === STATUS_REQUEST.agent;
}
