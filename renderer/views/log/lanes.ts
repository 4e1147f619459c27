/** Computes the log view's columns and cells, and the replication status of an entry. Pure. */
import type { LabState } from "../../../core/contract/state.ts";
import type { LogEntryView, LogView } from "../../../core/contract/raft/state.ts";
import type { MemberView } from "../../../core/contract/members/state.ts";
import { clusterMembersOf } from "../../derive/cluster-status.ts";

export type CellState = "committed" | "durable" | "pending" | "overwritten";

/** First and last index of all lanes together. Empty when last < first. */
export interface Columns {
  readonly first: number;
  readonly last: number;
}

/** Bounds the width of the view when a member is far behind. */
const COLUMNS_MAX = 20_000;

export function columnsOf(state: LabState): Columns {
  let first = Number.POSITIVE_INFINITY;
  let last = 0;
  for (const log of state.logs) {
    const from = log.entries[0]?.index;
    const to = Math.max(log.entries.at(-1)?.index ?? 0, log.overwritten.at(-1)?.index ?? 0);
    if (from !== undefined) first = Math.min(first, from);
    last = Math.max(last, to);
  }
  if (!Number.isFinite(first)) return { first: 1, last: 0 };
  return { first: Math.max(first, last - COLUMNS_MAX + 1), last };
}

const ON_KEYS: ReadonlySet<string> = new Set(["put", "delete", "txn", "range"]);

/** The key that an entry operates on; "" for membership, lease and other entries. */
export function storeKeyOf({ operation, key }: LogEntryView): string {
  return ON_KEYS.has(operation) ? key : "";
}

/** Finds an entry by index in a sorted list. The list rarely has gaps, so a direct lookup is tried first. */
export function entryAt(entries: readonly LogEntryView[], index: number): LogEntryView | undefined {
  const guess = entries[index - (entries[0]?.index ?? 0)];
  if (guess?.index === index) return guess;
  let low = 0;
  let high = entries.length - 1;
  while (low <= high) {
    const middle = (low + high) >>> 1;
    const found = entries[middle];
    if (found === undefined) return undefined;
    if (found.index === index) return found;
    if (found.index < index) low = middle + 1;
    else high = middle - 1;
  }
  return undefined;
}

function stateOf(entry: LogEntryView, log: LogView, commit: number): CellState {
  if (entry.index <= commit) return "committed";
  return entry.index <= log.durableIndex ? "durable" : "pending";
}

export interface Cell {
  readonly index: number;
  readonly entry: LogEntryView;
  readonly state: CellState;
  /** The term of the entry that this one overwrote; 0 for none. */
  readonly overwrote: number;
}

/** The cells of one lane from `from` to `to`, inclusive. A truncated entry stays visible until another replaces it. */
export function cellsOf(log: LogView | undefined, commit: number, from: number, to: number): Cell[] {
  if (log === undefined) return [];
  const cells: Cell[] = [];
  const lost = new Map(log.overwritten.map((entry) => [entry.index, entry]));
  for (let index = from; index <= to; index += 1) {
    const entry = entryAt(log.entries, index);
    const gone = lost.get(index);
    if (entry !== undefined)
      cells.push({ index, entry, state: stateOf(entry, log, commit), overwrote: gone?.term ?? 0 });
    else if (gone !== undefined) cells.push({ index, entry: gone, state: "overwritten", overwrote: 0 });
  }
  return cells;
}

/** The commit index that a lane shows: the member's own, as last observed. */
export function commitOf(member: MemberView): number {
  return member.raft?.commit ?? 0;
}

export interface EntryStatus {
  readonly entry: LogEntryView | null;
  readonly state: CellState;
  /** The hosts that have this entry, with the same index and term, on disk. */
  readonly durableAt: readonly string[];
  /** how many of those hosts vote: a learner's copy does not count toward a majority */
  readonly votingCopies: number;
  readonly majority: number;
}

/** The replication status of the entry that was selected in `host`'s lane. */
export function entryStatusOf(
  state: LabState,
  host: string,
  index: number,
  remembered: LogEntryView | null,
): EntryStatus {
  const own = state.logs.find((log) => log.host === host);
  const there = own === undefined ? undefined : entryAt(own.entries, index);
  const lost = own?.overwritten.findLast(
    (entry) => entry.index === index && (remembered === null || entry.term === remembered.term),
  );
  const entry = remembered ?? there ?? lost ?? null;
  const voters = clusterMembersOf(state).filter((member) => member.raft?.role !== "learner");
  const majority = Math.floor(voters.length / 2) + 1;
  const unknown: EntryStatus = { entry: null, state: "pending", durableAt: [], votingCopies: 0, majority };
  if (entry === null) return unknown;
  const durableAt = state.logs
    .filter((log) => log.durableIndex >= index && entryAt(log.entries, index)?.term === entry.term)
    .map((log) => log.host);
  const committed = state.members.some((member) => {
    const log = state.logs.find((one) => one.host === member.host);
    return log !== undefined && commitOf(member) >= index && entryAt(log.entries, index)?.term === entry.term;
  });
  const copies = {
    entry,
    durableAt,
    votingCopies: voters.filter(({ host: voter }) => durableAt.includes(voter)).length,
    majority,
  };
  if (committed) return { ...copies, state: "committed" };
  if (there?.term !== entry.term && lost !== undefined) return { ...copies, state: "overwritten" };
  // it was compacted, or has left the part of the log that is shown: the missing copies say nothing about its safety
  if (durableAt.length === 0 && index < (own?.entries[0]?.index ?? 0)) return unknown;
  return { ...copies, state: durableAt.length > 0 ? "durable" : "pending" };
}

/** While a lesson hides terms, all cells have the color of this term. */
export const PLAIN_TERM = 2;
