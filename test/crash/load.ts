/** Concurrent clients that write to a cluster and update the ledger, interleaved with lease grants and compactions. */
import { Client, ConnectionError, connect } from "../../core/etcd/client/index.ts";
import type { Random } from "../../core/base/platform/random.ts";
import { StatusError } from "../../core/base/proto/errors.ts";
import { DeleteRangeRequest, PutRequest, RequestOp } from "../../core/base/proto/gen/etcdserverpb.ts";
import { type Ledger, PREFIX, twinOf } from "./ledger.ts";

const WRITERS = 4;
const KEYS_EACH = 12;
const TIMEOUT_MS = 3000;
const LEASE_SECONDS = 100_000;
/** revisions that a compaction retains */
const KEPT = 100;

/** a writer's pause in ms after each write, unless `hurry` is set */
const CALM_MS = 300;

const pause = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms));

export class Load {
  private readonly clients: readonly Client[];
  private workers: Promise<void>[] = [];
  private going = false;
  /**
   * Whether clients write as fast as they can. Otherwise they write slowly, which leaves CPU time for starting members.
   */
  hurry = true;
  /** the current key in each slot of each writer */
  private readonly keys: string[][];
  private made = 0;

  constructor(
    endpoints: readonly string[],
    private readonly ledger: Ledger,
    private readonly random: Random,
  ) {
    this.clients = endpoints.map((endpoint) => new Client(connect(endpoint)));
    this.keys = Array.from({ length: WRITERS }, () => Array.from({ length: KEYS_EACH }, () => this.newKey()));
  }

  begin(): void {
    this.going = true;
    this.workers = [...this.keys.map((keys, writer) => this.write(keys, writer)), this.keepHouse()];
  }

  /** Resolves when every request in flight has completed or failed. */
  async rest(): Promise<void> {
    this.going = false;
    await Promise.all(this.workers);
  }

  close(): void {
    for (const client of this.clients) client.close();
  }

  private newKey(): string {
    return `${PREFIX}${this.made++}`;
  }

  private async write(keys: string[], writer: number): Promise<void> {
    for (let at = writer; this.going;) {
      const place = this.random.below(keys.length);
      const key = keys[place]!;
      const value = this.random.below(6) === 0 ? undefined : `${this.made++}`.padEnd(20 + this.random.below(300), "-");
      const both = [key, twinOf(key)].map((name) => change(name, value));
      try {
        const { header } = await this.clients[at % this.clients.length]!.txn(
          { success: both },
          { timeoutMs: TIMEOUT_MS },
        );
        this.ledger.wrote(key, value, header!.revision);
        if (!this.hurry) await pause(CALM_MS);
      } catch (error) {
        if (!(error instanceof StatusError)) throw error;
        if (!(error instanceof ConnectionError && !error.sent)) {
          this.ledger.lost(key, value);
          keys[place] = this.newKey();
        }
        at++;
        await pause(10);
      }
    }
  }

  private async keepHouse(): Promise<void> {
    const leases: bigint[] = [];
    for (let at = 0; this.going; at++) {
      const client = this.clients[at % this.clients.length]!;
      const options = { timeoutMs: TIMEOUT_MS };
      await pause(this.hurry ? 50 + this.random.below(150) : 500);
      try {
        const { ID } = await client.leaseGrant({ TTL: LEASE_SECONDS }, options);
        this.ledger.granted(ID);
        leases.push(ID);
        const revision = this.ledger.revision - KEPT;
        if (revision > this.ledger.compacted) {
          await client.compact({ revision }, options);
          this.ledger.compacted = revision;
        }
      } catch (error) {
        // the outcome of the grant or compaction is unknown
        if (!(error instanceof StatusError)) throw error;
      }
      const old = leases.length > 3 ? leases.shift() : undefined;
      if (old !== undefined) {
        await client.leaseRevoke({ ID: old }, options).then(
          () => this.ledger.revoked(old, true),
          () => this.ledger.revoked(old, false),
        );
      }
    }
  }
}

function change(name: string, value: string | undefined): RequestOp {
  const key = Buffer.from(name);
  if (value === undefined) return RequestOp.create({ requestDeleteRange: DeleteRangeRequest.create({ key }) });
  return RequestOp.create({ requestPut: PutRequest.create({ key, value: Buffer.from(value) }) });
}
