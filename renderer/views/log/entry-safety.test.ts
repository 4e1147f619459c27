/** What the Log view says about the safety of an entry, checked against the Raft paper. */
import { expect, test } from "vitest";
import type { LabState } from "../../../core/contract/state.ts";
import type { LogEntryView } from "../../../core/contract/raft/state.ts";
import type { Role } from "../../../core/contract/members/state.ts";
import { text } from "../../text/index.ts";
import { explainSafety } from "./entry-safety.ts";
import { entryStatusOf } from "./lanes.ts";
import { RecordedLab } from "../../testing/recorded-lab.ts";

const base = new RecordedLab({ members: 5, live: false, now: () => 0 }).state;
const entry = (index: number, term: number): LogEntryView => ({ ...base.logs[0]!.entries[0]!, index, term });

interface Member {
  /** the term of each entry, from index `first` on */
  readonly terms: readonly number[];
  readonly first?: number;
  readonly commit?: number;
  readonly role?: Role;
  readonly overwritten?: readonly LogEntryView[];
}

/** The explanation for m1's copy of `selected` in term `term`. */
function explained(selected: LogEntryView, term: number, ...members: readonly Member[]): string {
  const state: LabState = {
    ...base,
    members: members.map(({ commit = 1, role = "follower" }, at) => ({
      ...base.members[at]!,
      raft: { ...base.members[at]!.raft!, commit, role },
    })),
    logs: members.map(({ terms, first = 1, overwritten = [] }, at) => ({
      ...base.logs[at]!,
      entries: terms.map((one, offset) => entry(first + offset, one)),
      durableIndex: first + terms.length - 1,
      overwritten,
    })),
  };
  return explainSafety(entryStatusOf(state, "m1", selected.index, selected), term);
}

test("the vote rule compares the last term first, then the length", () => {
  expect(explained(entry(2, 2), 2, { terms: [1, 2], commit: 2 }, { terms: [1, 2] }, { terms: [1] })).toMatch(
    /at least as up to date as its own: the later last term wins, and only with equal last terms does the longer log win/,
  );
  for (const refusal of ["MsgVoteResp", "MsgPreVoteResp"])
    expect(text.messages.refusals[refusal]).toContain("a later last term, or the same last term and more entries");
});

test("a majority commits an entry of the current term only", () => {
  const members = [{ terms: [1, 2] }, { terms: [1, 2] }, { terms: [1] }];
  expect(explained(entry(2, 2), 2, ...members)).toBe(text.log.unheard);
  expect(explained(entry(2, 2), 4, ...members)).toContain("can still be overwritten");
});

test("a learner's copy does not count toward a majority", () => {
  expect(
    explained(entry(2, 2), 2, { terms: [1, 2] }, { terms: [1] }, { terms: [1] }, { terms: [1, 2], role: "learner" }),
  ).toMatch(/on disk on 1 of the 2 members.*Learners do not count/);
});

test("an entry that was overwritten on one member is lost only when no other member has it", () => {
  const overwritten = { terms: [1, 3], overwritten: [entry(2, 2)] };
  expect(explained(entry(2, 2), 3, overwritten, { terms: [1, 2] }, { terms: [1] })).toContain(
    "still on disk on m2, so a future leader may still commit it",
  );
  expect(explained(entry(2, 2), 3, overwritten, { terms: [1, 3] }, { terms: [1] })).toBe(text.log.lost);
});

test("an entry that has left the shown part of the log is not called unsafe", () => {
  const later = { terms: [2, 2], first: 900, commit: 901 };
  expect(explained(entry(2, 2), 2, later, later, later)).toBe(text.log.gone);
});
