/**
 * A client channel to a host's member that follows its current configuration, such as a switch from plaintext to TLS
 * after a restart.
 */
import {
  type CallOptions,
  type ChannelOptions,
  type ClientStream,
  connect,
  ConnectionError,
  type MemberChannel,
} from "../etcd/client/index.ts";
import type { AddressBook } from "../base/platform/address-book.ts";
import { statAt } from "../base/platform/node/path-conflicts.ts";
import type { MethodInfo } from "../base/proto/wire.ts";
import { TlsError } from "../base/tls/tls-info.ts";
import { type ClientAccess, dialerOf } from "./host-access.ts";
import type { HostTree } from "./files/host-tree.ts";
import type { HostClock } from "./host-clock.ts";

export interface ChannelTarget {
  readonly access: ClientAccess;
  readonly addressBook: AddressBook;
  readonly files: HostTree;
  readonly clock: Pick<HostClock, "now">;
  /** A learner rejects almost all requests (etcd's v3rpc/interceptor.go). */
  readonly member: { readonly isLearner: boolean };
}

export class HostChannel implements MemberChannel {
  onIdle: (() => void) | undefined;
  private open: { readonly name: string; readonly channel: MemberChannel } | undefined;

  constructor(
    private readonly host: ChannelTarget,
    private readonly options: ChannelOptions,
  ) {}

  get endpoint(): string {
    return this.host.access.url;
  }

  get ready(): boolean {
    return (
      !this.host.member.isLearner &&
      this.open !== undefined &&
      this.open.name === this.wanted() &&
      this.open.channel.ready
    );
  }

  async connect(): Promise<void> {
    await this.channel().connect();
  }

  async unary<Request, Response>(
    method: MethodInfo<Request, Response>,
    request: Request,
    options?: CallOptions,
  ): Promise<Response> {
    return this.channel().unary(method, request, options);
  }

  stream<Request, Response>(
    method: MethodInfo<Request, Response>,
    options?: CallOptions,
  ): ClientStream<Request, Response> {
    try {
      return this.channel().stream(method, options);
    } catch (error) {
      return failed(error);
    }
  }

  close(): void {
    this.open?.channel.close();
    this.open = undefined;
  }

  /**
   * Identifies the configuration that the channel must match. CAs are read when a dialer is created, so a changed file
   * needs a new channel.
   */
  private wanted(): string {
    const { access, files } = this.host;
    const { url, tls, startupCas } = access;
    const changed = tls === undefined || tls.ca === "" ? 0 : (statAt(files, tls.ca)?.mtimeMs ?? 0);
    return `${url} ${JSON.stringify(tls)} ${changed} ${startupCas}`;
  }

  /** @throws ConnectionError if the TLS files are missing, or the member is a learner */
  private channel(): MemberChannel {
    const { access, files } = this.host;
    if (this.host.member.isLearner) throw new ConnectionError(`${access.url} belongs to a learner`, false);
    const name = this.wanted();
    if (this.open?.name === name) return this.open.channel;
    this.close();
    try {
      const tls = dialerOf(access, files, ["h2"], this.host.clock.now);
      const channel = connect(access.url, {
        ...this.options,
        addressBook: this.host.addressBook,
        leavesOnGoaway: true,
        ...(tls === undefined ? {} : { tls }),
      });
      channel.onIdle = () => this.onIdle?.();
      this.open = { name, channel };
      return channel;
    } catch (error) {
      if (error instanceof TlsError) throw new ConnectionError(files.shownText(error.message), false, { cause: error });
      throw error;
    }
  }
}

/** A stream that throws `error` when it is read, like one whose connection failed. */
function failed<Request, Response>(error: unknown): ClientStream<Request, Response> {
  const fail = (): Promise<never> => Promise.reject(error as Error);
  return {
    write: fail,
    closeWrite: () => undefined,
    cancel: () => undefined,
    responses: { [Symbol.asyncIterator]: () => ({ next: fail }) },
  };
}
