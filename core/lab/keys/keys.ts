/** The lab's own access to the store: lists keys and reads values and histories through the ordinary client API. */
import {
  type Channel,
  type ChannelOptions,
  Client,
  Credentials,
  type MemberChannel,
  type User,
} from "../../etcd/client/index.ts";
import { Code, EtcdError, StatusError } from "../../base/proto/errors.ts";
import { Compare, Compare_CompareTarget, PutRequest, RequestOp } from "../../base/proto/gen/etcdserverpb.ts";
import { prefixEnd } from "../../base/proto/prefix-end.ts";
import { CommandError } from "../../contract/backend.ts";
import type { KeyDetail } from "../../contract/keys/state.ts";
import type { Args, Reply } from "../../contract/commands.ts";
import { keyHistory } from "./key-history.ts";
import { type KnownSize, listKeys, summary } from "./key-list.ts";
import { FailoverChannel } from "./failover-channel.ts";
import { PasswordChannel } from "./password-channel.ts";

const CALL_MS = 5000;
/** Members close a connection that pings more often than every five seconds (embed: grpc-keepalive-min-time). */
const CHANNEL: ChannelOptions = { dialTimeoutMs: 1000, keepaliveTimeMs: 7000, keepaliveTimeoutMs: 2000 };
const ZERO = Buffer.from([0]);

const bytes = (text: string): Buffer => Buffer.from(text, "base64");

/** The errors of a cluster with auth when the user is missing or lacks permission. */
const WANTS_USER: ReadonlySet<string> = new Set(
  (["UserEmpty", "InvalidAuthToken", "PermissionDenied", "AuthFailed", "UserNotFound"] as const).map(
    (reason) => new EtcdError(reason).message,
  ),
);

export class Keys {
  private readonly channel: Channel;
  private client: Client;
  private as: User | undefined;
  private userChanged: (() => void) | undefined;

  /** @param hosts one channel factory per host; each is called once */
  constructor(hosts: readonly ((options: ChannelOptions) => MemberChannel)[], isStepping: () => boolean) {
    this.channel = new FailoverChannel(
      hosts.map((open) => open(CHANNEL)),
      isStepping,
    );
    this.client = new Client(this.channel);
  }

  /** The underlying client. `setUser` replaces it. */
  get connection(): Client {
    return this.client;
  }

  get user(): User | undefined {
    return this.as;
  }

  /**
   * Sets the user for all later requests; undefined means no user. Kept in memory only.
   * @throws CommandError "user-needed" if the cluster rejects the credentials; "unavailable"
   */
  async setUser(user: User | undefined): Promise<void> {
    if (user !== undefined) await this.answer(new Credentials(user, this.channel).refresh({ timeoutMs: CALL_MS }));
    this.assume(user);
  }

  /** Like `setUser`, but without verifying the credentials, because the cluster may not be serving yet. */
  assume(user: User | undefined): void {
    this.client = new Client(user === undefined ? this.channel : new PasswordChannel(this.channel, user));
    this.as = user;
    this.userChanged?.();
  }

  /** @param listener called when the user changes */
  onUser(listener: () => void): void {
    this.userChanged = listener;
  }

  /** @param id the lease ID in hex @throws CommandError */
  async revokeLease(id: string): Promise<void> {
    await this.answer(this.client.leaseRevoke({ ID: BigInt.asIntN(64, BigInt(`0x${id}`)) }, { timeoutMs: CALL_MS }));
  }

  /** @param knownSize value sizes that the lab has already seen; the API reveals a size only by returning the value */
  async list(args: Args<"keys.list">, knownSize?: KnownSize): Promise<Reply<"keys.list">> {
    return this.answer(listKeys(this.client, args, knownSize));
  }

  async get(args: Args<"keys.get">): Promise<Reply<"keys.get">> {
    const response = await this.answer(
      this.client.range({ key: bytes(args.key), revision: args.revision }, { timeoutMs: CALL_MS }),
    );
    const kv = response.kvs[0];
    const found: KeyDetail | null = kv === undefined ? null : { ...summary(kv), value: kv.value.toString("base64") };
    return { found, revision: response.header?.revision ?? 0 };
  }

  /** @throws CommandError, also if the key is no longer at `modRevision` */
  async put({ modRevision, ...args }: Args<"keys.put">): Promise<Reply<"keys.put">> {
    const [key, value] = [bytes(args.key), bytes(args.value)];
    if (modRevision === undefined) {
      const { header } = await this.answer(this.client.put({ key, value }, { timeoutMs: CALL_MS }));
      return { revision: header?.revision ?? 0 };
    }
    const compare = [Compare.create({ key, target: Compare_CompareTarget.MOD, modRevision })];
    // etcd refuses to keep the lease of a key that does not exist.
    const success = [RequestOp.create({ requestPut: PutRequest.create({ key, value, ignoreLease: modRevision > 0 }) })];
    const { header, succeeded } = await this.answer(this.client.txn({ compare, success }, { timeoutMs: CALL_MS }));
    if (!succeeded)
      throw new CommandError("failed", "another client has just changed this key, so nothing was written");
    return { revision: header?.revision ?? 0 };
  }

  async delete(args: Args<"keys.delete">): Promise<Reply<"keys.delete">> {
    const response = await this.answer(this.client.deleteRange({ key: bytes(args.key) }, { timeoutMs: CALL_MS }));
    return { revision: response.header?.revision ?? 0, deleted: response.deleted };
  }

  async history(args: Args<"keys.history">): Promise<Reply<"keys.history">> {
    return this.answer(keyHistory(this.client, bytes(args.key), args.limit));
  }

  /** Some keys under a prefix, for completion. */
  async under(prefix: string, limit: number): Promise<readonly string[]> {
    const start = Buffer.from(prefix);
    const response = await this.client.range(
      { key: start.length === 0 ? ZERO : start, rangeEnd: prefixEnd(start), limit, keysOnly: true, serializable: true },
      { timeoutMs: 500 },
    );
    return response.kvs.map((kv) => kv.key.toString("utf8"));
  }

  close(): void {
    this.channel.close();
  }

  /**
   * Distinguishes an unavailable store from a rejected request. @throws CommandError "user-needed", "unavailable",
   * "failed"
   */
  async answer<T>(call: Promise<T>): Promise<T> {
    try {
      return await call;
    } catch (error) {
      if (error instanceof CommandError) throw error;
      const message = error instanceof Error ? error.message : String(error);
      if (error instanceof StatusError && WANTS_USER.has(error.message))
        throw new CommandError("user-needed", error.message, { cause: error });
      if (error instanceof StatusError && error.code !== Code.Unavailable && error.code !== Code.DeadlineExceeded)
        throw new CommandError("failed", error.message, { cause: error });
      throw new CommandError("unavailable", `no member responded: ${message}`, { cause: error });
    }
  }
}
