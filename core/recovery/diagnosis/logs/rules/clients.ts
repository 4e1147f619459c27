/** What clients of etcd print: etcdctl, Patroni, and the Go client inside kube-apiserver, K3s and others. */
import { ENDPOINT, generic, report } from "./message.ts";

const endpoint = { topic: ENDPOINT } as const;
const checked = { topic: /(?:^| |\/\/)([\w.:[\]-]{1,260}) is (?:un)?healthy: / } as const;
/** the second cell of `endpoint status`; a later one is IS LEADER, followed by IS LEARNER */
const MEMBER_ID = String.raw`[\da-f]{8,16} ?[|,]`;
const row = (cells: string): RegExp =>
  new RegExp(String.raw`^(?:\| {1,64})?\S{1,260}:\d{4,5} {0,64}[|,] {1,64}${cells}`);

/** Checked with etcdctl 3.4 to 3.7. */
export const ETCDCTL = [
  report("endpoint-healthy", "is healthy: successfully committed proposal", checked),
  report("endpoint-healthy", "| true |", { with: row("true "), ...endpoint }),
  report("endpoint-unhealthy", "is unhealthy: failed to", checked),
  report("endpoint-unhealthy", "Failed to get the status of endpoint", endpoint),
  report("endpoint-unhealthy", "| false |", { with: row("false "), ...endpoint }),
  report("endpoint-leads", ["| true | false |", ", true, false,"], { with: row(MEMBER_ID), ...endpoint }),
  report("endpoint-answered", ["| false |", ", false,"], { with: row(MEMBER_ID), ...endpoint }),
  report("member-unstarted", ["| unstarted |", ", unstarted,"], { topic: /^(?:\| {1,8})?([\da-f]{8,16})\b/ }),
];

const FAILED_REQUESTS = ["Failed to get list of machines from", "Request to server * failed"];
const failed = (...errors: string[]): string[] =>
  FAILED_REQUESTS.flatMap((start) => errors.map((error) => `${start} * ${error}`));

/** From the reports in https://github.com/patroni/patroni/issues: 1207, 1270, 1939, 2180, 2249 and 2558. */
export const PATRONI = [
  report("v2-api-disabled", failed("page not found"), { with: /\/v2: / }),
  report("api-not-found", failed("page not found"), endpoint),
  report("certificate-rejected", failed("alert bad certificate")),
  report("connection-refused", failed("Connection refused"), endpoint),
  report("connection-timeout", failed("ConnectTimeoutError"), endpoint),
  report("client-error", [...FAILED_REQUESTS, "Error communicating with DCS", "INFO: waiting on etcd"], endpoint),
  report("client-error", "DCS is not accessible"),
  report("client-served", "no action. I am", { after: "client-error" }),
  report("client-served", "no action. I am", { after: "connection-refused" }),
  report("client-served", "no action. I am", { after: "connection-timeout" }),
];

/** 2380 and 2381 are for peers and metrics. The others are common for a second etcd, as for events. */
const CLIENT_PORT = /:(?:2379|238[2-9]|400[12])(?!\d)/;

/** The API server's other connections of gRPC are to sockets, and to a collector of traces at port 4317. */
const OVER_GRPC = { with: /addrConn\.createTransport .{0,512}dial tcp(?! \S{1,260}:4317)/, ...endpoint } as const;

/** The errors are in etcd's api/v3rpc/rpctypes/error.go. */
export const CLIENTS = [
  report("authentication-refused", [
    "etcdserver: user name is empty",
    "etcdserver: authentication failed",
    "etcdserver: permission denied",
  ]),
  report("request-too-large", "etcdserver: request is too large"),
  report("connection-refused", "connection refused", { with: CLIENT_PORT, ...endpoint }),
  report("connection-refused", "connection refused", { inside: "etcd-connection", ...endpoint }),
  report("connection-refused", "connection refused", { writer: "api-server", ...OVER_GRPC }),
  report("connection-refused", "connection refused", { after: "api-server-without-etcd", ...OVER_GRPC }),
  report("api-server-without-etcd", "no such host", { writer: "api-server", with: OVER_GRPC.with }),
  report("connection-timeout", ["dial tcp * i/o timeout", "no route to host"], { with: CLIENT_PORT, ...endpoint }),
  // The client itself gave up, as a healthy API server does with its spare connections when it starts.
  report("ignored", [
    "authentication handshake failed: context canceled",
    "authentication handshake failed * use of closed network connection",
    "retrying of unary invoker failed * code = Canceled",
  ]),
  report("client-error", ["retrying of unary invoker failed", "failed to connect to the etcd server"], endpoint),
  report("client-error", "transport: authentication handshake failed", { ...generic, ...endpoint }),
  report("client-error", [
    "etcdserver: request timed out",
    "etcdserver: leader changed",
    "etcdserver: too many requests",
  ]),
  report("client-error", "etcd cluster is unavailable or misconfigured", endpoint),
];
