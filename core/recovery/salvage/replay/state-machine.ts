/** Applies Raft entries to a database with a member's own code, without running a member. `lab export` uses it too. */
import bcrypt from "bcryptjs";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { EtcdError, type StatusError } from "../../../base/proto/errors.ts";
import { type AlarmMember, AlarmType } from "../../../base/proto/gen/etcdserverpb.ts";
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { ConfChange, type Entry, EntryType } from "../../../base/proto/gen/raftpb.ts";
import { Request } from "../../../base/proto/gen/v2pb.ts";
import { AlarmStore } from "../../../etcd/apply/alarm-store.ts";
import { type Applier, createApplier } from "../../../etcd/apply/applier.ts";
import { passwordIn } from "../../../etcd/apply/decode-request.ts";
import { Quota } from "../../../etcd/apply/quota.ts";
import { AuthStore } from "../../../etcd/auth/auth-store.ts";
import { bcryptCost } from "../../../etcd/auth/passwords.ts";
import { NoTokens } from "../../../etcd/auth/tokens.ts";
import type { Backend } from "../../../etcd/backend/backend.ts";
import { Lessor } from "../../../etcd/lease/lessor.ts";
import { Cluster } from "../../../etcd/membership/cluster.ts";
import { MembershipError } from "../../../etcd/membership/membership-error.ts";
import { applyV2Request } from "../../../etcd/membership/v2-request.ts";
import { type MvccStore, openStore } from "../../../etcd/mvcc/store.ts";
import { requestOf } from "../../data-directory/index.ts";

/** etcd's minimum with the default election timeout. */
export const LEASE_SECONDS_MIN = 2;
/** Writes wait in memory until they are committed. */
export const BATCH_BYTES = 8 * 1024 * 1024;

export class StateMachine {
  readonly auth: AuthStore;
  private readonly alarms: AlarmStore;
  private readonly applier: Applier;
  private batchBytes = 0;

  private constructor(
    readonly backend: Backend,
    readonly cluster: Cluster,
    readonly lessor: Lessor,
    readonly store: MvccStore,
  ) {
    const alarms = (this.alarms = new AlarmStore(backend));
    // The log does not have the patch release, so this is a guess for 3.4 and 3.5. A salvage reports it.
    const acceptsAnyRange = (): boolean => this.minorVersion() === 4;
    const auth = (this.auth = new AuthStore({
      backend,
      tokens: new NoTokens(),
      log: () => undefined,
      acceptsAnyRange,
    }));
    // The quota and `since37` change only responses. Writes are refused by the alarm, which is in the log.
    this.applier = createApplier({
      since37: false,
      quota: new Quota(-1),
      store,
      lessor,
      cluster,
      alarms,
      auth,
      backend: () => backend,
    });
  }

  /** @param onUnknownLease is called for each key whose lease the database lacks */
  static async open(
    backend: Backend,
    {
      maxLearners = Infinity,
      onUnknownLease,
    }: { maxLearners?: number; onUnknownLease?: (id: bigint, key: string) => void },
  ): Promise<StateMachine> {
    const cluster = new Cluster({ clusterId: 0n, localId: 0n, maxLearners }, backend);
    const lessor = new Lessor({ backend, clock: nodeClock, minTtlSeconds: LEASE_SECONDS_MIN });
    const warn = (_: string, { lease, key }: Readonly<Record<string, unknown>>): void => {
      if (typeof lease === "bigint" && typeof key === "string") onUnknownLease?.(lease, key);
    };
    const store = await openStore({ backend, clock: nodeClock, leases: lessor, compactionPauseMs: 0, warn });
    return new StateMachine(backend, cluster, lessor, store);
  }

  /** @param request in place of the entry's own @returns the error that the client got */
  async apply(entry: Entry, request = requestOf(entry)): Promise<StatusError | undefined> {
    const { type, data } = entry;
    if (data === undefined || data.length === 0) return undefined;
    if ((this.batchBytes += data.length) > BATCH_BYTES) {
      this.batchBytes = 0;
      await this.backend.commit();
    }
    try {
      if (request !== undefined) return await this.applyRequest(entry, request);
      if (type === EntryType.EntryNormal) applyV2Request(this.cluster, Request.decode(data), true);
      else this.changeMembers(ConfChange.decode(data));
    } catch (error) {
      // A membership change that the members rejected too, or a v2 key, which no snapshot has.
      if (!(error instanceof EtcdError || error instanceof MembershipError)) throw error;
    }
    return undefined;
  }

  /** of the cluster, such as 6; 0 if it is not known */
  minorVersion(): number {
    return Number(this.cluster.version()?.split(".")[1] ?? 0);
  }

  /** Alarms name members that a restored cluster does not have. @returns those that were raised */
  clearAlarms(): AlarmMember[] {
    const raised = this.alarms.list(AlarmType.NONE);
    for (const { memberID, alarm } of raised) this.alarms.deactivate(memberID, alarm);
    return raised;
  }

  /** Leaves the backend open. */
  close(): void {
    this.auth.close();
    this.lessor.close();
    this.store.close();
  }

  private async applyRequest({ index, term }: Entry, request: InternalRaftRequest): Promise<StatusError | undefined> {
    const plain = passwordIn(request);
    if (plain !== undefined) plain.hashedPassword = (await hashPassword(plain.password)).toString("base64");
    const result = this.applier.apply(request, index, term, true);
    await result?.compacted;
    return result?.error;
  }

  private changeMembers(change: ConfChange): void {
    this.cluster.validate(change);
    this.cluster.apply(change, true);
  }
}

export async function hashPassword(password: string): Promise<Buffer> {
  // Go writes the prefix "$2a$" and bcryptjs "$2b$"; they are equivalent.
  return Buffer.from((await bcrypt.hash(password, bcryptCost.default)).replace("$2b$", "$2a$"));
}
