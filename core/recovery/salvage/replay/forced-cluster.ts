/** Takes a replay across --force-new-cluster, by finding out how many of the dropped writes the member had applied. */
import type { InternalRaftRequest } from "../../../base/proto/gen/internalpb.ts";
import { type Event, Event_EventType } from "../../../base/proto/gen/mvccpb.ts";
import type { Entry } from "../../../base/proto/gen/raftpb.ts";
import { revisionOf } from "../database/tree.ts";
import { changesData, type LogCut } from "../log/cuts.ts";
import { canWrite, expectedRevision, requestOf } from "../../data-directory/index.ts";
import { isPastCut, type Plan } from "../plans.ts";
import type { Doubts } from "./doubts.ts";
import type { StateMachine } from "./state-machine.ts";

/** Each attempt repeats the replay. The stored commit index lags by only one batch of entries. */
const KEPT_WRITES_MAX = 16;

export interface Crossing {
  readonly cut: LogCut;
  readonly dropped: readonly Entry[];
  /** the first of the dropped writes, which this attempt applies */
  readonly kept: readonly Entry[];
  /** before the kept writes */
  readonly revision: number;
}

/** Outlives the attempts to run one plan. The first keeps no dropped write, and each further attempt one more. */
export class ForcedClusters {
  /** the last crossing of this attempt, until a database confirms it */
  unconfirmed: Crossing | undefined;
  private readonly keptWrites = new Map<LogCut, number>();
  private readonly cuts: readonly LogCut[];

  constructor(private readonly plan: Plan) {
    const { history, base, replay } = plan;
    // The base has all that the member had applied if it is taken whole, or if it was written after the cut.
    this.cuts = history.log.cuts.filter(
      (cut) => base === undefined || !isPastCut(base, cut) || (replay === "anchor" && cut.index <= base.tree.index!),
    );
  }

  /** The cuts just before an entry at which it matters how far the member had applied its log. */
  crossingsBefore({ index }: Entry, machine: StateMachine): Crossing[] {
    const cuts = this.cuts.filter((cut) => cut.index === index);
    // Every release since 3.7.0 first raises the commit index to the database's.
    if (cuts.length === 0 || machine.minorVersion() >= 7) return [];
    return cuts.flatMap((cut) => {
      if (!cut.isForced(machine.cluster.votingMembers().length)) return [];
      const dropped = cut.droppedWrites();
      const mayBeSkipped = [...this.plan.history.log.entries(cut.index, cut.lastIndex)].some(changesData);
      if (dropped.length === 0 && !mayBeSkipped && !cut.isHidden) return [];
      const kept = dropped.slice(0, this.keptWrites.get(cut) ?? 0);
      return { cut, dropped, kept, revision: machine.store.revision() };
    });
  }

  /**
   * Whether a client has read a revision that the replay lacks. That only improves a guess: a client may expect any
   * revision, and after a forced new cluster, it may remember one that was lost. So records, if there are any, decide.
   */
  suggestsMore(request: InternalRaftRequest, doubts: Doubts): boolean {
    const crossing = this.unconfirmed;
    if (crossing === undefined || !canKeepMore(crossing)) return false;
    const expected = expectedRevision(request);
    if (expected === undefined) return false;
    const lastRecorded = Math.max(0, ...this.plan.history.candidates.map(({ tree }) => revisionOf(tree)));
    const found = doubts.pairOf(expected.key)?.modRevision ?? 0;
    return (
      lastRecorded <= crossing.revision + crossing.kept.length && expected.revision > Math.max(found, crossing.revision)
    );
  }

  /** Whether a record that matches this event may be that of a dropped write, which a client has sent again. */
  mayRepeatDropped({ kv, type }: Event): boolean {
    const { dropped = [], kept = [] } = this.unconfirmed ?? {};
    return dropped
      .slice(kept.length)
      .some((entry) => canWrite(requestOf(entry)!, kv!, type === Event_EventType.DELETE));
  }

  /** Prepares the next attempt after a mismatch. @returns false if dropped writes cannot explain that */
  keepMore(): boolean {
    const crossing = this.unconfirmed;
    if (crossing === undefined || !canKeepMore(crossing)) return false;
    this.keptWrites.set(crossing.cut, crossing.kept.length + 1);
    return true;
  }
}

const canKeepMore = ({ kept, dropped }: Crossing): boolean => kept.length < Math.min(dropped.length, KEPT_WRITES_MAX);

/** As `Guess.reason`. */
export function crossingText({ cut, dropped, kept }: Crossing): string {
  const event = `--force-new-cluster replaced the entries from ${cut.index} on`;
  if (cut.isHidden) return `${event}, and no readable WAL has the entries that it dropped, which etcd may have applied`;
  return `${event}, and no database shows which of the dropped entries etcd had already applied; the snapshot has ${kept.length} of their ${dropped.length} writes`;
}
