/**
 * Bridges the revisions that the WAL lacks: between its stretches, and from its end to the database's compacted revision.
 * A key that may have changed in such a gap gets a record that says that its state is unknown from there on.
 */
import type { Reach } from "../../backup/index.ts";
import { type BackupDatabase, type StoredRecord, UNKNOWN, UNKNOWN_OR_ABSENT } from "../../etcd-files/index.ts";
import { type Additions, NO_CONTENT } from "./additions.ts";
import { type KeyState, SOME_VERSION } from "./key-states.ts";
import { type LastState, lastStates, stateOf } from "./last-states.ts";
import type { FirstWrite } from "./logged-records.ts";
import type { Numbered } from "./numbering.ts";

export interface Stretch {
  readonly numbered: Numbered;
  readonly firstWrites: readonly FirstWrite[];
}

/** Where the history continues after the last stretch. */
export interface End {
  readonly revision: number;
  /** It has the state at that revision. If it is not whole, a key that it lacks may still exist. */
  readonly database: BackupDatabase;
  readonly isWhole: boolean;
}

export interface Bridged {
  readonly gaps: Reach["gaps"];
  /** the writes that replace a value from before the first stretch */
  readonly firstWrites: readonly FirstWrite[];
}

/** @param stretches oldest first */
export function bridgeGaps(stretches: readonly Stretch[], end: End, additions: Additions): Bridged {
  const [first] = stretches;
  if (first === undefined) return { gaps: [], firstWrites: [] };
  const gaps = stretches.map(({ numbered }, at) => ({
    from: numbered.to + 1,
    to: stretches[at + 1]?.numbered.from ?? end.revision,
  }));
  if (gaps.length === 1 && first.numbered.to >= end.revision) return { gaps: [], firstWrites: first.firstWrites };
  const bridge = new Bridge(first, gaps, additions);
  for (const [at, { numbered, firstWrites }] of stretches.entries()) {
    if (at > 0) for (const write of firstWrites) bridge.arrive(write);
    for (const [key, state] of lastStates(numbered, end.revision)) bridge.states.set(key, state);
    for (const record of end.database.records.between(gaps[at]!.from, gaps[at]!.to)) {
      const { key, revision, createRevision } = record;
      bridge.arrive({ key, revision, before: stateBefore(record), createRevision: createRevision || undefined });
      bridge.states.set(key, stateOf(record));
    }
  }
  const missing = gaps.filter(({ from, to }) => from <= to);
  const unnamed = stretches.flatMap(({ numbered }) => numbered.writes.unnamedDeletions().slice(-1));
  const lastDeletion = Math.min(end.revision, Math.max(missing.at(-1)?.to ?? 0, ...unnamed));
  for (const [key, { deleted }] of end.isWhole ? bridge.states : [])
    if (!deleted && end.database.records.at(key, end.revision)?.deleted !== false) bridge.delete(key, lastDeletion);
  return { gaps: missing, firstWrites: bridge.firstWrites };
}

class Bridge {
  /** of each key that has been met */
  readonly states = new Map<string, LastState>();
  readonly firstWrites: FirstWrite[];

  /** @param gaps one after each stretch; it may have no revision */
  constructor(
    private readonly first: Stretch,
    private readonly gaps: Reach["gaps"],
    private readonly additions: Additions,
  ) {
    this.firstWrites = [...first.firstWrites];
  }

  /** Call it for a key's first known write after the start of a gap. */
  arrive(write: FirstWrite): void {
    const { key, revision, before, createRevision } = write;
    const { from, base } = this.first.numbered;
    const state = this.states.get(key);
    if (state !== undefined) {
      if (!isSame(state, before)) this.addUnknown(key, this.gapAfter(state.revision), revision, createRevision);
    } else if (before === "absent") return;
    else if (base !== undefined) this.addUnknown(key, this.gaps[0]!.from, revision, createRevision);
    else if (before !== "unknown" && (before.revision ?? Infinity) <= from) this.firstWrites.push(write);
    else this.addUnknown(key, Math.max(from, createRevision ?? 0), revision, createRevision);
  }

  /** @param revision the last at which the key can have been deleted */
  delete(key: string, revision: number): void {
    this.addUnknown(key, this.gapAfter(this.states.get(key)!.revision), revision, undefined);
    this.additions.add({ ...blankRecord(key, revision), deleted: true }, undefined);
  }

  /** The first revision after a write at which a write may be missing. */
  private gapAfter(revision: number): number {
    return Math.max(revision + 1, this.gaps.find(({ to }) => to > revision)?.from ?? 0);
  }

  /** @param until the revision of the key's next record */
  private addUnknown(key: string, from: number, until: number, createRevision: number | undefined): void {
    const encoding = (createRevision ?? Infinity) <= from ? UNKNOWN : UNKNOWN_OR_ABSENT;
    if (from < until) this.additions.add({ ...blankRecord(key, from), encoding }, undefined);
  }
}

function blankRecord(key: string, revision: number): StoredRecord {
  return { ...NO_CONTENT, key, revision, createRevision: 0, version: 0, deleted: false, leased: false };
}

function stateBefore({ deleted, version, createRevision }: StoredRecord): KeyState {
  if (deleted) return SOME_VERSION;
  return version === 1 ? "absent" : { ...SOME_VERSION, version: version - 1, creation: { revision: createRevision } };
}

/** Whether a later write shows that it has replaced this very state. */
function isSame(state: LastState, before: KeyState): boolean {
  if (state.deleted || typeof before !== "object") return state.deleted && before === "absent";
  if (before.revision !== undefined) return before.revision === state.revision;
  const isKnown = state.version !== undefined && state.createRevision !== undefined;
  return isKnown && before.version === state.version && before.creation?.revision === state.createRevision;
}
