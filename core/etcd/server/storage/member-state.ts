/** A member's replicated state: all stores backed by its database. They are opened together and replaced together. */
import { AlarmStore } from "../../apply/alarm-store.ts";
import { type Applier, createApplier } from "../../apply/applier.ts";
import { ConsistentIndex } from "../../apply/consistent-index.ts";
import { Quota } from "../../apply/quota.ts";
import { AuthStore } from "../../auth/auth-store.ts";
import { bcryptCost } from "../../auth/passwords.ts";
import type { Tokens } from "../../auth/tokens.ts";
import type { Backend } from "../../backend/backend.ts";
import { Lessor } from "../../lease/lessor.ts";
import { Cluster } from "../../membership/cluster.ts";
import { type MvccStore, openStore } from "../../mvcc/store.ts";
import type { Clock } from "../../../base/platform/clock.ts";
import type { Meters } from "../../../base/platform/meters.ts";
import { printMs } from "../durations.ts";
import type { Log } from "../log.ts";
import type { MemberOptions } from "../options.ts";
import { parseVersion } from "../peers/semver.ts";
import { isSince37 } from "../../../base/platform/etcd-versions.ts";
import { idHex } from "../../../base/proto/id-hex.ts";

/** etcd's interval between checkpoints of a lease's remaining TTL. */
const CHECKPOINT_EVERY_MS = 5 * 60_000;

export interface StateOptions {
  readonly member: MemberOptions;
  readonly memberId: bigint;
  readonly clusterId: bigint;
  readonly clock: Clock;
  readonly log: Log;
  readonly tokens: Tokens;
  /** the database can no longer be written */
  readonly onFailure: (error: Error) => void;
  /** reports the duration of a backend commit */
  readonly onCommitted: (seconds: number) => void;
  readonly meters: Meters;
}

export class MemberState {
  private constructor(
    private readonly options: StateOptions,
    private current: Backend,
    readonly consistentIndex: ConsistentIndex,
    readonly lessor: Lessor,
    readonly store: MvccStore,
    readonly alarms: AlarmStore,
    readonly cluster: Cluster,
    readonly quota: Quota,
    readonly auth: AuthStore,
    readonly bcryptCost: number,
  ) {
    this.applier = createApplier({
      since37: isSince37(options.member.version),
      store,
      lessor,
      cluster,
      alarms,
      quota,
      auth,
      backend: () => this.current,
    });
    this.adopt(current);
  }

  readonly applier: Applier;
  /** work in progress under `withDatabase` */
  private readonly uses = new Set<Promise<unknown>>();
  /** never rejects */
  private replacing: Promise<unknown> | undefined;

  static async open(options: StateOptions, backend: Backend): Promise<MemberState> {
    const { member, clock, log } = options;
    // the shortest lease must outlast an election
    const minTtlSeconds = Math.ceil((3 * member.electionMs) / 2 / 1000);
    const cluster = new Cluster(
      {
        clusterId: options.clusterId,
        localId: options.memberId,
        maxLearners: member.maxLearners,
        meters: options.meters.v2Tree,
      },
      backend,
    );
    const lessor = new Lessor({
      backend,
      clock,
      minTtlSeconds,
      meters: options.meters.leases,
      ...(member.gates.LeaseCheckpoint === true ? { checkpointIntervalMs: CHECKPOINT_EVERY_MS } : {}),
      persistCheckpoints: () => member.gates.LeaseCheckpointPersist === true || keepsCheckpoints(cluster.version()),
    });
    const store = await openStore({
      backend,
      clock,
      leases: lessor,
      meters: options.meters.store,
      hashCompactions: true,
      writesInTurns: true,
      warn: (message, detail) => log.warn(message, detail),
      compactions: {
        resumed: (revision) => log.info("resume scheduled compaction", { "scheduled-compact-revision": revision }),
        finished: ({ revision, tookMs, hash, size, sizeInUse }) => {
          const sizes = { "current-db-size-bytes": size, "current-db-size-in-use-bytes": sizeInUse };
          log.info("finished scheduled compaction", {
            "compact-revision": revision,
            took: printMs(tookMs),
            ...(hash === undefined ? {} : { hash }),
            ...sizes,
          });
        },
      },
      ...(member.compactionBatchLimit > 0 ? { compactionBatchLimit: member.compactionBatchLimit } : {}),
      ...(member.compactionSleepMs > 0 ? { compactionPauseMs: member.compactionSleepMs } : {}),
    });
    return new MemberState(
      options,
      backend,
      new ConsistentIndex(backend),
      lessor,
      store,
      new AlarmStore(backend),
      cluster,
      new Quota(member.quotaBackendBytes),
      new AuthStore({ backend, tokens: options.tokens, log: (level, message, fields) => log[level](message, fields) }),
      bcryptCostOf(member.bcryptCost, log),
    );
  }

  get backend(): Backend {
    return this.current;
  }

  /**
   * Runs long work on the database and prevents a received snapshot from replacing it meanwhile (etcd's `bemu`).
   * Otherwise a defragmentation could rename its copy of the old data over the new database.
   */
  async withDatabase<T>(work: (backend: Backend) => Promise<T>): Promise<T> {
    while (this.replacing !== undefined) await this.replacing;
    const use = work(this.current);
    this.uses.add(use);
    return use.finally(() => this.uses.delete(use));
  }

  /**
   * Switches to a received database.
   * @param open renames the received file over the current one and opens it
   * @param index the snapshot's index; entries up to it count as applied
   */
  async replace(open: () => Promise<Backend>, index: number, term: number): Promise<void> {
    const replaced = Promise.allSettled(this.uses).then(async () => this.switchTo(await open(), index, term));
    this.replacing = Promise.allSettled([replaced]).then(() => (this.replacing = undefined));
    return replaced;
  }

  /** Restores leases first, because restoring the MVCC store attaches keys to them. */
  private async switchTo(backend: Backend, index: number, term: number): Promise<void> {
    const old = this.current;
    const { log } = this.options;
    this.current = backend;
    this.consistentIndex.restore(backend);
    // a 3.4 database has no term, so store one now
    if (this.consistentIndex.index < index || this.consistentIndex.term === 0)
      this.consistentIndex.advance(Math.max(index, this.consistentIndex.index), term);
    this.adopt(backend);
    log.info("restoring lease store");
    this.lessor.restore(backend);
    log.info("restoring mvcc store");
    await this.store.restore(backend);
    log.info("restored mvcc store", { "consistent-index": this.consistentIndex.index });
    this.alarms.restore(backend);
    log.info("restoring auth store");
    this.auth.recover(backend);
    log.info("restored auth store");
    log.info("restoring cluster configuration", { "local-member-id": idHex(this.options.memberId) });
    this.cluster.restore(backend);
    // its file is already unlinked; remaining readers finish on their own
    old.close().catch((error: Error) => log.warn("failed to close old backend", { error: error.message }));
  }

  async close(): Promise<void> {
    this.auth.close();
    this.lessor.close();
    this.store.close();
    await this.current.close();
  }

  private adopt(backend: Backend): void {
    let saved = -1;
    backend.onCommit((put) => {
      // keep the commit empty if nothing was applied
      if (this.consistentIndex.index === saved) return;
      saved = this.consistentIndex.index;
      this.consistentIndex.save(put);
    });
    backend.onCommitted((seconds) => this.options.onCommitted(seconds));
    backend.onFailure((error) => {
      if (this.current === backend) this.options.onFailure(error);
    });
  }
}

/** Clusters at 3.6 or later persist lease checkpoints; members before 3.5 would not understand them. */
function keepsCheckpoints(clusterVersion: string | undefined): boolean {
  const version = parseVersion(clusterVersion);
  return version !== undefined && (version.major > 3 || (version.major === 3 && version.minor >= 6));
}

function bcryptCostOf(given: number, log: Log): number {
  if (given >= bcryptCost.min && given <= bcryptCost.max) return given;
  const limits = { "min-cost": bcryptCost.min, "max-cost": bcryptCost.max, "default-cost": bcryptCost.default };
  log.warn("use default bcrypt cost instead of the invalid given cost", { ...limits, "given-cost": given });
  return bcryptCost.default;
}
