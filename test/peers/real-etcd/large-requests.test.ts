/**
 * Requests that our member splits across event loop iterations, compared with a real member of the same cluster, which
 * handles them in one step.
 */
import { afterEach, describe, expect, it } from "vitest";
import { Client, connect } from "../../../core/etcd/client/index.ts";
import { minorOf } from "../../../core/base/platform/etcd-versions.ts";
import * as pb from "../../../core/base/proto/gen/etcdserverpb.ts";
import { ClusterProcesses } from "../harness/cluster-processes.ts";
import { isBuilt, needsRelease, pinnedReleases } from "./releases.ts";

const release = pinnedReleases[0]!;
const KEYS = 6000;
const prefix = { key: Buffer.from("/large/"), rangeEnd: Buffer.from("/large0") };

describe(`large requests (${needsRelease(release)})`, () => {
  let cluster: ClusterProcesses | undefined;
  let clients: Client[] = [];
  afterEach(async () => {
    for (const client of clients) client.close();
    await cluster?.end();
  });

  /** Writes the keys, and attaches every other one to the lease. @returns the final revision */
  async function fill(client: Client, lease: bigint): Promise<number> {
    const put = (at: number): pb.RequestOp => {
      const key = Buffer.from(`/large/${(at * 7919) % KEYS}`);
      return pb.RequestOp.create({
        requestPut: pb.PutRequest.create({ key, value: Buffer.alloc(900, key), lease: at % 2 === 0 ? lease : 0n }),
      });
    };
    const all = Array.from({ length: KEYS / 100 }, (_, part) =>
      client.txn({ success: Array.from({ length: 100 }, (_, at) => put(100 * part + at)) }),
    );
    return Math.max(...(await Promise.all(all)).map(({ header }) => header!.revision));
  }

  async function eventsFrom(client: Client, startRevision: number): Promise<Buffer> {
    const stream = client.watch();
    await stream.write(
      pb.WatchRequest.create({
        createRequest: pb.WatchCreateRequest.create({ ...prefix, prevKv: true, startRevision }),
      }),
    );
    const reported = pb.WatchResponse.create();
    for await (const { events } of stream.responses) if (reported.events.push(...events) >= KEYS) break;
    return pb.WatchResponse.encode(reported);
  }

  it.skipIf(!isBuilt(release))("get the same responses, watch events and hash", { timeout: 120_000 }, async () => {
    cluster = await ClusterProcesses.create();
    cluster.compatibleWith = minorOf(release.version);
    await cluster.startNew([false, release.etcd]);
    clients = cluster.members.map(({ clientUrl }) => new Client(connect(clientUrl)));
    const ours = clients[0]!;
    const same = async (ask: (client: Client) => Promise<Buffer>): Promise<void> => {
      const [own, real] = await Promise.all(clients.map(ask));
      expect([own!.length > KEYS * 800, own!.equals(real!)]).toEqual([true, true]);
    };
    const sameRange = (request: Partial<pb.RangeRequest>): Promise<void> =>
      same(async (client) =>
        pb.RangeResponse.encode({ ...(await client.range({ ...prefix, ...request })), header: undefined }),
      );

    const { ID } = await ours.leaseGrant({ TTL: 600 });
    const revision = await fill(ours, ID);
    await sameRange({});
    await sameRange({
      limit: KEYS - 1,
      sortOrder: pb.RangeRequest_SortOrder.DESCEND,
      sortTarget: pb.RangeRequest_SortTarget.VALUE,
    });
    const success = [pb.RequestOp.create({ requestRange: pb.RangeRequest.create(prefix) })];
    await same(async (client) => pb.ResponseOp.encode((await client.txn({ success })).responses[0]!));
    const body = JSON.stringify({
      key: prefix.key.toString("base64"),
      range_end: prefix.rangeEnd.toString("base64"),
    });
    await same(async (client) => {
      const { kvs } = (await (
        await fetch(`${client.channel.endpoint}/v3/kv/range`, { method: "POST", body })
      ).json()) as { kvs: unknown };
      return Buffer.from(JSON.stringify(kvs));
    });
    const watched = same((client) => eventsFrom(client, revision + 1));
    expect((await ours.leaseRevoke({ ID })).header).toMatchObject({ revision: revision + 1 });
    const { kvs } = await clients[1]!.range(prefix);
    const { prevKvs, ...removal } = await ours.deleteRange({ ...prefix, prevKv: true });
    expect(removal).toMatchObject({ deleted: KEYS / 2, header: { revision: revision + 2 } });
    const bytesOf = (pairs: typeof kvs): Buffer => pb.RangeResponse.encode(pb.RangeResponse.create({ kvs: pairs }));
    expect(bytesOf(prevKvs).equals(bytesOf(kvs))).toBe(true);
    await watched;
    await sameRange({ revision });
    const [own, real] = await Promise.all(clients.map((client) => client.hashKv({ revision: revision + 2 })));
    expect(own!.hash).toBe(real!.hash);
  });
});
