/**
 * Concurrent maintenance requests, as cron jobs and monitoring send them. Each must succeed, unless the member's
 * process stops first.
 */
import { openBackend } from "../../../core/etcd/backend/open-backend.ts";
import type { RequestContext } from "../../../core/etcd/server/api.ts";
import type { MemberServer } from "../../../core/etcd/server/requests/member-server.ts";
import { SimulatedDisk } from "../../../core/base/platform/simulated-disk.ts";
import { EtcdError } from "../../../core/base/proto/errors.ts";
import type { CompactionRequest } from "../../../core/base/proto/gen/etcdserverpb.ts";
import { lastRevision } from "../../../core/programs/etcdutl/restore-member.ts";
import { Violation } from "../checkers/violation.ts";
import type { Simulation } from "../simulation.ts";
import type { Host } from "../world/host.ts";

const TIMEOUT_MS = 60_000;
const anybody = (signal = new AbortController().signal): RequestContext => ({ signal, token: undefined });

export class MaintenanceClient {
  private readonly begun = new Set<{ readonly what: string; readonly host: Host; readonly life: number }>();
  /** a member that is shutting down may fail its pending requests */
  private readonly ending = new Map<Host, number>();

  constructor(private readonly sim: Simulation) {}

  defragment(host: Host): void {
    this.begin("defrag", host, ({ maintenance }) => maintenance.defragment());
  }

  compact(host: Host, request: CompactionRequest): void {
    this.begin(`compaction ${request.revision}`, host, ({ kv }) =>
      kv.compact(request, anybody()).catch((error: unknown) => {
        // other clients compact too, and Raft drops proposals during a leadership transfer
        if (!(error instanceof EtcdError) && (error as Error).message !== "raft proposal dropped") throw error;
      }),
    );
  }

  moveLeader(from: Host, to: Host): void {
    const targetID = to.member?.memberId;
    if (targetID === undefined) return;
    const timeout = new AbortController();
    this.sim.world.timeline.after(2000, () => timeout.abort());
    // the leader and the eligible targets keep changing, so the request only has to return
    this.begin(`move-leader ${to.name}`, from, ({ maintenance }) =>
      maintenance.moveLeader({ targetID }, anybody(timeout.signal)).catch(() => undefined),
    );
  }

  hash(host: Host): void {
    this.begin("hashes", host, ({ maintenance }) =>
      Promise.all([maintenance.hash(), maintenance.hashKv({ revision: 0 })]),
    );
  }

  /** @param pauseMs how long the client waits before it reads the snapshot */
  backUp(host: Host, pauseMs: number): void {
    const { timeline, random } = this.sim.world;
    this.begin("snapshot save", host, async (member) => {
      const least = member.revision();
      const database = await member.maintenance.snapshot();
      await new Promise<void>((resolve) => timeline.after(pauseMs, resolve));
      const parts: Buffer[] = [];
      for await (const part of database.read()) parts.push(Buffer.from(part));
      database.release();
      const disk = new SimulatedDisk(random);
      disk.plant("/backup.db", Buffer.concat(parts));
      const backend = await openBackend(disk, timeline.clock(), "/backup.db", { readOnly: true });
      await backend.hash(() => false);
      await backend.close();
      // an empty store is at revision 1
      const revision = Math.max(1, await lastRevision(disk, "/backup.db"));
      if (revision < least)
        throw new Error(
          `the snapshot is at revision ${revision}, but its member was at ${least} when it was requested`,
        );
    });
  }

  shutDown(host: Host): void {
    this.ending.set(host, host.life);
    this.begin("SIGTERM", host, () => host.shutDown());
  }

  /** @throws Violation */
  async done(): Promise<void> {
    const left = (): string[] =>
      [...this.begun].filter(({ host, life }) => host.life === life).map(({ what, host }) => `${what} on ${host.name}`);
    const ended = (withinMs: number): Promise<boolean> => this.sim.perhaps(() => left().length === 0, withinMs);
    const { reliefAfterMs } = this.sim;
    if (reliefAfterMs !== undefined && !(await ended(reliefAfterMs))) for (const { host } of this.begun) host.recover();
    if (!(await ended(TIMEOUT_MS - (reliefAfterMs ?? 0))))
      throw new Violation("progress", `${left().join(", ")}: not within ${TIMEOUT_MS / 1000} s`);
  }

  private begin(what: string, host: Host, work: (member: MemberServer) => Promise<unknown>): void {
    const { member, life } = host;
    if (member === undefined) return;
    const chore = { what, host, life };
    this.begun.add(chore);
    this.sim.world.note(host, `received a request: ${what}`);
    void work(member)
      .catch((error: Error) => {
        if (host.life === life && this.ending.get(host) !== life)
          this.sim.break(
            new Violation("maintenance succeeds on a healthy member", `${what} on ${host.name}: ${error.message}`),
          );
      })
      .finally(() => this.begun.delete(chore));
  }
}
