/** Tests a snapshot that is assumed to be the restored one against the revisions that the restored cluster shows. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { keyBytes, keyString } from "../../../etcd/mvcc/key-range.ts";
import { expectedRevision } from "../../data-directory/index.ts";
import { revisionOf } from "../database/tree.ts";
import type { Plan } from "../plans.ts";
import type { Doubts } from "./doubts.ts";

/** The cluster's revisions were higher, so the replay must start again. */
export class BumpError extends Error {
  override readonly name = "BumpError";

  constructor(readonly bump: number) {
    super(`the revision was bumped by ${bump}`);
  }
}

export class AssumedBase {
  private readonly failed = new Set<string>();
  private isBumpKnown: boolean;
  /** by index, the revisions that the restored members' intact databases show */
  private readonly revisions = new Map<number, number>();

  constructor(
    private readonly plan: Plan,
    private readonly doubts: Doubts,
  ) {
    this.isBumpKnown = plan.bump !== undefined;
    for (const { tree } of plan.history.candidates.filter((one) => one !== plan.base && one.isIntact)) {
      for (const { index, revision } of tree.anchors) this.revisions.set(index, revision);
      if (tree.index !== undefined) this.revisions.set(tree.index, revisionOf(tree));
    }
  }

  /** Call it before the request is applied. @throws BumpError */
  check(request: InternalRaftRequest): void {
    const expected = expectedRevision(request);
    if (expected === undefined) return;
    const found = this.doubts.pairOf(expected.key)?.modRevision ?? 0;
    // A bump leaves the revisions of the restored keys as they were.
    const isReplayed = found > this.plan.start.revision;
    if (expected.revision === found) this.isBumpKnown ||= isReplayed;
    else if (expected.revision < found || !Number.isSafeInteger(2 * expected.revision))
      this.failed.add(keyString(expected.key));
    else if (isReplayed && !this.isBumpKnown) throw new BumpError(expected.revision - found);
    // An update that comes after the key's deletion is an ordinary conflict.
    else if (found === 0) this.failed.add(keyString(expected.key));
    else this.doubts.add(expected.key);
  }

  /** Call it after each entry. @returns false if a database has another revision there @throws BumpError */
  fitsDatabases(index: number, revision: number): boolean {
    const shown = this.revisions.get(index) ?? revision;
    if (shown > revision && !this.isBumpKnown) throw new BumpError(shown - revision);
    this.isBumpKnown ||= this.revisions.has(index);
    return shown === revision;
  }

  /** A conflict cannot be told from the effect of a wrong snapshot. */
  doubtFailed(): void {
    for (const key of this.failed) this.doubts.add(keyBytes(key));
  }
}
