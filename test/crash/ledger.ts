/**
 * Records the writes that a cluster acknowledged, and verifies them later. Each write updates a key and its twin in one
 * transaction, so a partially applied transaction is detected. Each key has a single writer, which writes sequentially.
 */
import type { KeyValue } from "../../core/base/proto/gen/mvccpb.ts";

export const PREFIX = "crash/";
const TWIN = "/twin";

/** undefined: deleted */
type Value = string | undefined;

interface Account {
  /** the last write that was acknowledged */
  value: Value;
  revision: number;
  /** an unanswered write: it may or may not have been applied, and is the last write to the key */
  open?: { readonly value: Value };
}

export class Ledger {
  private readonly accounts = new Map<string, Account>();
  private readonly leases = new Map<bigint, boolean>();
  /** highest revision in any response */
  revision = 0;
  /** writes that were acknowledged */
  acknowledged = 0;
  /** highest acknowledged compaction */
  compacted = 0;

  wrote(key: string, value: Value, revision: number): void {
    this.accounts.set(key, { value, revision });
    this.revision = Math.max(this.revision, revision);
    this.acknowledged++;
  }

  /** Records a write that got no response. */
  lost(key: string, value: Value): void {
    const account = this.accounts.get(key) ?? { value: undefined, revision: 0 };
    this.accounts.set(key, { ...account, open: { value } });
  }

  granted(lease: bigint): void {
    this.leases.set(lease, true);
  }

  /** @param surely whether the revocation was acknowledged */
  revoked(lease: bigint, surely: boolean): void {
    if (surely) this.leases.set(lease, false);
    else this.leases.delete(lease);
  }

  /** Describes what is wrong with the pairs that a member returns for the prefix; "" if they are correct. */
  validatePairs(pairs: readonly KeyValue[]): string {
    const found = new Map(pairs.map((pair) => [pair.key.toString(), pair]));
    const wrong: string[] = [];
    for (const [key, account] of this.accounts) {
      const [pair, twin] = [found.get(key), found.get(key + TWIN)];
      found.delete(key);
      found.delete(key + TWIN);
      if (pair?.modRevision !== twin?.modRevision || pair?.value.toString() !== twin?.value.toString())
        wrong.push(`${key} is ${show(pair)} and its twin ${show(twin)}`);
      const { value, revision, open } = account;
      const asAcknowledged =
        value === undefined ? pair === undefined : pair?.modRevision === revision && pair.value.toString() === value;
      const asOpen =
        open !== undefined &&
        pair?.value.toString() === open.value &&
        (pair === undefined || pair.modRevision > revision);
      if (!asAcknowledged && !asOpen)
        wrong.push(
          `${key} is ${show(pair)}; acknowledged: ${value ?? "deleted"} at ${revision}${open === undefined ? "" : `, without an answer: ${open.value ?? "deleted"}`}`,
        );
    }
    for (const key of found.keys()) wrong.push(`nobody wrote ${key}`);
    return wrong.slice(0, 5).join("; ");
  }

  validateLeases(ids: readonly bigint[]): string {
    const there = new Set(ids);
    const wrong = [...this.leases].filter(([id, granted]) => there.has(id) !== granted);
    return wrong
      .slice(0, 5)
      .map(([id, granted]) => `lease ${id} was ${granted ? "granted and is not there" : "revoked and is there"}`)
      .join("; ");
  }
}

export const twinOf = (key: string): string => key + TWIN;

const show = (pair: KeyValue | undefined): string =>
  pair === undefined ? "absent" : `${pair.value.toString()} at ${pair.modRevision}`;
