/**
 * etcd compaction by API servers (apiserver pkg/storage/etcd3/compact.go). Every interval, one of them wins a
 * transaction on `compact_rev_key` and compacts to the revision of one interval ago, so clients have that long to
 * resume.
 */
import type { Client } from "../../../etcd/client/index.ts";
import type { Clock, Timer } from "../../../base/platform/clock.ts";
import { EtcdError, StatusError } from "../../../base/proto/errors.ts";
import {
  Compare,
  Compare_CompareResult,
  Compare_CompareTarget,
  PutRequest,
  RangeRequest,
  RequestOp,
} from "../../../base/proto/gen/etcdserverpb.ts";

const KEY = Buffer.from("compact_rev_key");
const CALL_MS = 10_000;
const COMPACTED = new EtcdError("Compacted").message;

export class Compactor {
  /** the highest revision to which an API server is known to have compacted */
  compacted = 0;
  /** the key's last known version, and the revision of the last transaction */
  private version = 0;
  private revision = 0;
  private timer: Timer | undefined;
  private over = false;

  /** @param intervalMs 0 disables compaction */
  constructor(
    private readonly client: Pick<Client, "txn" | "compact">,
    private readonly clock: Clock,
    private readonly intervalMs: number,
    private readonly log: (text: string) => void,
  ) {
    this.wait();
  }

  close(): void {
    this.over = true;
    this.timer?.cancel();
  }

  private wait(): void {
    if (this.intervalMs > 0 && !this.over)
      this.timer = this.clock.after(this.intervalMs, () => void this.round().then(() => this.wait()));
  }

  private async round(): Promise<void> {
    try {
      await this.compact();
    } catch (error) {
      if (!(error instanceof StatusError)) throw error;
      this.log(`etcd: endpoint compact failed: ${error.message}`);
    }
  }

  private async compact(): Promise<void> {
    const compare = Compare.create({
      result: Compare_CompareResult.EQUAL,
      target: Compare_CompareTarget.VERSION,
      key: KEY,
      version: this.version,
    });
    const put = RequestOp.create({
      requestPut: PutRequest.create({ key: KEY, value: Buffer.from(String(this.revision)) }),
    });
    const get = RequestOp.create({ requestRange: RangeRequest.create({ key: KEY }) });
    const answer = await this.client.txn(
      { compare: [compare], success: [put], failure: [get] },
      { timeoutMs: CALL_MS },
    );
    const seen = this.revision;
    this.revision = answer.header?.revision ?? 0;
    if (!answer.succeeded) {
      // another API server compacted: adopt the key's version
      const found = answer.responses[0]?.responseRange?.kvs[0];
      this.version = found?.version ?? 0;
      this.compacted = Math.max(this.compacted, Number(found?.value.toString()) || 0);
      return;
    }
    this.version++;
    if (seen === 0) return;
    try {
      await this.client.compact({ revision: seen }, { timeoutMs: CALL_MS });
    } catch (error) {
      if (!(error instanceof StatusError) || error.message !== COMPACTED) throw error;
    }
    this.compacted = Math.max(this.compacted, seen);
    this.log(`etcd: compacted rev (${seen})`);
  }
}
