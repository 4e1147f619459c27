/** The HTTP client of etcdctl's v2 commands. It tries the endpoints in turn and reports errors with etcd's messages. */
import { type IncomingMessage, STATUS_CODES } from "node:http";
import { type SecureTarget, TlsAgent } from "../../../base/tls/tls-agent.ts";
import { TlsDialer } from "../../../base/tls/tls-dial.ts";
import { noTls } from "../../../base/tls/tls-info.ts";
import { tlsErrorText } from "../../../base/tls/tls-errors.ts";
import type { ProgramIo } from "../../program.ts";
import { memberRefusal } from "../../../base/platform/stored-addresses.ts";
import { destination } from "../../../base/platform/confinement/sockets.ts";
import { request, type RequestOptions } from "../../../base/platform/confinement/http.ts";

export interface V2Node {
  readonly key?: string;
  readonly value?: string;
  readonly dir?: boolean;
  readonly nodes?: readonly V2Node[];
  readonly createdIndex?: number;
  readonly modifiedIndex?: number;
  readonly ttl?: number;
}

export interface V2Response {
  readonly action: string;
  readonly node: V2Node;
  readonly prevNode?: V2Node;
  /** X-Etcd-Index */
  readonly index: number;
}

/** An error response from the server, such as `100: Key not found (/m) [9]`. */
export class V2ServerError extends Error {
  override readonly name = "V2ServerError";
  constructor(
    readonly code: number,
    text: string,
  ) {
    super(text);
  }
}

/** No endpoint was reachable. */
export class V2ConnectionError extends Error {
  override readonly name = "V2ConnectionError";
  /** the error of each endpoint, one per line */
  readonly detail: string;

  constructor(failures: readonly string[]) {
    super(
      `client: etcd cluster is unavailable or misconfigured${failures.map((text, at) => `; error #${at}: ${text}\n`).join("")}`,
    );
    this.detail = failures.map((text, at) => `error #${at}: ${text}\n`).join("");
  }
}

export interface V2Member {
  readonly id: string;
  readonly name: string;
  readonly peerURLs: readonly string[];
  readonly clientURLs: readonly string[];
}

interface Answer {
  readonly status: number;
  readonly headers: IncomingMessage["headers"];
  readonly body: string;
}

export class V2Client {
  private readonly secure: TlsAgent;
  /** the endpoints that the user gave */
  private readonly named: readonly string[];

  constructor(
    private endpoints: readonly string[],
    private readonly io: ProgramIo,
    private readonly timeoutMs: number,
    /** for https endpoints; defaults to the system CAs */
    dialer: TlsDialer = new TlsDialer(noTls, []),
    /** called with each request before it is sent */
    private readonly reported: (curl: string) => void = () => undefined,
  ) {
    this.named = endpoints;
    this.secure = new TlsAgent(dialer, { keepAlive: false });
  }

  /** Replaces the endpoints with those that the members advertise, unless none responds. */
  async sync(): Promise<void> {
    const members = await this.members();
    const urls = members.flatMap((member) => member.clientURLs);
    if (urls.length > 0) this.endpoints = urls;
  }

  get list(): readonly string[] {
    return this.endpoints;
  }

  async members(): Promise<readonly V2Member[]> {
    const { status, body } = await this.ask("GET", "/v2/members");
    if (status !== 200) throw new V2ServerError(0, `unexpected status code ${status}`);
    return (JSON.parse(body) as { members: V2Member[] }).members;
  }

  /** A request to the keys API. @throws V2ServerError, V2ConnectionError */
  async keys(
    method: string,
    key: string,
    parameters: Readonly<Record<string, string>>,
    wait = false,
  ): Promise<V2Response> {
    const path = `/v2/keys${encodeURI(key.startsWith("/") ? key : `/${key}`)}`;
    const query = new URLSearchParams(parameters).toString();
    const inBody = method === "PUT" || method === "POST";
    const answer = await this.ask(
      method,
      inBody || query === "" ? path : `${path}?${query}`,
      inBody ? query : undefined,
      wait,
    );
    let json: Record<string, unknown>;
    try {
      json = JSON.parse(answer.body) as Record<string, unknown>;
    } catch {
      throw new V2ServerError(0, `unexpected response (status ${answer.status}): ${answer.body.trim().slice(0, 200)}`);
    }
    if (typeof json.errorCode === "number")
      throw new V2ServerError(
        json.errorCode,
        `${json.errorCode}: ${String(json.message)} (${String(json.cause)}) [${String(json.index)}]`,
      );
    return { ...(json as unknown as V2Response), index: Number(answer.headers["x-etcd-index"] ?? 0) };
  }

  /** Any request; endpoints are tried in turn. @throws V2ConnectionError */
  private async ask(method: string, path: string, body?: string, wait = false): Promise<Answer> {
    const failures: string[] = [];
    for (const endpoint of this.endpoints) {
      try {
        const answer = await this.once(endpoint, method, path, body, wait);
        if (answer.status < 500) return answer;
        const leaderless = answer.status === 500 || answer.status === 503;
        failures.push(
          `client: etcd member ${endpoint} ${leaderless ? "has no leader" : `returns server error [${STATUS_CODES[answer.status] ?? ""}]`}`,
        );
      } catch (error) {
        if (this.io.signal.aborted) throw error;
        failures.push(
          tlsErrorText(error as Error) ??
            dialErrorText(error as NodeJS.ErrnoException & { address?: string; port?: number }),
        );
      }
    }
    throw new V2ConnectionError(failures);
  }

  once(endpoint: string, method: string, path: string, body?: string, wait = false): Promise<Answer> {
    const refusal = this.named.includes(endpoint)
      ? undefined
      : memberRefusal(this.io.addressBook.stored, this.named, endpoint);
    if (refusal !== undefined) return Promise.reject(new Error(refusal));
    const url = new URL(endpoint.includes("://") ? endpoint : `http://${endpoint}`);
    const secure = url.protocol === "https:";
    const address = destination(this.io.addressBook, {
      host: url.hostname,
      port: Number(url.port || (secure ? 443 : 80)),
    });
    const target: RequestOptions & SecureTarget = {
      ...address,
      method,
      path,
      signal: this.io.signal,
      ...(secure ? { agent: this.secure, verifiedHost: url.hostname } : {}),
      headers: {
        host: url.host,
        ...(body === undefined
          ? {}
          : { "content-type": "application/x-www-form-urlencoded", "content-length": Buffer.byteLength(body) }),
      },
    };
    const data = body === undefined ? "" : ` -d ${JSON.stringify(body)}`;
    this.reported(`cURL Command: curl -X ${method} ${url.origin}${path}${data}`);
    return new Promise((resolve, reject) => {
      const sent = request(target, (response) => {
        const parts: Buffer[] = [];
        response.on("data", (chunk: Buffer) => parts.push(chunk));
        response.on("end", () =>
          resolve({
            status: response.statusCode ?? 0,
            headers: response.headers,
            body: Buffer.concat(parts).toString(),
          }),
        );
        response.on("error", reject);
      });
      if (!wait) sent.setTimeout(this.timeoutMs, () => sent.destroy(new Error(`request to ${endpoint} timed out`)));
      sent.on("error", reject);
      sent.end(body);
    });
  }
}

/** Go's message for a failed connection. */
function dialErrorText({
  code,
  message,
  address,
  port,
}: NodeJS.ErrnoException & { address?: string; port?: number }): string {
  const reason = code === "ECONNREFUSED" ? "connection refused" : code === "EHOSTUNREACH" && "no route to host";
  if (reason !== false && address !== undefined)
    return `dial tcp ${address.includes(":") ? `[${address}]` : address}:${port ?? ""}: connect: ${reason}`;
  return message;
}
