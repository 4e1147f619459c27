/**
 * The kubelet API on port 10250 (kubernetes pkg/kubelet/server): container logs, streams to containers, and the
 * kubelet's status pages. It accepts clients with a certificate from the cluster CA.
 */
import type { IncomingMessage, ServerResponse } from "node:http";
import { createServer, type Server } from "node:https";
import { unescape } from "node:querystring";
import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { PURPOSE, chainProblem, peerChain } from "../../base/tls/chain-problem.ts";
import type { HostAddressBook } from "../../base/platform/address-book.ts";
import type { Suspension } from "../../base/platform/suspension.ts";
import type { Clock } from "../../base/platform/clock.ts";
import type { ContainerControl, ContainerLogLine } from "../../userland/containers.ts";
import type { ShellWorld } from "../../userland/world.ts";
import type { FileTree } from "../files/host-tree.ts";
import type { Container, ContainerRuntime } from "./container-runtime.ts";
import type { Klog } from "./klog.ts";
import type { KeyPair } from "./certificate-request.ts";
import type { PodTokens } from "./pod-tokens.ts";
import { existsSync, readFileSync } from "../../base/platform/confinement/fs.ts";
import { openToLab } from "../../base/platform/confinement/sockets.ts";

export interface KubeletServerOptions {
  readonly pair: KeyPair;
  readonly address: string;
  /** authentication.x509.clientCAFile */
  readonly clientCa: string;
  /** the configuration file's contents when the kubelet started */
  readonly config: unknown;
  readonly tree: FileTree;
  readonly book: HostAddressBook;
  readonly clock: Clock;
  readonly suspension: Suspension;
  /** the host's wall clock, for certificates */
  readonly hostTime: () => number;
  readonly runtime: ContainerRuntime;
  readonly log: Klog;
  readonly containers: ContainerControl;
  readonly tokens: PodTokens;
  readonly world: () => ShellWorld;
}

export const KUBELET_PORT = 10_250;
const STREAMS = ["exec", "attach", "portForward"];

/** Selects the log lines that a client requested (the kubelet's LogOptions). */
export function wantedLines(
  lines: readonly ContainerLogLine[],
  query: URLSearchParams,
  now: number,
): readonly ContainerLogLine[] {
  const seconds = query.get("sinceSeconds");
  const since = seconds === null ? Date.parse(query.get("sinceTime") ?? "") : now - Number(seconds) * 1000;
  const recent = Number.isNaN(since) ? lines : lines.filter((line) => Date.parse(line.at) >= since);
  const tail = query.get("tailLines");
  return tail === null ? recent : Number(tail) === 0 ? [] : recent.slice(-Number(tail));
}

/** Must accept any URL: the node proxy forwards any path, and an exception here would crash the lab. */
function askedBy({ url = "/" }: IncomingMessage): {
  readonly steps: readonly string[];
  readonly query: URLSearchParams;
} {
  const [path = "", ...query] = url.split("?");
  return {
    steps: path
      .split("/")
      .slice(1)
      .map((step) => unescape(step)),
    query: new URLSearchParams(query.join("?")),
  };
}

export class KubeletServer {
  private readonly server: Server;
  /** PEM */
  private readonly authorities: Buffer | undefined;
  /** Upgraded connections, which the HTTP server no longer tracks. */
  private readonly joined = new Set<Socket>();

  constructor(private readonly options: KubeletServerOptions) {
    const { address, book, clientCa, log, tree } = options;
    const ca = clientCa !== "" && existsSync(tree.real(clientCa)) ? readFileSync(tree.real(clientCa)) : undefined;
    this.authorities = ca;
    this.server = createServer(
      { ...options.pair, ...(ca === undefined ? {} : { ca }), requestCert: true, rejectUnauthorized: false },
      (request, response) => options.suspension.run(() => this.answer(request, response)),
    );
    this.server.on("upgrade", (request, socket: Socket, head: Buffer) => {
      socket.on("error", () => socket.destroy());
      options.suspension.run(() => void this.join(request, socket, head));
    });
    this.server.on("error", (error) => log.error("server.go:245", "Failed to listen and serve", error.message));
    const { host, port } = book.listenAt({ host: address, port: KUBELET_PORT });
    openToLab(this.server, book).listen(port, host, () =>
      log.info("server.go:180", "Starting to listen", { address, port: KUBELET_PORT }),
    );
    // Do not keep the process alive after the lab closes.
    this.server.unref();
  }

  close(): void {
    this.server.close();
    this.server.closeAllConnections();
    for (const socket of this.joined) socket.destroy();
  }

  private trusts(request: IncomingMessage): boolean {
    return (
      chainProblem(
        peerChain(request.socket as TLSSocket, this.authorities, PURPOSE.client),
        this.options.hostTime(),
      ) === undefined
    );
  }

  /** Newest first. @param name undefined for any container of the pod */
  private found(namespace: string | undefined, pod: string | undefined, name: string | undefined): Container[] {
    return this.options.runtime.containers
      .filter(
        (one) =>
          one.sandbox.pod.namespace === namespace &&
          one.sandbox.pod.name === pod &&
          one.spec.name === (name ?? one.spec.name),
      )
      .sort((a, b) => b.createdAt - a.createdAt);
  }

  private async join(request: IncomingMessage, socket: Socket, head: Buffer): Promise<void> {
    const { steps, query } = askedBy(request);
    const [what = "", ...place] = steps;
    const refuse = (status: string): void =>
      void socket.end(`HTTP/1.1 ${status}\r\nConnection: close\r\nContent-Length: 0\r\n\r\n`);
    const container = this.found(place[0], place[1], place[2])[0];
    if (!this.trusts(request)) return refuse("401 Unauthorized");
    if (!STREAMS.includes(what) || container === undefined) return refuse("404 Not Found");
    const { serveStream } = await import("./streams/index.ts");
    this.joined.add(socket.once("close", () => this.joined.delete(socket)));
    if (!serveStream(what, query, container, { request, socket, head }, this.options)) refuse("400 Bad Request");
  }

  private answer(request: IncomingMessage, response: ServerResponse): void {
    const { steps, query } = askedBy(request);
    const refuse = (code: number, text: string): void =>
      void response.writeHead(code, { "Content-Type": "text/plain; charset=utf-8" }).end(text);
    const [what, namespace, pod, name] = steps;
    if (!this.trusts(request)) refuse(401, "Unauthorized");
    else if (what === "healthz") refuse(200, "ok");
    else if (what === "configz")
      response
        .writeHead(200, { "Content-Type": "application/json" })
        .end(JSON.stringify({ kubeletconfig: this.options.config }));
    else if (what !== "containerLogs") refuse(404, "404 page not found\n");
    else {
      const all = this.found(namespace, pod, name);
      const container = all[query.get("previous") === "true" ? 1 : 0];
      if (all.length === 0)
        void this.options.tokens
          .refusalLog(namespace ?? "", pod ?? "")
          .then((text) => (text === undefined ? refuse(404, `pod "${pod ?? ""}" not found\n`) : refuse(200, text)));
      else if (container === undefined)
        refuse(400, `previous terminated container "${name ?? ""}" in pod "${pod ?? ""}" not found`);
      else this.showLog(container, query, response);
    }
  }

  private showLog(container: Container, query: URLSearchParams, response: ServerResponse): void {
    const timed = query.get("timestamps") === "true";
    const write = ({ at, text }: ContainerLogLine): void => void response.write(`${timed ? `${at} ` : ""}${text}\n`);
    response.writeHead(200, { "Content-Type": "text/plain" });
    for (const line of wantedLines(container.log.read(), query, this.options.clock.now())) write(line);
    if (query.get("follow") !== "true" || container.end !== undefined) {
      response.end();
      return;
    }
    response.flushHeaders();
    response.once("close", container.log.follow(write));
    void container.ended.then(() => response.end());
  }
}
