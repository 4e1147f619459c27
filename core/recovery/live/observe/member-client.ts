/** Every call that the check makes to a member. Only `logIn` adds an entry to the Raft log. */
import type { Socket } from "node:net";
import type { TLSSocket } from "node:tls";
import { minorOf } from "../../../base/platform/etcd-versions.ts";
import { Code, StatusError } from "../../../base/proto/errors.ts";
import { AuthService, ResponseHeader, type StatusResponse } from "../../../base/proto/gen/etcdserverpb.ts";
import { idHex } from "../../../base/proto/id-hex.ts";
import { presentedChain } from "../../../base/tls/chain-problem.ts";
import { TlsDialer } from "../../../base/tls/tls-dial.ts";
import { noTls, type TlsInfo } from "../../../base/tls/tls-info.ts";
import { type Endpoint, parseEndpoint } from "../../../etcd/client/endpoint.ts";
import { type CallOptions, Client, connect, type MemberChannel, type User } from "../../../etcd/client/index.ts";
import type { Unavailable } from "../../findings/index.ts";
import type { KeyHash, ListedMember, Metrics, Position, Sample, Status } from "../observation.ts";
import { causeOf, isEtcdError } from "./failure.ts";
import { fetchMetrics } from "./metrics.ts";

export interface ConnectionOptions {
  /** undefined: only https endpoints use TLS, with the system's CAs */
  readonly tls: TlsInfo | undefined;
  readonly dialTimeoutMs: number;
  readonly commandTimeoutMs: number;
  readonly signal: AbortSignal;
}

export const NEEDS_ROOT: Unavailable = { unavailable: "only a user with the root role may ask for it" };

/** An election interrupts a read, which says nothing about the quorum. */
const READ_ATTEMPTS = 3;

class RecordingDialer extends TlsDialer {
  /** PEM of the member's certificate, then of its issuers */
  chain: readonly string[] = [];

  override async handshake(raw: Socket, host: string): Promise<TLSSocket> {
    const socket = await super.handshake(raw, host);
    this.chain = presentedChain(socket).map(String);
    return socket;
  }
}

export class MemberClient {
  /** from a login at any member of the cluster */
  token: string | undefined;
  readonly usesTls: boolean;
  /** from every Status response so far */
  readonly positions: Position[] = [];
  private readonly address: Endpoint;
  private readonly dialer: RecordingDialer | undefined;
  private readonly channel: MemberChannel;
  private readonly client: Client;

  /** @throws TlsError if the TLS files are unusable */
  constructor(
    readonly endpoint: string,
    private readonly options: ConnectionOptions,
  ) {
    this.address = parseEndpoint(endpoint);
    const { security } = this.address;
    this.usesTls = security === "required" || (security === "optional" && options.tls !== undefined);
    this.dialer = this.usesTls ? new RecordingDialer(options.tls ?? noTls, ["h2"]) : undefined;
    const tls = this.dialer === undefined ? {} : { tls: this.dialer };
    this.channel = connect(endpoint, { ...tls, dialTimeoutMs: options.dialTimeoutMs, receiveBytesMax: 1 << 20 });
    this.client = new Client(this.channel);
  }

  get certificates(): readonly string[] {
    return this.dialer?.chain ?? [];
  }

  /** The member answers both calls from its own state, also without a quorum. @throws StatusError */
  async sample(): Promise<Sample> {
    await this.channel.connect();
    const status = await this.status();
    return { status, members: status.isLearner ? undefined : await this.members() };
  }

  /** @returns false if the member did not answer, which its final sample will report */
  async recordPosition(): Promise<boolean> {
    try {
      await this.status();
      return true;
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      return false;
    }
  }

  /** The member reads all of its keys for it. @param revision 0: the current one */
  async hash(revision: number): Promise<KeyHash | Unavailable> {
    try {
      const { header, hash, compactRevision } = await this.client.hashKv({ revision }, this.callOptions());
      return { hash, compactRevision, revision: revision || (header?.revision ?? 0) };
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      // etcd 3.4 begins these with "auth:" instead of "etcdserver:".
      if (/(permission denied|user name is empty)$/.test(error.message)) return NEEDS_ROOT;
      return {
        unavailable: error.code === Code.DeadlineExceeded ? "timed out; raise --command-timeout" : causeOf(error),
      };
    }
  }

  /**
   * Proves a quorum as `etcdctl endpoint health` does: the leader confirms the read with a round of heartbeats.
   * @returns "" or why it failed
   */
  async read(): Promise<string> {
    for (let attempt = 1; ; attempt++) {
      try {
        await this.client.range({ key: Buffer.from("health"), countOnly: true }, this.callOptions());
        return "";
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        // etcd checks permissions only after the quorum has confirmed the read.
        if (isEtcdError(error, "PermissionDenied", "UserEmpty")) return "";
        if (attempt === READ_ATTEMPTS || !isEtcdError(error, "LeaderChanged")) return causeOf(error);
      }
    }
  }

  /** @returns a token @throws StatusError */
  async logIn(user: User): Promise<string> {
    return (await this.client.call(AuthService.Authenticate, user, this.callOptions())).token;
  }

  metrics(): Promise<Metrics | Unavailable> {
    const { tls = noTls, dialTimeoutMs, commandTimeoutMs, signal } = this.options;
    const dialer = this.usesTls ? new TlsDialer(tls, ["http/1.1"]) : undefined;
    return fetchMetrics(this.address, dialer, dialTimeoutMs + commandTimeoutMs, signal);
  }

  close(): void {
    this.client.close();
  }

  private async status(): Promise<Status> {
    const status = statusOf(await this.client.status(this.callOptions()));
    const { revision, committedIndex, appliedIndex } = status;
    this.positions.push({ revision, committedIndex, appliedIndex });
    return status;
  }

  private async members(): Promise<ListedMember[]> {
    const { members } = await this.client.memberList({ linearizable: false }, this.callOptions());
    return members.map(({ ID, name, peerURLs, clientURLs, isLearner }) => ({
      id: idHex(ID),
      name,
      peerUrls: peerURLs,
      clientUrls: clientURLs,
      isLearner,
    }));
  }

  private callOptions(): CallOptions {
    const metadata: Record<string, string> = this.token === undefined ? {} : { token: this.token };
    return { timeoutMs: this.options.commandTimeoutMs, metadata };
  }
}

function statusOf(response: StatusResponse): Status {
  const header = response.header ?? ResponseHeader.create();
  return {
    clusterId: idHex(header.clusterId),
    memberId: idHex(header.memberId),
    leaderId: response.leader === 0n ? "" : idHex(response.leader),
    version: response.version,
    isLearner: response.isLearner,
    term: response.raftTerm,
    revision: header.revision,
    committedIndex: response.raftIndex,
    appliedIndex: response.raftAppliedIndex,
    databaseBytes: response.dbSize,
    inUseBytes: response.dbSizeInUse,
    quotaBytes: response.dbSizeQuota,
    downgradeTo: response.downgradeInfo?.enabled === true ? minorOf(response.downgradeInfo.targetVersion) : "",
    // The status names the alarms. The Alarm call, even to list them, goes through Raft.
    alarms: response.errors.flatMap((text) => {
      const [, id = "0", type] = /^(?:memberID:\s*(\d{1,20})\s+)?alarm:\s*(\w+)/.exec(text) ?? [];
      return type === undefined ? [] : [{ type, memberId: idHex(BigInt(id)) }];
    }),
  };
}
