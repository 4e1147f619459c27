/**
 * A client that sends random requests to random members, one at a time and with a timeout. It calls the same interface
 * as the gRPC services (core/etcd/server/api.ts).
 */
import { EtcdError } from "../../../core/base/proto/errors.ts";
import type { EtcdServer, RequestContext } from "../../../core/etcd/server/api.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import type { Host } from "../world/host.ts";
import type { World } from "../world/world.ts";
import type { History, KeyValue, LeaseRecord, Operation } from "./history.ts";

export interface Load {
  /** mean pause between two requests of one client */
  everyMs: number;
  /** members that clients do not contact */
  readonly avoided: Set<Host>;
  /** the clients' request timeout */
  timeoutMs: number;
  /** the share of requests that put or delete many keys at once; absent: none */
  bulk?: number;
  /** the share of requests that put, list or delete a few keys under one prefix; absent: none */
  prefixes?: number;
}

const KEY_COUNT = 6;
/** The number of groups of keys that are written together, and their size, which is the limit of a transaction. */
const [bulkCount, bulkSize] = [12, 128];
const bytes = (text: string): Buffer => Buffer.from(text);
const textOf = (value: Buffer | undefined): string | undefined => value?.toString();

type Call<T> = (server: EtcdServer, context: RequestContext) => Promise<T>;

export class Client {
  private busy = false;
  private stopped = false;
  private lease: LeaseRecord | undefined;

  constructor(
    readonly name: string,
    private readonly world: World,
    private readonly history: History,
    private readonly load: Load,
  ) {}

  start(): void {
    this.stopped = false;
    this.next();
  }

  stop(): void {
    this.stopped = true;
  }

  private next(): void {
    this.world.timeline.after(1 + this.world.random.below(2 * this.load.everyMs), () => {
      if (this.stopped) return;
      if (!this.busy) {
        this.busy = true;
        void this.act().finally(() => (this.busy = false));
      }
      this.next();
    });
  }

  private key(): string {
    return `k${this.world.random.below(KEY_COUNT)}`;
  }

  private act(): Promise<void> {
    if (this.load.bulk !== undefined && this.world.random.float() < this.load.bulk) return this.bulk();
    if (this.load.prefixes !== undefined && this.world.random.float() < this.load.prefixes) return this.usePrefix();
    const what = this.world.random.below(100);
    if (what < 45) return this.put();
    if (what < 65) return this.get(this.world.random.below(4) === 0);
    if (what < 77) return this.swap();
    if (what < 83) return this.putAll(["pair/a", "pair/b"]);
    if (what < 89) return this.remove();
    if (what < 97) return this.useLease();
    return this.compact();
  }

  /** Calls a random member. @returns undefined after a timeout or an error: the outcome is then unknown */
  private async call<T>(operation: Operation | undefined, call: Call<T>): Promise<T | undefined> {
    const { world, load } = this;
    const hosts = world.hosts.filter((host) => host.member !== undefined && host.trusted && !load.avoided.has(host));
    const host = hosts[world.random.below(hosts.length)];
    if (host === undefined) return undefined;
    const server = host.member!;
    const { life } = host;
    const timeout = new AbortController();
    let waits = true;
    return new Promise<T | undefined>((resolve) => {
      world.timeline.after(load.timeoutMs, () => {
        if (!waits) return;
        timeout.abort();
        resolve(undefined);
      });
      call(server, { signal: timeout.signal, token: undefined, commonName: this.name }).then(
        (answer) => {
          // a process that has died sends no response, and a client that has timed out receives none
          if (host.life !== life || timeout.signal.aborted) return;
          if (operation !== undefined) this.history.answer(operation, world.timeline.now);
          resolve(answer);
        },
        (error: Error) => {
          if (
            operation !== undefined &&
            host.life === life &&
            error instanceof EtcdError &&
            error.reason === "PermissionDenied"
          )
            operation.refused = true;
          resolve(undefined);
        },
      );
    }).finally(() => (waits = false));
  }

  private async put(lease = 0n): Promise<void> {
    const change: KeyValue = {
      key: lease === 0n ? this.key() : `leased${this.world.random.below(4)}`,
      value: this.history.freshValue(),
    };
    const operation = this.history.begin(
      this.name,
      `put ${change.key} ${change.value}${lease === 0n ? "" : ` --lease=${lease.toString(16)}`}`,
      this.world.timeline.now,
      [change],
    );
    const request = pb.PutRequest.create({ key: bytes(change.key), value: bytes(change.value!), lease, prevKv: true });
    const answer = await this.call(operation, (server, context) => server.kv.put(request, context));
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    operation.found = [{ key: change.key, value: textOf(answer.prevKv?.value) }];
  }

  private async get(serializable: boolean): Promise<void> {
    const key = this.key();
    const operation = this.history.begin(
      this.name,
      `get ${key}${serializable ? " --consistency=s" : ""}`,
      this.world.timeline.now,
      [],
      serializable,
    );
    const answer = await this.call(operation, (server, context) =>
      server.kv.range(pb.RangeRequest.create({ key: bytes(key), serializable }), context),
    );
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    operation.found = [{ key, value: textOf(answer.kvs[0]?.value) }];
  }

  /** Compare-and-swap: puts only if the key has not changed since it was read. */
  private async swap(): Promise<void> {
    const key = this.key();
    const before = await this.call(undefined, (server, context) =>
      server.kv.range(pb.RangeRequest.create({ key: bytes(key), serializable: true }), context),
    );
    if (before === undefined) return;
    const old = before.kvs[0];
    const change: KeyValue = { key, value: this.history.freshValue() };
    const compare = pb.Compare.create({
      key: bytes(key),
      target: pb.Compare_CompareTarget.MOD,
      result: pb.Compare_CompareResult.EQUAL,
      modRevision: old?.modRevision ?? 0,
    });
    const operation = this.history.begin(
      this.name,
      `txn mod("${key}") = "${old?.modRevision ?? 0}" put ${key} ${change.value}`,
      this.world.timeline.now,
      [change],
    );
    const request = pb.TxnRequest.create({
      compare: [compare],
      success: [
        pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: bytes(key), value: bytes(change.value!) }) }),
      ],
      failure: [pb.RequestOp.create({ requestRange: pb.RangeRequest.create({ key: bytes(key) }) })],
    });
    const answer = await this.call(operation, (server, context) => server.kv.txn(request, context));
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    if (answer.succeeded) operation.found = [{ key, value: textOf(old?.value) }];
    else {
      operation.changes = [];
      operation.found = [{ key, value: textOf(answer.responses[0]!.responseRange!.kvs[0]?.value) }];
    }
  }

  /** Puts several keys atomically. @param padding extra bytes for the first value */
  private async putAll(keys: readonly string[], padding = 0): Promise<void> {
    const changes = keys.map((key, at): KeyValue => ({
      key,
      value: this.history.freshValue() + ".".repeat(at === 0 ? padding : 0),
    }));
    const operation = this.history.begin(
      this.name,
      `txn ${changes.map(({ key, value }) => `put ${key} ${value}`).join("; ")}`,
      this.world.timeline.now,
      changes,
    );
    const success = changes.map(({ key, value }) =>
      pb.RequestOp.create({ requestPut: pb.PutRequest.create({ key: bytes(key), value: bytes(value!) }) }),
    );
    const answer = await this.call(operation, (server, context) =>
      server.kv.txn(pb.TxnRequest.create({ success }), context),
    );
    if (answer !== undefined) operation.revision = answer.header!.revision;
  }

  private async bulk(): Promise<void> {
    const { random } = this.world;
    const prefix = `bulk/${random.below(bulkCount)}`;
    const keys = Array.from({ length: bulkSize }, (_, at) => `${prefix}/${at}`);
    // occasionally a value that is larger than a page and than a WAL segment
    if (random.below(5) > 0) return this.putAll(keys, random.below(8) === 0 ? random.below(40_000) : 0);
    return this.removeAll(prefix, keys);
  }

  private usePrefix(): Promise<void> {
    const { random } = this.world;
    const prefix = `few/${random.below(3)}`;
    const keys = Array.from({ length: 8 }, (_, at) => `${prefix}/${at}`);
    const what = random.below(5);
    // in reverse, so that revision order differs from key order
    if (what < 2) return this.putAll(keys.filter((_, at) => at === 0 || random.below(4) > 0).reverse());
    return what < 4 ? this.list(prefix, keys, random.below(2) === 0) : this.removeAll(prefix, keys);
  }

  /** @param keys all keys that can exist under the prefix */
  private async list(prefix: string, keys: readonly string[], serializable: boolean): Promise<void> {
    const operation = this.history.begin(
      this.name,
      `get --prefix ${prefix}/${serializable ? " --consistency=s" : ""}`,
      this.world.timeline.now,
      [],
      serializable,
    );
    const request = pb.RangeRequest.create({ key: bytes(`${prefix}/`), rangeEnd: bytes(`${prefix}0`), serializable });
    const answer = await this.call(operation, (server, context) => server.kv.range(request, context));
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    const values = new Map(answer.kvs.map(({ key, value }) => [key.toString(), value.toString()]));
    operation.found = keys.map((key) => ({ key, value: values.get(key) }));
  }

  private async removeAll(prefix: string, keys: readonly string[]): Promise<void> {
    const gone = (key: string): KeyValue => ({ key, value: undefined });
    const operation = this.history.begin(this.name, `del --prefix ${prefix}/`, this.world.timeline.now, keys.map(gone));
    const request = pb.DeleteRangeRequest.create({
      key: bytes(`${prefix}/`),
      rangeEnd: bytes(`${prefix}0`),
      prevKv: true,
    });
    const answer = await this.call(operation, (server, context) => server.kv.deleteRange(request, context));
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    operation.found = answer.prevKvs.map(({ key, value }) => ({ key: key.toString(), value: value.toString() }));
    operation.changes = operation.found.map(({ key }) => gone(key));
  }

  private async remove(): Promise<void> {
    const key = this.key();
    const operation = this.history.begin(this.name, `del ${key}`, this.world.timeline.now, [{ key, value: undefined }]);
    const answer = await this.call(operation, (server, context) =>
      server.kv.deleteRange(pb.DeleteRangeRequest.create({ key: bytes(key), prevKv: true }), context),
    );
    if (answer === undefined) return;
    operation.revision = answer.header!.revision;
    operation.found = [{ key, value: textOf(answer.prevKvs[0]?.value) }];
    if (answer.deleted === 0) operation.changes = [];
  }

  private async useLease(): Promise<void> {
    const { world, history } = this;
    const called = world.timeline.now;
    const { lease } = this;
    if (lease === undefined) {
      const ttl = 2 + world.random.below(3);
      const answer = await this.call(undefined, (server, context) =>
        server.leases.grant(pb.LeaseGrantRequest.create({ TTL: ttl }), context),
      );
      if (answer === undefined) return;
      this.lease = {
        id: answer.ID,
        ttlMs: answer.TTL * 1000,
        renewals: [{ called, returned: world.timeline.now }],
        revoked: Infinity,
      };
      history.leases.set(answer.ID, this.lease);
      await this.put(answer.ID);
      return;
    }
    switch (world.random.below(6)) {
      case 0:
        // abandon the lease, so that it has to expire
        this.lease = undefined;
        return;
      case 1: {
        lease.revoked = Math.min(lease.revoked, called);
        this.lease = undefined;
        await this.call(undefined, (server, context) =>
          server.leases.revoke(pb.LeaseRevokeRequest.create({ ID: lease.id }), context),
        );
        return;
      }
      case 2:
        await this.put(lease.id);
        return;
      default: {
        const ttl = await this.call(undefined, (server, context) => server.leases.renew(lease.id, context));
        if (ttl === undefined) return;
        if (ttl === 0) this.lease = undefined;
        else lease.renewals.push({ called, returned: world.timeline.now });
      }
    }
  }

  private async compact(): Promise<void> {
    const answer = await this.call(undefined, (server, context) =>
      server.kv.range(pb.RangeRequest.create({ key: bytes("k0"), serializable: true }), context),
    );
    const revision = (answer?.header?.revision ?? 0) - this.world.random.below(30);
    if (revision > 1)
      await this.call(undefined, (server, context) =>
        server.kv.compact(
          pb.CompactionRequest.create({ revision, physical: this.world.random.below(2) === 0 }),
          context,
        ),
      );
  }
}
