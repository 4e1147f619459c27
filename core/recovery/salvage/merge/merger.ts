/**
 * Gives each key of a partial result the best record that another result has. Nothing shows that such a record was still
 * its key's last one, so every key that changes here is in doubt.
 */
import type { Task } from "../../etcd-files/index.ts";
import { wasRestored } from "../log/cluster-log.ts";
import { overlaps } from "../ranges.ts";
import type { Outcome } from "../replay/run-plan.ts";
import { type Claim, isBetterClaim } from "./choose.ts";
import { ResultEditor } from "./edit.ts";
import { LoggedDeletions } from "./logged-deletions.ts";
import { forEachRecord, hasLaterDeletion, type Knowledge, knowledgeOf, rulesOut } from "./result-file.ts";

export interface Merged {
  readonly outcome: Outcome;
  /** the number of keys that now have the other result's record */
  readonly taken: number;
  /** the number of doubtful keys that the other result shows to be obsolete */
  readonly removed: number;
}

/** Only a restore or --force-new-cluster, which leaves one voter, lets histories with common records go different ways. */
function mayHaveForked({ plan: { history }, voters }: Outcome): boolean {
  return history.log.wals.some(wasRestored) || history.log.cuts.length > 0 || voters.length === 1;
}

export class Merger {
  /** the earlier results that are known to have the same history */
  private readonly witnesses: Knowledge[] = [];
  /** the keys whose records come from results that may have another history */
  private readonly borrowed = new Set<string>();

  constructor(private readonly task: Task) {}

  /**
   * Changes the file of `result`.
   * @param isRelated whether it is known to have the same history
   * @returns undefined if their records do not show a common history either
   */
  async merge(result: Outcome, other: Outcome, isRelated: boolean): Promise<Merged | undefined> {
    const { task } = this;
    const [own, offered] = [await knowledgeOf(result, task), await knowledgeOf(other, task)];
    const editor = await ResultEditor.open(result.path);
    try {
      const shared = isRelated ? Infinity : await this.lastSharedRevision(editor, own, other, offered);
      if (shared === 0) return undefined;
      // A later result may have compacted records that are still current in this one.
      const isWitness = isRelated && other.revision <= result.revision && !other.concerns.includes("corrupt-alarm");
      // The last revision must keep its records, or the result would have an earlier one.
      const obsolete = new Set(
        [...own.doubts.keys()].filter((key) => {
          const version = own.versions.get(key);
          // Any other input may only replace a guess, because it can have gone on with a history of its own.
          const mayDecide =
            isWitness || (own.doubts.get(key) === "outdated" && offered.versions.get(key)?.deleted === false);
          return (
            mayDecide && version !== undefined && version.revision < own.revision && rulesOut(offered, key, version)
          );
        }),
      );
      const trusted = [result, other].some(mayHaveForked) ? shared : Infinity;
      const taken = await this.choose(result, editor, own, offered, obsolete, trusted);
      await editor.removeKeys(new Set([...obsolete, ...taken.keys()]));
      await forEachRecord(other, task, (key, record) => {
        const claim = taken.get(key);
        return claim?.revision === record.revision && claim.sub === record.sub ? editor.add(record) : undefined;
      });
      if (isWitness) this.witnesses.push(offered);
      for (const [key, { revision }] of taken) if (revision > trusted) this.borrowed.add(key);
      const keys = new Map(result.keys);
      const removed = [...obsolete].filter((key) => !taken.has(key) && !own.versions.get(key)!.deleted);
      for (const key of removed) keys.set(key, "missing");
      for (const [key, { deleted, doubt, revision }] of taken) {
        const earlier = own.versions.get(key)?.revision === revision ? own.doubts.get(key) : undefined;
        keys.set(key, deleted ? "missing" : (doubt ?? (earlier === "altered" ? earlier : "back-from-deletion")));
      }
      return { outcome: { ...result, keys }, taken: taken.size, removed: removed.length };
    } finally {
      await editor.close();
    }
  }

  private async choose(
    result: Outcome,
    editor: ResultEditor,
    own: Knowledge,
    offered: Knowledge,
    obsolete: ReadonlySet<string>,
    shared: number,
  ): Promise<Map<string, Claim>> {
    const deletions = await LoggedDeletions.of(result, this.task);
    const taken = new Map<string, Claim>();
    for (const [key, version] of offered.versions) {
      const claim = { ...version, doubt: offered.doubts.get(key) };
      const current = obsolete.has(key) ? undefined : own.versions.get(key);
      const others = this.witnesses.flatMap(({ versions }) => versions.get(key)?.checksum ?? []);
      if (claim.revision > own.revision) continue;
      // After the last common record, it may have another history, so it only supplies keys that are missing.
      if (claim.revision > shared && current !== undefined) continue;
      // A replay that guessed can have the same write at a later revision.
      const isGuessed = claim.doubt === "outdated" && overlaps(offered.uncertain, claim.revision);
      const isStored = own.doubts.get(key) !== "outdated";
      if (isGuessed && isStored && current?.valueChecksum === claim.valueChecksum) continue;
      if (!isBetterClaim(claim, current && { ...current, doubt: own.doubts.get(key) }, others)) continue;
      if ([own, ...this.witnesses].some((known) => rulesOut(known, key, claim))) continue;
      if (!claim.deleted) {
        if (this.witnesses.some((known) => hasLaterDeletion(known, key, claim))) continue;
        const isRevoked = !editor.hasLease(claim.lease) && !result.concerns.includes("leases");
        if (isRevoked || deletions.rulesOut(key, claim.revision)) continue;
      }
      // A deletion matters only to a key that exists.
      if (!claim.deleted || current?.deleted === false) taken.set(key, claim);
    }
    return taken;
  }

  /** The last revision at which they have the same record, or created the same key; 0 if they contradict each other. */
  private async lastSharedRevision(
    editor: ResultEditor,
    own: Knowledge,
    other: Outcome,
    offered: Knowledge,
  ): Promise<number> {
    let [shared, differences] = [0, 0];
    await forEachRecord(other, this.task, (key, record) => {
      if (this.borrowed.has(key)) return;
      const { revision, deleted, pair, page, at } = record;
      const [stored, last] = [editor.recordAt(record), own.versions.get(key)];
      if (stored === undefined) {
        if (!deleted && last?.createRevision === pair.createRevision && last.version > pair.version)
          shared = Math.max(shared, pair.createRevision);
      } else if (stored.equals(page.valueAt(at))) shared = revision;
      else {
        const isCertain = ![own, offered].some(({ uncertain }) => overlaps(uncertain, revision));
        if (isCertain && !(own.doubts.has(key) || offered.doubts.has(key))) differences++;
      }
    });
    // A single difference may be damage.
    return differences <= 1 ? shared : 0;
  }
}
