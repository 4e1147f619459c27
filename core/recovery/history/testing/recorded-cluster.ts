/** A member's own stores, which apply the requests of a test and record what each revision really was. */
import { copyFileSync, mkdirSync, mkdtempSync } from "node:fs";
import { join } from "node:path";
import { nodeClock } from "../../../base/platform/node/clock.ts";
import { nodeDisk } from "../../../base/platform/node/disk.ts";
import { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { Event_EventType, type KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { Entry } from "../../../base/proto/gen/raftpb.ts";
import { ConsistentIndex } from "../../../etcd/apply/consistent-index.ts";
import { openBackend } from "../../../etcd/backend/open-backend.ts";
import { StateMachine } from "../../salvage/replay/state-machine.ts";
import { compact, logOf, type Request, writeWal } from "../../salvage/testing/directories.ts";

export class RecordedCluster {
  private readonly log: Entry[] = [];
  /** by key, oldest first; a deletion has no pair */
  private readonly versions = new Map<string, { revision: number; pair: KeyValue | undefined }[]>();

  private constructor(
    private readonly parent: string,
    private readonly machine: StateMachine,
  ) {
    machine.store.onChange((revision, events) => {
      for (const { type, kv } of events) {
        const key = kv!.key.toString();
        const pair = type === Event_EventType.DELETE ? undefined : { ...kv!, value: Buffer.from(kv!.value) };
        this.versions.set(key, [...(this.versions.get(key) ?? []), { revision, pair }]);
      }
    });
  }

  /** @param directory in which it makes a directory of its own */
  static async start(directory: string): Promise<RecordedCluster> {
    const parent = mkdtempSync(join(directory, "cluster-"));
    const backend = await openBackend(nodeDisk, nodeClock, join(parent, "db"), { batchIntervalMs: 600_000 });
    const cluster = new RecordedCluster(parent, await StateMachine.open(backend, {}));
    for (const entry of logOf([])) await cluster.applyEntry(entry);
    return cluster;
  }

  get position(): { index: number; revision: number } {
    return { index: this.log.length, revision: this.machine.store.revision() };
  }

  get keys(): string[] {
    return [...this.versions.keys()];
  }

  at(key: string, revision = Infinity): KeyValue | undefined {
    return this.versions.get(key)?.findLast((one) => one.revision <= revision)?.pair;
  }

  changeAfter(key: string, revision: number): { revision: number; deleted: boolean } | undefined {
    const next = this.versions.get(key)?.find((one) => one.revision > revision);
    return next && { revision: next.revision, deleted: next.pair === undefined };
  }

  apply(request: Request): Promise<void> {
    const data = InternalRaftRequest.encode(InternalRaftRequest.create(request));
    return this.applyEntry(Entry.create({ term: 2, index: this.log.length + 1, data }));
  }

  compact(): Promise<void> {
    return this.apply(compact(this.position.revision));
  }

  /** Compacts, and copies the database. */
  async snapshot(): Promise<{ path: string; revision: number }> {
    await this.compact();
    return this.copyDatabase();
  }

  async copyDatabase(): Promise<{ path: string; revision: number }> {
    await this.commit();
    const path = join(this.parent, `${this.log.length}.db`);
    copyFileSync(this.machine.backend.path, path);
    return { path, revision: this.position.revision };
  }

  async stop(): Promise<void> {
    await this.commit();
    this.machine.close();
    await this.machine.backend.close();
  }

  /** After `stop`. @param first the index at which its WAL begins @returns the path of a data directory */
  directory(first: number, walOf: RecordedCluster = this): string {
    return walOf.copy(this.machine.backend.path, [[first, walOf.log.length]]);
  }

  /** @param segments the first and last index of each @returns the path of a data directory with that database */
  copy(database: string, segments: readonly (readonly [number, number])[]): string {
    const path = mkdtempSync(join(this.parent, "data-"));
    for (const name of ["snap", "wal"]) mkdirSync(join(path, "member", name), { recursive: true });
    copyFileSync(database, join(path, "member/snap/db"));
    writeWal(join(path, "member/wal"), { segments: segments.map(([first, last]) => this.log.slice(first - 1, last)) });
    return path;
  }

  private async applyEntry(entry: Entry): Promise<void> {
    this.log.push(entry);
    await this.machine.apply(entry);
  }

  private async commit(): Promise<void> {
    const { backend } = this.machine;
    const position = new ConsistentIndex(backend);
    position.advance(this.log.length, 2);
    position.save((bucket, key, value) => backend.put(bucket, key, value));
    await backend.commit();
  }
}
