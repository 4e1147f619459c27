/**
 * kubectl's API client: HTTPS through the lab's address book, with credentials and impersonation. Error responses throw
 * StatusError. Connection errors have the messages of Go's net, tls and x509 packages, as in kubectl.
 */
import { releaseIn, userAgentOf } from "../../../base/platform/kubernetes-versions.ts";
import { goJson } from "../../../kubernetes/schema/go-text.ts";
import { randomUUID } from "node:crypto";
import type { IncomingMessage } from "node:http";
import type { KubectlRun } from "../../../base/platform/address-book.ts";
import { destination } from "../../../base/platform/confinement/sockets.ts";
import { PlainAgent, request } from "../../../base/platform/confinement/http.ts";
import type { ProgramIo } from "../../program.ts";
import { ConnectionError, Exit, KubectlError, type Status, statusOf, StatusError } from "../failures.ts";
import { isPlainObject, type Json } from "../objects/json.ts";
import { klogLine } from "./klog.ts";
import type { Target } from "./target.ts";
import { dialErrorText } from "../../../base/tls/dial-errors.ts";
import { expectingServer, HttpsAgent } from "../../../base/tls/https-agent.ts";
import { hostTime } from "../../host-time.ts";
import { jsonValue } from "../../../kubernetes/schema/json-text.ts";

export interface ApiRequestOptions {
  readonly body?: unknown;
  readonly query?: Readonly<Record<string, string | undefined>>;
  readonly accept?: string;
  readonly contentType?: string;
  /** sent unchanged, instead of `body` */
  readonly raw?: Buffer;
}

/** A streamed response, such as a watch or a log. */
export interface Streamed {
  readonly chunks: AsyncIterable<Buffer>;
  close(): void;
}

/** The maximum response size, far above any list in a lab. */
const BODY_BYTES_MAX = 256 * 1024 * 1024;

/** The checks of lessons and drills turn these headers off, and the picture then leaves them out. */
export const sendsCommandHeaders = ({ env }: ProgramIo): boolean =>
  !["0", "false"].includes(env["KUBECTL_COMMAND_HEADERS"] ?? "");

export class ApiClient {
  private readonly agent: PlainAgent;
  private readonly url: URL;
  readonly warned = new Set<string>();
  /** the command's name, and one session ID for all its requests; undefined if the user disabled these headers */
  private readonly run: KubectlRun | undefined;

  /** @param command such as "kubectl scale" */
  constructor(
    private readonly io: ProgramIo,
    readonly target: Target,
    private readonly verbosity: number,
    command: string,
  ) {
    this.run = sendsCommandHeaders(io) ? { command, session: randomUUID() } : undefined;
    try {
      this.url = new URL(target.server);
    } catch (error) {
      throw new KubectlError(
        `Error in configuration: invalid server URL ${JSON.stringify(target.server)}: ${(error as Error).message}`,
        1,
        true,
      );
    }
    const identity = target.serverName === "" ? this.url.hostname.replace(/^\[|\]$/g, "") : target.serverName;
    this.agent =
      this.url.protocol === "https:"
        ? new HttpsAgent(target.ca, { keepAlive: true, maxSockets: 16, ...expectingServer(identity) }, () =>
            hostTime(io),
          )
        : new PlainAgent({ keepAlive: true, maxSockets: 16 });
  }

  close(): void {
    this.agent.destroy();
  }

  get<T = Json>(path: string, asked: ApiRequestOptions = {}): Promise<T> {
    return this.send<T>("GET", path, asked);
  }

  /** @throws StatusError, ConnectionError */
  async send<T = Json>(method: string, path: string, asked: ApiRequestOptions = {}): Promise<T> {
    const text = await this.text(method, path, asked);
    try {
      return jsonValue(text) as T;
    } catch (error) {
      throw new KubectlError(`the server's response is not valid JSON: ${(error as Error).message}`);
    }
  }

  async text(method: string, path: string, asked: ApiRequestOptions = {}): Promise<string> {
    const answer = await this.open(method, path, asked);
    const parts: Buffer[] = [];
    let size = 0;
    try {
      for await (const chunk of answer) {
        size += (chunk as Buffer).length;
        if (size > BODY_BYTES_MAX) throw new KubectlError(`the server's response exceeds ${BODY_BYTES_MAX} bytes`);
        parts.push(chunk as Buffer);
      }
    } catch (error) {
      if (error instanceof KubectlError) throw error;
      throw this.lost(method, path, asked, error as Error);
    }
    const body = Buffer.concat(parts).toString("utf8");
    if (this.verbosity >= 8)
      this.io.stderr.write(
        klogLine(
          "I",
          "request.go:1349",
          `Response Body: ${body.length > 1024 ? `${body.slice(0, 1024)} [truncated ${body.length - 1024} chars]` : body}`,
        ),
      );
    const code = answer.statusCode ?? 0;
    if (code < 200 || code > 299) throw new StatusError(readStatus(body, code));
    return body;
  }

  async stream(path: string, asked: ApiRequestOptions = {}): Promise<Streamed> {
    const answer = await this.open("GET", path, asked);
    const code = answer.statusCode ?? 0;
    if (code < 200 || code > 299) {
      let body = "";
      for await (const chunk of answer) body += (chunk as Buffer).toString("utf8");
      throw new StatusError(readStatus(body, code));
    }
    return {
      chunks: quietly(answer, () => this.lost("GET", path, asked, new Error("unexpected EOF")), this.io.signal),
      close: () => answer.destroy(),
    };
  }

  /** The events of a watch, one JSON document per line. */
  async *watch(path: string, asked: ApiRequestOptions = {}): AsyncGenerator<{ type: string; object: Json }> {
    const stream = await this.stream(path, asked);
    try {
      let rest = "";
      const decoder = new TextDecoder();
      for await (const chunk of stream.chunks) {
        rest += decoder.decode(chunk, { stream: true });
        for (let end = rest.indexOf("\n"); end >= 0; end = rest.indexOf("\n")) {
          const line = rest.slice(0, end);
          rest = rest.slice(end + 1);
          if (line.trim() !== "") yield jsonValue(line) as { type: string; object: Json };
        }
      }
    } finally {
      stream.close();
    }
  }

  private urlOf(path: string, asked: ApiRequestOptions): string {
    const query = new URLSearchParams();
    for (const [name, value] of Object.entries(asked.query ?? {}).sort(([a], [b]) => (a < b ? -1 : 1)))
      if (value !== undefined) query.set(name, value);
    const text = query.toString();
    return `${this.url.origin}${this.url.pathname.replace(/\/$/, "")}${path}${text === "" ? "" : `${path.includes("?") ? "&" : "?"}${text}`}`;
  }

  private open(method: string, path: string, asked: ApiRequestOptions): Promise<IncomingMessage> {
    const { target, io } = this;
    const shown = this.urlOf(path, asked);
    const asURL = new URL(shown);
    const host = asURL.hostname.replace(/^\[|\]$/g, "");
    const secure = asURL.protocol === "https:";
    const place = destination(io.addressBook, { host, port: Number(asURL.port) || (secure ? 443 : 80) });
    const body = asked.raw ?? (asked.body === undefined ? undefined : Buffer.from(goJson(asked.body)));
    const headers: Record<string, string | string[]> = {
      Accept: asked.accept ?? "application/json",
      "User-Agent": userAgentOf("kubectl", releaseIn(this.io.env)),
      Host: asURL.host,
      ...(this.run && { "Kubectl-Command": this.run.command, "Kubectl-Session": this.run.session }),
    };
    if (body !== undefined) {
      headers["Content-Type"] = asked.contentType ?? "application/json";
      headers["Content-Length"] = String(body.length);
    }
    if (target.token !== "") headers["Authorization"] = `Bearer ${target.token}`;
    else if (target.basic !== "") headers["Authorization"] = `Basic ${target.basic}`;
    if (target.asUser !== "") headers["Impersonate-User"] = target.asUser;
    if (target.asUid !== "") headers["Impersonate-Uid"] = target.asUid;
    if (target.asGroups.length > 0) headers["Impersonate-Group"] = [...target.asGroups];
    for (const extra of target.asExtras) {
      const [, key, value] = /^([^=]*)=(.*)$/s.exec(extra) ?? [];
      if (key === undefined) continue;
      const name = `Impersonate-Extra-${encodeURIComponent(key)}`;
      headers[name] = [...(headers[name] ?? []), value!];
    }
    const tls = !secure
      ? {}
      : {
          rejectUnauthorized: !target.insecure,
          ...(target.ca === undefined ? {} : { ca: target.ca }),
          ...(target.cert === undefined ? {} : { cert: target.cert }),
          ...(target.key === undefined ? {} : { key: target.key }),
        };
    const started = performance.now();
    return new Promise((resolve, reject) => {
      let sent;
      let answered = false;
      try {
        sent = request(
          {
            ...place,
            path: asURL.pathname + asURL.search,
            method,
            headers,
            agent: this.agent,
            signal: io.signal,
            ...tls,
          },
          (answer) => {
            answered = true;
            this.reported(method, shown, answer, performance.now() - started);
            resolve(answer);
          },
        );
      } catch (error) {
        // a mismatched key and certificate are detected before dialing
        reject(new KubectlError(`tls: ${(error as Error).message}`));
        return;
      }
      sent.once("socket", (socket) => io.addressBook.observer?.opened(socket));
      if (target.timeoutMs > 0) {
        const timer = setTimeout(
          () => sent.destroy(Object.assign(new Error("timed out"), { code: "REQUEST_TIMEOUT" })),
          target.timeoutMs,
        );
        sent.once("close", () => clearTimeout(timer));
      }
      sent.once("error", (error: NodeJS.ErrnoException) => {
        // The server closed an idle connection. As Go's client does, retry a GET on a new one, but not a write, which
        // may already have been applied.
        if (!answered && method === "GET" && sent.reusedSocket && error.code === "ECONNRESET" && !io.signal.aborted)
          return void this.open(method, path, asked).then(resolve, reject);
        if (!answered && !io.signal.aborted && this.run !== undefined)
          io.addressBook.observer?.unanswered(place, method, asURL.pathname + asURL.search, this.run);
        reject(this.lost(method, path, asked, error));
      });
      sent.end(body);
    });
  }

  private reported(method: string, url: string, answer: IncomingMessage, ms: number): void {
    if (this.verbosity >= 6)
      this.io.stderr.write(
        klogLine(
          "I",
          "round_trippers.go:560",
          `${method} ${url} ${answer.statusCode ?? 0} ${answer.statusMessage ?? ""} in ${Math.round(ms)} milliseconds`,
        ),
      );
    if (this.verbosity >= 8)
      for (const [name, value] of Object.entries(answer.headers))
        this.io.stderr.write(klogLine("I", "round_trippers.go:580", `    ${name}: ${String(value)}`));
    const warnings = answer.headers["warning"];
    for (const [, text] of String(warnings ?? "").matchAll(/299 \S+ "((?:[^"\\]|\\.)*)"/g)) {
      const plain = Buffer.from(text!.replace(/\\(.)/g, "$1"), "latin1").toString();
      if (this.warned.has(plain)) continue;
      this.warned.add(plain);
      this.io.stderr.write(`Warning: ${plain}\n`);
    }
  }

  private lost(method: string, path: string, asked: ApiRequestOptions, error: Error): ConnectionError | Exit {
    // A signal ends the real kubectl before it can report anything.
    if (this.io.signal.aborted) return new Exit(130);
    const url = this.urlOf(path, asked);
    const { host, port, protocol } = new URL(url);
    const address = port === "" ? `${host}:${protocol === "https:" ? 443 : 80}` : host;
    return new ConnectionError(
      method,
      url,
      dialErrorText(error as NodeJS.ErrnoException, address),
      (error as NodeJS.ErrnoException).code === "ECONNREFUSED",
    );
  }
}

async function* quietly(answer: IncomingMessage, broken: () => Error, signal: AbortSignal): AsyncGenerator<Buffer> {
  try {
    for await (const chunk of answer) yield chunk as Buffer;
  } catch (error) {
    if (signal.aborted) return;
    throw Object.assign(broken(), { cause: error });
  }
}

function readStatus(body: string, code: number): Status {
  try {
    const parsed: unknown = JSON.parse(body);
    return statusOf(isPlainObject(parsed) ? parsed : body, code);
  } catch (error) {
    if (error instanceof SyntaxError) return statusOf(body, code);
    throw error;
  }
}
