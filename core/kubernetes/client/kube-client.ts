/**
 * The API client of the cluster's own components: JSON over HTTPS, and watches. Error responses and connection failures
 * throw ApiError.
 */
import type { ClientRequest, IncomingMessage } from "node:http";
import type { Agent } from "node:https";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { createSecureContext } from "node:tls";
import type { Address, AddressBook } from "../../base/platform/address-book.ts";
import type { Suspension } from "../../base/platform/suspension.ts";
import { destination } from "../../base/platform/confinement/sockets.ts";
import { request } from "../../base/platform/confinement/http.ts";
import { dialErrorText } from "../../base/tls/dial-errors.ts";
import { expectingServer, HttpsAgent } from "../../base/tls/https-agent.ts";
import { keyExchangeGroups } from "../../base/tls/key-exchange.ts";
import { checkPair } from "../../base/tls/tls-info.ts";
import type { KubeObject } from "../schema/index.ts";
import { ApiError } from "../server/api-error.ts";
import { textAt } from "../server/objects/kube-object.ts";
import type { Access } from "./kubeconfig.ts";
import { jsonText, jsonValue } from "../schema/json-text.ts";

export const MERGE_PATCH = "application/merge-patch+json";
/** The code of an ApiError when no response was received. */
export const NO_RESPONSE = 0;
const CALL_MS = 10_000;

export interface KubeRequestOptions {
  readonly body?: unknown;
  /** content type of the body, if it is not JSON */
  readonly type?: string;
  /** credentials for this request, instead of the kubeconfig's */
  readonly as?: { readonly token: string; readonly agent: string };
  /** further headers, such as those of impersonation */
  readonly headers?: Readonly<Record<string, string | string[]>>;
}

export interface KubeClientOptions {
  /** the wall-clock time on the client's host */
  readonly now?: () => number;
  /** while it is paused, the client sends and delivers nothing */
  readonly suspension?: Suspension;
  /** of each request other than a watch */
  readonly timeoutMs?: number | undefined;
}

export class KubeClient {
  /** A connection with a client certificate authenticates as that certificate's user, even if a request has a token. */
  private readonly agents = new Map<"own" | "plain", Agent>();
  private closed = false;

  /** @param userAgent such as kubelet/v1.32.4 */
  constructor(
    readonly access: Access,
    private readonly book: AddressBook,
    readonly userAgent: string,
    private readonly options: KubeClientOptions = {},
  ) {}

  close(): void {
    this.closed = true;
    for (const agent of this.agents.values()) agent.destroy();
  }

  /** @param path with its query @throws ApiError */
  async call<T = KubeObject>(method: string, path: string, asked: KubeRequestOptions = {}): Promise<T> {
    let code: number;
    let answer: string;
    const { suspension } = this.options;
    if (suspension?.isPaused === true) await suspension.resumed();
    try {
      const response = await this.open(method, path, asked, this.options.timeoutMs ?? CALL_MS).answer;
      code = response.statusCode ?? 0;
      answer = await text(response);
    } catch (error) {
      if (!this.closed && URL.canParse(this.access.server))
        this.book.observer?.unanswered(this.book.resolve(this.address), method, path);
      throw this.unanswered(method, path, error as Error);
    } finally {
      if (suspension?.isPaused === true) await suspension.resumed();
    }
    const value = jsonOrText(answer);
    if (code >= 200 && code < 300) return value as T;
    throw new ApiError(
      code,
      textAt(value, "reason"),
      textAt(value, "message") ||
        `an error on the server (${JSON.stringify(answer)}) has prevented the request from succeeding`,
    );
  }

  /** @returns undefined if the object does not exist @throws ApiError */
  find(method: string, path: string, asked: KubeRequestOptions = {}): Promise<KubeObject | undefined> {
    return this.call(method, path, asked).catch((error: unknown) => {
      if (error instanceof ApiError && error.code === 404) return undefined;
      throw error;
    });
  }

  /**
   * Delivers watch events, and calls `onEnd` once when the watch closes. @returns a function that cancels the watch
   * without calling `onEnd`
   */
  watch(path: string, onEvent: (type: string, object: KubeObject) => void, onEnd: () => void): () => void {
    let over = false;
    let sent: ClientRequest | undefined;
    const stop = (): void => {
      over = true;
      sent?.destroy();
    };
    const read = async (): Promise<void> => {
      const opened = this.open("GET", path, {}, 0);
      sent = opened.sent;
      const response = await opened.answer;
      if (response.statusCode !== 200) return;
      // The reader emits the response's "aborted" also after the loop has returned and no longer listens.
      const lines = createInterface({ input: response }).on("error", () => undefined);
      for await (const line of lines) {
        if (this.options.suspension?.isPaused === true) await this.options.suspension.resumed();
        const { type, object } = jsonValue(line) as { readonly type: string; readonly object: KubeObject };
        if (over || type === "ERROR") return;
        onEvent(type, object);
      }
    };
    const ended = (): void => {
      if (over) return;
      stop();
      onEnd();
    };
    read().then(ended, ended);
    return stop;
  }

  private get address(): Address {
    const { hostname, port } = new URL(this.access.server);
    return { host: hostname, port: Number(port || 443) };
  }

  private open(
    method: string,
    path: string,
    { body, type, as, headers }: KubeRequestOptions,
    timeout: number,
  ): { readonly sent: ClientRequest; readonly answer: Promise<IncomingMessage> } {
    if (this.closed) throw new Error("context canceled");
    const { server, ca, cert, token } = this.access;
    const { host } = new URL(server);
    const payload = body === undefined ? undefined : Buffer.from(jsonText(body));
    const bearer = as?.token ?? token;
    const { address } = this;
    const sent = request({
      ...destination(this.book, address),
      method,
      path,
      timeout,
      headers: {
        ...headers,
        host,
        accept: "application/json",
        "user-agent": as?.agent ?? this.userAgent,
        ...(bearer !== undefined && { authorization: `Bearer ${bearer}` }),
        ...(payload !== undefined && { "content-type": type ?? "application/json", "content-length": payload.length }),
      },
      ...(ca === undefined && { rejectUnauthorized: false }),
      agent: this.agent(as === undefined && cert !== undefined ? "own" : "plain"),
    });
    sent.on("socket", (socket) => {
      this.book.observer?.opened(socket);
      this.book.dialled?.(socket, address);
    });
    sent.on("timeout", () => sent.destroy(Object.assign(new Error("timed out"), { code: "REQUEST_TIMEOUT" })));
    const answer = new Promise<IncomingMessage>((resolve, reject) => sent.on("response", resolve).on("error", reject));
    sent.end(payload);
    return { sent, answer };
  }

  /** Parses the keys once. Node would parse them for each connection, including each retry while the server is down. */
  private agent(kind: "own" | "plain"): Agent {
    const { ca, cert, key, serverName = this.address.host } = this.access;
    // OpenSSL would refuse the same pair, but in its own words.
    if (kind === "own" && !this.agents.has(kind)) checkPair({ cert: Buffer.from(cert!), key: Buffer.from(key ?? "") });
    const agent =
      this.agents.get(kind) ??
      new HttpsAgent(
        ca,
        {
          keepAlive: true,
          ...expectingServer(serverName),
          secureContext: createSecureContext({
            ca,
            ecdhCurve: keyExchangeGroups(),
            ...(kind === "own" && { cert, key }),
          }),
        },
        this.options.now,
      );
    this.agents.set(kind, agent);
    return agent;
  }

  private unanswered(method: string, path: string, error: Error): ApiError {
    const { server } = this.access;
    // A URL omits the port 443, but Go's error has it.
    const address = URL.canParse(server) ? `${this.address.host}:${this.address.port}` : server;
    const why = `${method[0]!}${method.slice(1).toLowerCase()} ${JSON.stringify(server + path)}: ${dialErrorText(error, address)}`;
    return new ApiError(NO_RESPONSE, "", why, undefined, { cause: error });
  }
}

/** The health endpoints return plain text. */
function jsonOrText(answer: string): unknown {
  try {
    return jsonValue(answer);
  } catch {
    return answer;
  }
}

/** The URL path of a resource collection or of one object. */
export function pathOf(
  type: { readonly group: string; readonly version: string; readonly plural: string },
  namespace = "",
  ...below: readonly string[]
): string {
  const parts = [
    type.group === "" ? "api" : `apis/${type.group}`,
    type.version,
    namespace === "" ? "" : `namespaces/${namespace}`,
    type.plural,
    ...below.map(encodeURIComponent),
  ];
  return `/${parts.filter((one) => one !== "").join("/")}`;
}
