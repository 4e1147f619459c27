/**
 * The proxy's HTTP/1.1 endpoints (etcd server/proxy/grpcproxy: health.go, metrics.go): a member's /metrics, /health (a
 * read from the members) and /proxy/health (a read and a watch through the proxy's own address).
 */
import type { IncomingMessage } from "node:http";
import type { AgentOptions } from "node:https";
import { isIP } from "node:net";
import { parseEndpoint } from "../client/endpoint.ts";
import type { CallOptions, Channel } from "../client/index.ts";
import { Code, EtcdError, goErrorText, StatusError } from "../../base/proto/errors.ts";
import {
  KVService,
  RangeRequest,
  WatchCreateRequest,
  WatchRequest,
  WatchService,
} from "../../base/proto/gen/etcdserverpb.ts";
import type { AddressBook } from "../../base/platform/address-book.ts";
import { allowMethod, answer, errorText, type HttpExchange } from "../rpc/http/reply.ts";
import type { Http1Server } from "../rpc/http/http1-server.ts";
import type { Log } from "../server/log.ts";
import type { Kv } from "./kv.ts";
import { destination, overSocket } from "../../base/platform/confinement/sockets.ts";
import { request as httpRequest, SecureAgent } from "../../base/platform/confinement/http.ts";

/** Health check timeouts, ms. */
const GET_MS = 1000;
const WATCH_MS = 3000;
/** Timeout for fetching a member's metrics, ms. */
const METRICS_MS = 30_000;

const healthKey = Buffer.from("a");
const DENIED = new EtcdError("PermissionDenied").message;

type Get = (options: CallOptions) => Promise<unknown>;

/** @returns the failure, or undefined if healthy */
async function readFails(get: Get): Promise<string | undefined> {
  try {
    await get({ timeoutMs: GET_MS });
    return undefined;
  } catch (error) {
    // A permission error still proves that the server responds.
    if ((error as Error).message === DENIED) return undefined;
    return `GET ERROR:${textOf(error as Error)}`;
  }
}

function textOf(error: Error): string {
  if (!(error instanceof StatusError)) return error.message;
  return error.code === Code.DeadlineExceeded ? "context deadline exceeded" : goErrorText(error);
}

async function watchFails(channel: Channel): Promise<string | undefined> {
  const stream = channel.stream(WatchService.Watch, { timeoutMs: WATCH_MS });
  try {
    stream
      .write(WatchRequest.create({ createRequest: WatchCreateRequest.create({ key: healthKey }) }))
      .catch(() => undefined); // the responses report the error
    for await (const _ of stream.responses) return undefined;
    return undefined;
  } catch (error) {
    return error instanceof StatusError && error.code !== Code.DeadlineExceeded ? undefined : "WATCH TIMEOUT";
  } finally {
    stream.cancel();
  }
}

function addCheck(http: Http1Server, path: string, check: () => Promise<string | undefined>, log: Log): void {
  http.route(path, async (exchange) => {
    if (!allowMethod(exchange, "GET")) {
      log.warn("/health error", { "status-code": 405 });
      return;
    }
    const reason = await check();
    if (reason === undefined) {
      answer(exchange.response, "text/plain; charset=utf-8", '{"health":"true","reason":""}');
      return;
    }
    const output = JSON.stringify({ health: "false", reason });
    errorText(exchange.response, 503, output);
    log.warn("/health error", { output, "status-code": 503 });
  });
}

export function addHealthChecks(http: Http1Server, kv: Kv, self: Channel | undefined, log: Log): void {
  const range = RangeRequest.create({ key: healthKey });
  addCheck(http, "/health", () => readFails((options) => kv.range(range, options)), log);
  addCheck(
    http,
    "/proxy/health",
    async () => {
      if (self === undefined) return "no connection to proxy";
      return (await readFails((options) => self.unary(KVService.Range, range, options))) ?? (await watchFails(self));
    },
    log,
  );
}

/** @param endpoint the member to query @param tls options for an https endpoint */
export function addMemberMetrics(http: Http1Server, endpoint: string, tls: AgentOptions, book: AddressBook): void {
  const { security, target } = parseEndpoint(endpoint);
  http.route("/metrics", (exchange) => {
    const secure =
      security === "required" ||
      (security === "optional" && (exchange.request.socket as { readonly encrypted?: boolean }).encrypted === true);
    const failed = (): void => {
      if (exchange.response.headersSent) exchange.response.destroy();
      else errorText(exchange.response, 500, "Internal server error");
    };
    if ("flaw" in target) return failed();
    const at =
      "path" in target
        ? overSocket(target.path, book)
        : {
            ...destination(book, target),
            headers: { host: `${target.host}:${target.port}` },
            servername: isIP(target.host) === 0 ? target.host : "",
          };
    const options = { ...at, path: "/metrics", timeout: METRICS_MS, signal: exchange.signal };
    return new Promise<void>((resolve) => {
      const asked = httpRequest(secure ? { ...options, agent: new SecureAgent(tls) } : options);
      exchange.response.once("close", resolve);
      asked.once("timeout", () => asked.destroy(new Error("i/o timeout")));
      asked.once("error", failed);
      asked.once("response", (response) => relay(response, exchange, failed));
      asked.end();
    });
  });
}

/** Relays the body with status 200 regardless of the member's status, as etcd does. */
function relay(from: IncomingMessage, { response }: HttpExchange, failed: () => void): void {
  response.statusCode = 200;
  response.setHeader("Content-Type", "text/plain; version=0.0.4");
  from.once("error", failed);
  from.pipe(response);
}
