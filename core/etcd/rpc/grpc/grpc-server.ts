/**
 * The gRPC server: serves the service table on HTTP/2 connections (`core/base/h2`). Errors and their texts are
 * grpc-go's.
 */
import type { Duplex } from "node:stream";
import type { HeaderList } from "../../../base/h2/header-field.ts";
import type { RequestHead } from "../../../base/h2/request-head.ts";
import type { StatusError } from "../../../base/proto/errors.ts";
import { type Admission, Admissions, isGrpc, type Refusal } from "./admission.ts";
import type { GrpcServerOptions, HttpAccept } from "./grpc-server-options.ts";
import type { Routes } from "./route.ts";
import { type ConnectionOwner, ServerConnection } from "./server-connection.ts";

/** How long calls may take to finish when the member stops, ms. */
const CLOSE_GRACE_MS = 2000;

export class GrpcServer implements ConnectionOwner {
  private readonly admissions: Admissions;
  private readonly open = new Set<ServerConnection>();
  private drained: Promise<void> | undefined;
  private allClosed: (() => void) | undefined;

  constructor(
    routes: Routes,
    readonly options: GrpcServerOptions,
  ) {
    this.admissions = new Admissions(routes);
  }

  /**
   * Accepts a plaintext or TLS connection that starts with the HTTP/2 preface; bytes already read must have been pushed
   * back with `unshift`. With `http`, non-gRPC requests are forwarded to it, as etcd does over TLS. Without it they are
   * rejected as in grpc-go, as etcd does in plaintext.
   */
  accept(socket: Duplex, http?: HttpAccept): void {
    if (this.drained !== undefined) socket.destroy();
    else this.open.add(new ServerConnection(socket, http, this));
  }

  /** Number of open connections. */
  get connections(): number {
    return this.open.size;
  }

  /** Stops accepting connections and calls. Resolves when all running calls have finished. */
  drain(): Promise<void> {
    return (this.drained ??= new Promise((resolve) => {
      this.allClosed = resolve;
      if (this.open.size === 0) resolve();
      for (const connection of this.open) connection.drain();
    }));
  }

  /** Lets unary calls finish, fails streams with `reason`, then closes the connections. */
  async close(reason: StatusError): Promise<void> {
    const closed = this.drain();
    for (const connection of this.open) connection.endStreams(reason);
    const overdue = setTimeout(() => {
      for (const connection of this.open) connection.destroy();
    }, CLOSE_GRACE_MS);
    await closed;
    clearTimeout(overdue);
  }

  /** The decision depends only on the header list, and a repeated list is the same object, so it is cached there. */
  decide(head: RequestHead, list: HeaderList, http: boolean): Admission | Refusal | undefined {
    const known = head.memo as Admission | Refusal | undefined;
    if (known !== undefined) return known;
    const metadata: Record<string, string> = {};
    let hosts = 0;
    for (const { name, value } of list.fields) {
      if (name === "host") hosts++;
      const before = metadata[name];
      metadata[name] = before === undefined ? value : `${before}, ${value}`;
    }
    if (http && !isGrpc(metadata["content-type"])) return undefined;
    const decision = this.admissions.decide(head.method, head.path, metadata, hosts);
    head.memo = decision;
    return decision;
  }

  closed(connection: ServerConnection): void {
    if (this.open.delete(connection) && this.open.size === 0) this.allClosed?.();
  }
}
