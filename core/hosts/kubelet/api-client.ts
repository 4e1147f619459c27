/** The kubelet's way to its API server: its kubeconfig, JSON over HTTPS with its own certificate, and a watch. */
import { readFileSync } from "node:fs";
import { Agent, type RequestOptions } from "node:https";
import { request } from "node:https";
import { checkServerIdentity } from "node:tls";
import { parse } from "yaml";
import type { AddressBook } from "../../ground/platform/address-book.ts";
import type { FileTree } from "../files/host-tree.ts";

/** The API server cannot be reached, or does not do what it was asked for. */
export class ApiError extends Error {
  override readonly name = "ApiError";
  readonly code = "lab.kubelet-api";
  constructor(
    /** 0: nobody has answered */
    readonly status: number,
    message: string,
  ) {
    super(message);
  }
}

export interface Access {
  readonly server: string;
  readonly ca: Buffer;
  readonly cert: Buffer;
  readonly key: Buffer;
}

const ANSWER_BYTES_MAX = 16 * 1024 * 1024;
const LINE_CHARS_MAX = 4 * 1024 * 1024;
const CALL_MS = 10_000;

/** @param file as the host sees it. @throws ApiError where it is no kubeconfig with certificates */
export function readKubeconfig(tree: FileTree, file: string): Access {
  try {
    const config = parse(readFileSync(tree.real(file), "utf8")) as {
      readonly clusters?: readonly { readonly cluster?: Readonly<Record<string, string>> }[];
      readonly users?: readonly { readonly user?: Readonly<Record<string, string>> }[];
    } | null;
    const cluster = config?.clusters?.[0]?.cluster ?? {};
    const user = config?.users?.[0]?.user ?? {};
    const bytes = (from: Readonly<Record<string, string>>, name: string): Buffer => {
      const data = from[`${name}-data`];
      if (data !== undefined) return Buffer.from(data, "base64");
      return readFileSync(tree.real(from[name] ?? ""));
    };
    if (cluster["server"] === undefined) throw new Error("no server is named");
    return { server: cluster["server"], ca: bytes(cluster, "certificate-authority"), cert: bytes(user, "client-certificate"), key: bytes(user, "client-key") };
  } catch (error) {
    throw new ApiError(0, `unable to load kubeconfig ${file}: ${tree.shownText((error as Error).message)}`);
  }
}

export class ApiClient {
  private readonly agent = new Agent({ keepAlive: true, maxSockets: 4 });
  private closed = false;

  constructor(
    private readonly access: Access,
    private readonly book: AddressBook,
  ) {}

  get server(): string {
    return this.access.server;
  }

  close(): void {
    this.closed = true;
    this.agent.destroy();
  }

  /**
   * @param path with its query
   * @param type of the body, where it is not JSON
   * @throws ApiError
   */
  call(method: string, path: string, body?: object, type = "application/json"): Promise<unknown> {
    const text = body === undefined ? undefined : JSON.stringify(body);
    return new Promise((resolve, reject) => {
      if (this.closed) {
        reject(new ApiError(0, "closed"));
        return;
      }
      const outgoing = request(
        {
          ...this.options(method, path),
          timeout: CALL_MS,
          headers: { ...HEADERS, ...(text !== undefined && { "content-type": type, "content-length": Buffer.byteLength(text) }) },
        },
        (response) => {
          const parts: Buffer[] = [];
          let bytes = 0;
          response.on("data", (part: Buffer) => {
            bytes += part.length;
            if (bytes > ANSWER_BYTES_MAX) outgoing.destroy(new Error("the answer is too long"));
            else parts.push(part);
          });
          response.on("error", (error) => reject(this.unreachable(method, path, error)));
          response.on("end", () => {
            try {
              const answer = JSON.parse(Buffer.concat(parts).toString("utf8")) as { readonly message?: string };
              const status = response.statusCode ?? 0;
              if (status >= 200 && status < 300) resolve(answer);
              else reject(new ApiError(status, answer.message ?? `status ${status}`));
            } catch (error) {
              reject(new ApiError(response.statusCode ?? 0, `${method} ${path}: the answer is no JSON: ${(error as Error).message}`));
            }
          });
        },
      );
      outgoing.on("timeout", () => outgoing.destroy(new Error("net/http: request canceled (Client.Timeout exceeded while awaiting headers)")));
      outgoing.on("error", (error) => reject(this.unreachable(method, path, error)));
      outgoing.end(text);
    });
  }

  /** Each event of a watch, until it ends, which `onEnd` is told once. @returns the way to end it */
  watch(path: string, onEvent: () => void, onEnd: () => void): () => void {
    let over = false;
    const finish = (): void => {
      if (over) return;
      over = true;
      onEnd();
    };
    const outgoing = request({ ...this.options("GET", path), headers: HEADERS }, (response) => {
      let rest = "";
      response.setEncoding("utf8");
      response.on("data", (part: string) => {
        const lines = (rest + part).split("\n");
        rest = lines.pop()!;
        if (rest.length > LINE_CHARS_MAX) outgoing.destroy();
        if (response.statusCode === 200 && lines.length > 0) onEvent();
      });
      response.on("end", finish);
      response.on("error", finish);
    });
    outgoing.on("error", finish);
    outgoing.on("close", finish);
    outgoing.end();
    return () => {
      over = true;
      outgoing.destroy();
    };
  }

  private options(method: string, path: string): RequestOptions {
    const url = new URL(this.access.server);
    const at = this.book.resolve({ host: url.hostname, port: Number(url.port === "" ? "443" : url.port) });
    const { ca, cert, key } = this.access;
    return {
      method,
      path,
      host: at.host,
      port: at.port,
      servername: /^[\d.]+$/.test(url.hostname) ? "" : url.hostname,
      checkServerIdentity: (_, certificate) => checkServerIdentity(url.hostname, certificate),
      ca,
      cert,
      key,
      agent: this.agent,
    };
  }

  private unreachable(method: string, path: string, error: NodeJS.ErrnoException): ApiError {
    const url = new URL(this.access.server);
    const why = error.code === "ECONNREFUSED" ? `dial tcp ${url.host}: connect: connection refused` : error.message;
    return new ApiError(0, `${method[0]}${method.slice(1).toLowerCase()} ${JSON.stringify(this.access.server + path)}: ${why}`);
  }
}

const HEADERS = { accept: "application/json", "user-agent": "kubelet/v1.32.4 (linux/amd64) quorum-lab" };
