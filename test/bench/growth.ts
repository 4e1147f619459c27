/**
 * A store that grows as a Kubernetes store does: filled with pods in random order, restarted, and listed page by page.
 */
import { Client, connect } from "../../core/etcd/client/index.ts";
import { PutRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import { type Figures, median } from "./figures.ts";
import { firstWrite, inTurn, kinds, type Side, withCluster } from "./pair.ts";
import { residentMegabytes } from "./process-figures.ts";

const PODS = "/registry/pods/";
const PODS_END = Buffer.from("/registry/pods0");
const POD = Buffer.alloc(200, 0x70);
const PUTS_A_TRANSACTION = 100;
/** kubectl's default page size */
const PAGE = 500;
const PAGES_MAX = 100;
const RESTARTS = 3;
/** A small store is measured several times, because the client's own code is not yet optimized in the first round. */
const SMALL = { podsMax: 50_000, rounds: 7 };
const PATIENCE_MS = 120_000;

/** Adjacent keys are written at different times, so they are stored on different database pages. */
function podKey(number: number): Buffer {
  const scattered = Math.imul(number, 0x9e_37_79_b1) >>> 0;
  return Buffer.from(`${PODS}team-${scattered % 50}/web-${scattered.toString(36)}`);
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const begun = performance.now();
  await work();
  return performance.now() - begun;
}

async function fill(url: string, pods: number): Promise<void> {
  const client = new Client(connect(url));
  for (let first = 0; first < pods; first += PUTS_A_TRANSACTION) {
    const puts = Array.from({ length: PUTS_A_TRANSACTION }, (_, at) =>
      PutRequest.create({ key: podKey(first + at), value: POD }),
    );
    await client.txn({ success: puts.map((requestPut) => RequestOp.create({ requestPut })) });
  }
  client.close();
}

/**
 * Lists as an API server does: all pages at the revision of the first, during concurrent writes.
 * @returns the duration of each page in ms
 */
async function list(url: string, pods: number): Promise<number[]> {
  const client = new Client(connect(url));
  const write = (): Promise<unknown> =>
    client.put({ key: Buffer.from("/registry/leases/kube-node-lease/m1"), value: POD });
  const times: number[] = [];
  let [key, revision] = [Buffer.from(PODS), 0];
  for (let left = pods; left > 0 && times.length < PAGES_MAX; left -= PAGE) {
    await write();
    const begun = performance.now();
    const { kvs, count, header } = await client.range({ key, rangeEnd: PODS_END, limit: PAGE, revision });
    times.push(performance.now() - begun);
    if (count !== left) throw new Error(`expected ${left} remaining pods, got ${count}`);
    key = Buffer.concat([kvs.at(-1)!.key, Buffer.of(0)]);
    revision ||= header!.revision;
  }
  client.close();
  return times;
}

async function grow(figures: Figures, { real, cluster }: Side, pods: number): Promise<void> {
  const member = cluster.members[0]!;
  const note = (name: string, unit: string, value: number): void =>
    figures.note(real, `${pods.toLocaleString("en")} pods: ${name}`, unit, "lower", value);
  note(
    `initial load, ${PUTS_A_TRANSACTION} puts per transaction`,
    "ms",
    await timed(() => fill(member.clientUrl, pods)),
  );
  for (let round = 0; round < RESTARTS; round++) {
    await member.stop("SIGTERM");
    const restart = await timed(async () => {
      await member.start(cluster.initialCluster, "existing");
      await member.ready(PATIENCE_MS);
      await firstWrite([member.clientUrl]);
    });
    note("restart", "ms", restart);
    const [first, ...later] = await list(member.clientUrl, pods);
    note(`first page of ${PAGE} after restart`, "ms", first!);
    note("each subsequent page", "ms", median(later));
    note("resident memory after listing", "MB", residentMegabytes(member.pid));
  }
}

export async function growth(figures: Figures, sizes: readonly number[]): Promise<void> {
  for (const pods of sizes) {
    for (let round = 0; round < (pods <= SMALL.podsMax ? SMALL.rounds : 1); round++)
      for (const real of inTurn(kinds, round)) await withCluster(real, 1, (side) => grow(figures, side, pods));
  }
}
