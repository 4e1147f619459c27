/** Random writes to a real cluster, and its history as its own watch reports it. */
import { expect, vi } from "vitest";
import { ifUnchanged, putOp } from "../../core/recovery/salvage/testing/directories.ts";
import type { Random } from "../../core/base/platform/random.ts";
import { StatusError } from "../../core/base/proto/errors.ts";
import * as pb from "../../core/base/proto/gen/etcdserverpb.ts";
import type { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";
import type { Client } from "../../core/etcd/client/index.ts";
import { leaseLine, readSettings, roleLine, userLine } from "./settings.ts";

export const ALL_KEYS = { key: Buffer.from([0]), rangeEnd: Buffer.from([0]) };
const KEYS = 200;

export const LEASE_SECONDS = 100_000;
/** Long, so that the users and the roles have pages of their own. */
const nameOf = (kind: string, number: number): string => `${kind}${number}-`.padEnd(240, "n");

/** All that a cluster has acknowledged. */
export interface History {
  /** in order; a deletion has version 0 */
  readonly changes: KeyValue[];
  /** each state of the users, roles and leases, with the revision at which it began */
  readonly settings: { readonly revision: number; readonly lines: readonly string[] }[];
}

export class Workload {
  private readonly leases: bigint[] = [];

  private constructor(
    private readonly client: Client,
    private readonly random: Random,
    readonly history: History,
  ) {}

  /** @param origin the history from which the cluster's data comes, up to its present revision */
  static async begin(client: Client, random: Random, origin?: History): Promise<Workload> {
    const { revision } = (await client.range({ key: ALL_KEYS.key })).header!;
    const workload = new Workload(client, random, {
      changes: origin?.changes.filter(({ modRevision }) => modRevision <= revision) ?? [],
      settings: [
        ...(origin?.settings.filter((state) => state.revision <= revision) ?? []),
        { revision, lines: await readSettings(client) },
      ],
    });
    // It fails when the client is closed. An earlier failure makes `settle` time out.
    workload.watch(revision + 1).catch(() => undefined);
    return workload;
  }

  private get changes(): KeyValue[] {
    return this.history.changes;
  }

  async write(count: number): Promise<void> {
    for (let done = 0; done < count; done++)
      await this.writeOne().catch((error: unknown) => {
        // Some requests are meant to be refused, and the watch shows what has happened.
        if (!(error instanceof StatusError)) throw error;
      });
  }

  /** Waits until the watch has caught up. @returns the revision */
  async settle(): Promise<number> {
    const patience = { timeout: 60_000, interval: 10 };
    const { revision } = (await vi.waitFor(() => this.client.range({ key: ALL_KEYS.key }), patience)).header!;
    await vi.waitUntil(() => (this.changes.at(-1)?.modRevision ?? 1) >= revision, patience);
    return revision;
  }

  /** The recorded users, roles and leases follow from the requests, so this compares them with the cluster's. */
  async end(): Promise<History> {
    await this.settle();
    expect(await readSettings(this.client)).toEqual(this.history.settings.at(-1)!.lines);
    return this.history;
  }

  private async watch(startRevision: number): Promise<void> {
    const stream = this.client.watch();
    await stream.write(
      pb.WatchRequest.create({ createRequest: pb.WatchCreateRequest.create({ ...ALL_KEYS, startRevision }) }),
    );
    for await (const { events } of stream.responses)
      for (const { kv } of events)
        this.changes.push({ ...kv!, key: Buffer.from(kv!.key), value: Buffer.from(kv!.value) });
  }

  private async writeOne(): Promise<unknown> {
    const { client, random, leases } = this;
    const [number, choice] = [random.below(KEYS), random.below(112)];
    const [key, value] = [keyOf(number), this.value()];
    const lease = leases[leases.length - 1 - random.below(8)] ?? 0n;
    const last = this.changes.findLast((change) => change.key.equals(key));
    const current = last === undefined || last.version === 0 ? 0 : last.modRevision;
    const requestDeleteRange = pb.DeleteRangeRequest.create({ key });
    if (choice < 20) return client.put({ key, value });
    if (choice < 52) return client.txn(ifUnchanged(key, current, putOp({ key, value })));
    if (choice < 57) return client.txn(ifUnchanged(key, last?.createRevision ?? 1, putOp({ key, value })));
    if (choice < 63) return client.txn(ifUnchanged(key, current, pb.RequestOp.create({ requestDeleteRange })));
    if (choice < 66) return client.deleteRange({ key, rangeEnd: keyOf(number + 4) });
    if (choice < 70)
      return client.txn({ success: [0, 1, 2, 3].map((at) => putOp({ key: keyOf(number + at), value: this.value() })) });
    if (choice < 73) return client.put({ key: keyOf(0), value: Buffer.from("always the same") });
    if (choice < 75) return client.put({ key, ignoreValue: true });
    if (choice < 86) return client.put({ key, value, lease });
    if (choice < 97) {
      const { ID } = this.added(await client.leaseGrant({ TTL: LEASE_SECONDS }), (granted) =>
        leaseLine(granted.ID, granted.TTL),
      );
      return leases.push(ID);
    }
    if (choice < 100) return this.removed(await client.leaseRevoke({ ID: lease }), leaseLine(lease, ""));
    return this.changeAuth(choice - 100, key);
  }

  private async changeAuth(choice: number, key: Buffer): Promise<unknown> {
    const { client, random } = this;
    const [user, role] = [nameOf("user", random.below(8)), nameOf("role", random.below(6))];
    const { UserAdd, UserDelete, UserGrantRole, RoleAdd, RoleGrantPermission } = pb.AuthService;
    const perm = { permType: 2, key, rangeEnd: Buffer.from(`${key.toString()}/end`) };
    if (choice < 4)
      return this.added(await client.call(UserAdd, { name: user, password: "secret" }), () => userLine(user));
    if (choice < 6) return this.removed(await client.call(UserDelete, { name: user }), userLine(user));
    if (choice < 8) return this.added(await client.call(RoleAdd, { name: role }), () => roleLine(role));
    if (choice < 10) return this.added(await client.call(UserGrantRole, { user, role }), () => userLine(user, role));
    return this.added(await client.call(RoleGrantPermission, { name: role, perm }), () =>
      roleLine(role, key.toString(), perm.rangeEnd.toString()),
    );
  }

  private added<T extends { header: pb.ResponseHeader | undefined }>(response: T, line: (response: T) => string): T {
    const lines = [...new Set([...this.history.settings.at(-1)!.lines, line(response)])].sort();
    this.history.settings.push({ revision: response.header!.revision, lines });
    return response;
  }

  private removed({ header }: { header: pb.ResponseHeader | undefined }, prefix: string): void {
    const lines = this.history.settings.at(-1)!.lines.filter((line) => !line.startsWith(prefix));
    this.history.settings.push({ revision: header!.revision, lines });
  }

  /** Some take several pages. */
  private value(): Buffer {
    const { random } = this;
    const length = 8 + random.below(random.below(12) === 0 ? 12_000 : 600);
    return Buffer.from(Array.from({ length }, () => 1 + random.below(255)));
  }
}

const keyOf = (number: number): Buffer => Buffer.from(`/k/${String(number).padStart(3, "0")}`);
