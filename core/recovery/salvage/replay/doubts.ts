/** Follows which keys may differ from the cluster's while a log is replayed on an incomplete database. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import type { KeyValue } from "../../../base/proto/gen/mvccpb.ts";
import { EMPTY } from "../../../base/proto/wire.ts";
import type { DoubtfulKey } from "../../../contract/diagnosis/report.ts";
import { keyBytes, keyString } from "../../../etcd/mvcc/key-range.ts";
import type { MvccStore } from "../../../etcd/mvcc/store.ts";
import { expectedRevision, type KeySpan, type Operations, spans } from "../../data-directory/index.ts";
import type { Plan } from "../plans.ts";
import { overlaps, type Ranges, within } from "../ranges.ts";
import { Guesses } from "./guesses.ts";

export type Doubt = DoubtfulKey["doubt"];

const KEYS_ONLY = { limit: 0, revision: 0, countOnly: false, keysOnly: true };

export class Doubts {
  /** Latin-1 */
  readonly keys = new Map<string, Doubt>();
  /** the revisions of which records may be missing */
  readonly lost: Ranges;
  readonly guesses = new Guesses();
  /** those of `keys` that are in doubt only because of the open guesses */
  private readonly guessedKeys = new Set<string>();
  /** those of `guessedKeys` whose writes are certain, and only their revisions are not */
  private readonly renumbered = new Set<string>();
  private readonly compacted: number;
  /** by key, the revision that its last transaction expected */
  private readonly expected = new Map<string, number>();

  constructor(
    { base, start, flaws }: Plan,
    private readonly store: MvccStore,
  ) {
    this.lost = within(base?.tree.lost ?? [], flaws);
    this.compacted = base?.tree.finished ?? 0;
    if (this.lost.at(-1)?.to === Infinity)
      this.guesses.add({
        after: start.revision,
        reason: "the last records of the database are lost",
        shift: Infinity,
        isCountable: false,
      });
    for (const [records, doubt] of [
      [base?.tree.obsolete, "back-from-deletion"],
      [base?.tree.altered, "altered"],
    ] as const)
      for (const { key, revision } of records ?? [])
        if (this.pairOf(keyBytes(key))?.modRevision === revision) this.keys.set(key, doubt);
  }

  /** The result of an entry after this revision was guessed, so the later revisions may have other numbers. */
  get guessedAfter(): number | undefined {
    return this.guesses.first?.after;
  }

  get isEmpty(): boolean {
    return this.keys.size === 0 && this.lost.length === 0 && this.guessedAfter === undefined;
  }

  /** Whether an entry's result depends on a key that may differ. */
  affect({ compares, deletes, puts }: Operations): boolean {
    if (this.isEmpty) return false;
    return (
      compares.some((span) => this.isSpanUncertain(span)) ||
      deletes.some((span) => this.isSpanUncertain(span) && !this.isOnlyRenumbered(span)) ||
      puts.some(({ key, ignoreValue, ignoreLease }) => (ignoreValue || ignoreLease) && this.isUncertain(key))
    );
  }

  isUncertain(key: Buffer): boolean {
    if (this.keys.has(keyString(key))) return true;
    if (this.lost.length === 0) return false;
    const revision = this.pairOf(key)?.modRevision;
    // A record that a compaction has kept was the key's last one until then.
    return revision === undefined || overlaps(this.lost, Math.max(revision, this.compacted) + 1, Infinity);
  }

  /**
   * Whether a transaction probably succeeded, although its key has another revision here. The client had read the
   * revision that it expects, so the first transaction that expects a new one found it.
   */
  probablySucceeded(request: InternalRaftRequest): boolean {
    const wanted = this.isEmpty ? undefined : expectedRevision(request);
    if (wanted === undefined || !this.isUncertain(wanted.key)) return false;
    const key = keyString(wanted.key);
    if (wanted.revision === 0) return this.keys.get(key) === "back-from-deletion";
    if (wanted.revision <= (this.expected.get(key) ?? 0)) return false;
    this.expected.set(key, wanted.revision);
    return wanted.revision > Math.min(this.pairOf(wanted.key)?.modRevision ?? 0, this.guessedAfter ?? Infinity);
  }

  /** The keys that either branch of an entry would change. */
  targetsOf({ puts, deletes }: Operations): Buffer[] {
    const deleted = deletes.flatMap(({ key, rangeEnd }) =>
      rangeEnd.length === 0 ? [{ key }] : this.store.range(key, rangeEnd, KEYS_ONLY).kvs,
    );
    return [...puts, ...deleted].map(({ key }) => key);
  }

  /** Notes a key that an entry has or may have changed while a guess is open. */
  addAfterGuess(key: Buffer, isWriteCertain: boolean): void {
    const name = keyString(key);
    const wasCertain = !this.keys.has(name) && this.lost.length === 0;
    if (wasCertain) this.guessedKeys.add(name);
    if (!isWriteCertain) this.renumbered.delete(name);
    else if (wasCertain) this.renumbered.add(name);
    this.add(key);
  }

  /**
   * Whether a client has read a key at the revision that the replay gave it after a guess. A transaction that fails
   * shows nothing, because a client may expect any revision.
   */
  isNumberingSeenBy(request: InternalRaftRequest): boolean {
    const wanted = this.guessedAfter === undefined ? undefined : expectedRevision(request);
    if (wanted === undefined || !this.guesses.areCountable) return false;
    const key = keyString(wanted.key);
    return this.renumbered.has(key) && this.guesses.identifiesWrite(key, wanted.revision);
  }

  /** The replay is seen to have the cluster's revision. */
  confirmNumbering(): void {
    if (this.guessedAfter === undefined) return;
    if (this.guesses.areCountable) for (const key of this.guessedKeys) this.keys.delete(key);
    this.guessedKeys.clear();
    this.renumbered.clear();
    this.guesses.clear();
  }

  /**
   * Call it last. The report names the revisions after a guess, which covers the keys that are only renumbered. It does
   * not cover the last writes, which a shift moves beyond the snapshot's revision.
   */
  omitRenumbered(): void {
    const last = this.store.revision() - this.guesses.shift;
    for (const key of this.renumbered) if (this.guesses.lastWriteOf(key) <= last) this.keys.delete(key);
  }

  add(key: Buffer): void {
    this.keys.set(keyString(key), this.pairOf(key) === undefined ? "missing" : "outdated");
  }

  private isOnlyRenumbered({ key, rangeEnd }: KeySpan): boolean {
    return rangeEnd.length === 0 && this.renumbered.has(keyString(key));
  }

  private isSpanUncertain(span: KeySpan): boolean {
    if (span.rangeEnd.length === 0) return this.isUncertain(span.key);
    return this.lost.length > 0 || [...this.keys.keys()].some((key) => spans(span, keyBytes(key)));
  }

  pairOf(key: Buffer): KeyValue | undefined {
    return this.store.range(key, EMPTY, KEYS_ONLY).kvs[0];
  }
}
