/** What puts the service table on HTTP/2 connections (`core/base/h2`). Refusals and their texts are grpc-go's. */
import type { Duplex } from "node:stream";
import type { HeaderList } from "../../../base/h2/header-field.ts";
import type { RequestHead } from "../../../base/h2/request-head.ts";
import type { StatusError } from "../../../base/proto/errors.ts";
import { type Admission, Admissions, isGrpc, type Refusal } from "./admission.ts";
import type { CarrierOptions, HttpAccept } from "./carrier-options.ts";
import type { Routes } from "./route.ts";
import { type ConnectionOwner, ServerConnection } from "./server-connection.ts";

/** Longest wait for a graceful end of calls when the member stops, ms. */
const CLOSE_GRACE_MS = 2000;

export class Carrier implements ConnectionOwner {
  private readonly admissions: Admissions;
  private readonly open = new Set<ServerConnection>();
  private drained: Promise<void> | undefined;
  private allClosed: (() => void) | undefined;

  constructor(
    routes: Routes,
    readonly options: CarrierOptions,
  ) {
    this.admissions = new Admissions(routes);
  }

  /**
   * Takes a connection, plain or TLS, that starts with HTTP/2's preface; what was read of it already was put back with
   * `unshift`. With `http`, requests that are not gRPC go there, as etcd does it on TLS; without, they are refused as
   * grpc-go refuses them, as etcd does it on plaintext.
   */
  accept(socket: Duplex, http?: HttpAccept): void {
    if (this.drained !== undefined) socket.destroy();
    else this.open.add(new ServerConnection(socket, http, this));
  }

  /** Number of open connections. */
  get connections(): number {
    return this.open.size;
  }

  /** Takes no more connections and calls. Resolves when all that had begun are over. */
  drain(): Promise<void> {
    return (this.drained ??= new Promise((resolve) => {
      this.allClosed = resolve;
      if (this.open.size === 0) resolve();
      for (const connection of this.open) connection.drain();
    }));
  }

  /** Lets unary calls finish, ends streams with `reason`, then closes the connections. */
  async close(reason: StatusError): Promise<void> {
    const closed = this.drain();
    for (const connection of this.open) connection.endStreams(reason);
    const overdue = setTimeout(() => {
      for (const connection of this.open) connection.destroy();
    }, CLOSE_GRACE_MS);
    await closed;
    clearTimeout(overdue);
  }

  /** Answers of the same header list are the same, and header lists that come again are the same object. */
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
