/**
 * Explains whether an entry is safe, following sections 5.4.1 (election restriction) and 5.4.2 (entries of earlier
 * terms) of the Raft paper. Pure.
 */
import { text } from "../../text/index.ts";
import type { EntryStatus } from "./lanes.ts";

/** @param term the cluster's current term */
export function explainSafety({ entry, state, durableAt, votingCopies, majority }: EntryStatus, term: number): string {
  const t = text.log;
  if (entry === null) return t.gone;
  if (state === "committed") return t.safe;
  if (state === "overwritten") return durableAt.length === 0 ? t.lost : t.lostHere(durableAt);
  if (votingCopies < majority)
    return t.notYet(votingCopies, majority) + (votingCopies < durableAt.length ? ` ${t.learnersNotCounted}` : "");
  return entry.term < term ? t.oldTerm(entry.term, term) : t.unheard;
}
