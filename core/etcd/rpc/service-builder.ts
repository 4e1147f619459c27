/**
 * Builds the service table from typed handlers. Adds decoding, encoding, and the checks that etcd's interceptors make
 * before every call (server/etcdserver/api/v3rpc/interceptor.go): learner, `hasleader`, client API version.
 */
import { Code, EtcdError, StatusError } from "../../base/proto/errors.ts";
import type * as pb from "../../base/proto/gen/etcdserverpb.ts";
import { type Codec, type MethodInfo, WireError } from "../../base/proto/wire.ts";
import type { EtcdServer, RequestContext } from "../server/api.ts";
import { nextTurn } from "../../base/platform/next-turn.ts";
import { encodeIncrementally } from "../../base/proto/incremental-encoding.ts";
import type { RequestStats } from "./request-stats.ts";
import type { BidirectionalCall, Call, Handler, ServiceTable, StreamCall } from "./service.ts";

/** Election timeouts without a leader after which streams with `hasleader` fail. */
const NO_LEADER_ROUNDS_MAX = 3;
/** Limit on distinct client API versions counted, so that a client cannot grow the table without bound. */
const API_VERSIONS_MAX = 32;

type AnyMethod = MethodInfo<never, never> | MethodInfo;
type CallType = "unary" | "stream";

/** A call's `RequestContext`. Lazy, because most calls never need their signal. */
class CallContext implements RequestContext {
  constructor(private readonly call: Call) {}
  get signal(): AbortSignal {
    return this.call.signal;
  }
  get token(): string | undefined {
    const { token, authorization } = this.call.metadata;
    return token?.replace(/^Bearer /, "") ?? authorization?.replace(/^Bearer /, "");
  }
  get client(): NonNullable<RequestContext["client"]> {
    return { address: this.call.peer, program: this.call.metadata["user-agent"] ?? "" };
  }
  /** A call through a gateway presents the gateway's certificate, not its client's. */
  get commonName(): string | undefined {
    return this.call.metadata["grpcgateway-accept"] === undefined ? this.call.commonName : undefined;
  }
}

export interface TypedStream<Request, Response> {
  readonly requests: AsyncIterable<Request>;
  send(response: Response): Promise<void> | undefined;
  readonly call: BidirectionalCall;
}

export class ServiceBuilder {
  private readonly handlers = new Map<string, Handler>();
  private readonly versions = new Map<string, Record<CallType, number>>();
  private readonly guarded = new Set<() => void>();
  private roundsWithoutLeader = 0;
  private readonly watchdog: NodeJS.Timeout;

  /** @param electionTimeoutMs interval of the leader check for streams with `hasleader` */
  constructor(
    readonly server: EtcdServer,
    electionTimeoutMs: number,
    private readonly stats: RequestStats,
  ) {
    this.watchdog = setInterval(() => this.lookForLeader(), electionTimeoutMs);
    this.watchdog.unref();
  }

  get table(): ServiceTable {
    return this.handlers;
  }

  /** Calls so far, by client API version. */
  get clientRequests(): ReadonlyMap<string, Readonly<Record<CallType, number>>> {
    return this.versions;
  }

  close(): void {
    clearInterval(this.watchdog);
  }

  /** @param finish completes each response, for example its header; runs together with encoding to save a promise */
  unary<Request, Response>(
    method: MethodInfo<Request, Response>,
    handle: (request: Request, context: RequestContext) => Promise<Response> | Response,
    finish: (response: Response) => Response = (response) => response,
  ): void {
    const { request: requests, response: responses } = method;
    const { stats } = this;
    this.handlers.set(pathOf(method), {
      kind: "unary",
      handle: (bytes, call) => {
        const begun = stats.now();
        const request = decode(requests, bytes);
        this.admit(call, "unary", method, request);
        const encode = (
          response: Response,
          encoded = encodeIncrementally(responses, finish(response), nextTurn),
        ): Buffer | Promise<Buffer> => {
          if (encoded instanceof Promise) return encoded.then((whole) => encode(response, whole));
          stats.ended(begun, call, method, request, bytes.length, response, encoded.length);
          return encoded;
        };
        const answer = handle(request, new CallContext(call));
        return answer instanceof Promise ? answer.then(encode) : encode(answer);
      },
    });
  }

  serverStream<Request, Response>(
    method: MethodInfo<Request, Response>,
    handle: (
      request: Request,
      send: (response: Response) => Promise<void> | undefined,
      context: RequestContext,
      call: StreamCall,
    ) => Promise<void>,
  ): void {
    this.handlers.set(pathOf(method), {
      kind: "server-stream",
      handle: async (bytes, call) => {
        const request = decode(method.request, bytes, "failed to unmarshal the received message");
        this.admit(call, "stream", method, request);
        await this.guard(
          call,
          handle(request, (response) => call.send(method.response.encode(response)), new CallContext(call), call),
        );
      },
    });
  }

  bidirectional<Request, Response>(
    method: MethodInfo<Request, Response>,
    handle: (stream: TypedStream<Request, Response>, context: RequestContext) => Promise<void>,
  ): void {
    this.handlers.set(pathOf(method), {
      kind: "bidirectional",
      handle: async (call) => {
        this.admit(call, "stream", method, undefined);
        const stream: TypedStream<Request, Response> = {
          call,
          requests: decoded(method.request, call.messages),
          send: (response) => call.send(method.response.encode(response)),
        };
        await this.guard(call, handle(stream, new CallContext(call)));
      },
    });
  }

  private admit(call: Call, type: CallType, method: AnyMethod, request: unknown): void {
    const server = this.server;
    if (server.isLearner() && !servedByLearner(method, request)) throw new EtcdError("NotSupportedForLearner");
    const { metadata } = call;
    const version = metadata["client-api-version"] ?? "unknown";
    // Node.js represents header values as latin1 strings; non-ASCII bytes must be valid UTF-8
    if (/[^ -~]/.test(version) && Buffer.from(version, "latin1").toString("utf8").includes("\ufffd"))
      throw new EtcdError("InvalidClientApiVersion");
    this.countVersion(version, type);
    if (metadata["hasleader"] === "true" && server.leader() === 0n) throw new EtcdError("NoLeader");
  }

  private countVersion(version: string, type: CallType): void {
    let counts = this.versions.get(version);
    if (counts === undefined) {
      const name = this.versions.size < API_VERSIONS_MAX ? version : "unknown";
      counts = this.versions.get(name) ?? { unary: 0, stream: 0 };
      this.versions.set(name, counts);
    }
    counts[type]++;
  }

  /** A stream with `hasleader` fails after three election timeouts without a leader. */
  private guard(call: Call, work: Promise<void>): Promise<void> {
    if (call.metadata["hasleader"] !== "true") return work;
    return new Promise((resolve, reject) => {
      const end = (): void => reject(new EtcdError("NoLeader"));
      this.guarded.add(end);
      work.then(resolve, reject).finally(() => this.guarded.delete(end));
    });
  }

  private lookForLeader(): void {
    this.roundsWithoutLeader = this.server.leader() === 0n ? this.roundsWithoutLeader + 1 : 0;
    if (this.roundsWithoutLeader < NO_LEADER_ROUNDS_MAX) return;
    for (const end of this.guarded) end();
  }
}

function servedByLearner(method: AnyMethod, request: unknown): boolean {
  if (method.service === "etcdserverpb.Maintenance") return method.name === "Status" || method.name === "Snapshot";
  return method.service === "etcdserverpb.KV" && method.name === "Range" && (request as pb.RangeRequest).serializable;
}

export function pathOf(method: AnyMethod): string {
  return `/${method.service}/${method.name}`;
}

/** @param what grpc-go's description of the failure */
function decode<T>(codec: Codec<T>, bytes: Buffer, what = "error unmarshalling request"): T {
  try {
    return codec.decode(bytes);
  } catch (error) {
    if (!(error instanceof WireError)) throw error;
    throw new StatusError(Code.Internal, `grpc: ${what}: ${error.reason}`, { cause: error });
  }
}

async function* decoded<T>(codec: Codec<T>, messages: AsyncIterable<Buffer>): AsyncGenerator<T> {
  for await (const message of messages) yield decode(codec, message, "failed to unmarshal the received message");
}
