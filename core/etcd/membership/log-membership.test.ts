import { describe, expect, it } from "vitest";
import { ConfChange, ConfChangeType, ConfState, Entry, EntryType, Snapshot } from "../../base/proto/gen/raftpb.ts";
import { logMembership } from "./log-membership.ts";
import { encodeMember, encodePromotion } from "./member.ts";
import { encodeV2Snapshot } from "./v2-snapshot.ts";

const {
  ConfChangeAddNode: ADD,
  ConfChangeAddLearnerNode: LEARNER,
  ConfChangeRemoveNode: REMOVE,
  ConfChangeUpdateNode: UPDATE,
} = ConfChangeType;
const member = (
  id: bigint,
  isLearner = false,
): { id: bigint; name: string; peerUrls: string[]; clientUrls: string[]; isLearner: boolean } => ({
  id,
  name: "",
  peerUrls: [`http://m${id}`],
  clientUrls: [],
  isLearner,
});

function logOf(...changes: readonly (readonly [type: number, id: bigint, context?: Buffer])[]): Entry[] {
  return changes.map(([type, nodeId, context], at) =>
    Entry.create({
      type: EntryType.EntryConfChange,
      term: 1,
      index: at + 1,
      data: ConfChange.encode(
        ConfChange.create({ type, nodeId, context: context ?? encodeMember(member(nodeId, type === LEARNER)) }),
      ),
    }),
  );
}

describe("membership according to the log", () => {
  it("follows additions, promotions and removals, up to an index", () => {
    const log = logOf([ADD, 1n], [LEARNER, 2n], [ADD, 2n, encodePromotion(2n)], [ADD, 3n], [REMOVE, 1n]);
    const at = (index: number): unknown => {
      const { voters, learners } = logMembership(undefined, log, index, 1);
      return { voters, learners };
    };
    expect(at(0)).toEqual({ voters: [], learners: [] });
    expect(at(2)).toEqual({ voters: [1n], learners: [2n] });
    expect(at(4)).toEqual({ voters: [1n, 2n, 3n], learners: [] });
    expect(at(5)).toEqual({ voters: [2n, 3n], learners: [] });
  });

  it("ignores changes that were rejected when applied", () => {
    const sameUrl = encodeMember({ ...member(2n), peerUrls: ["http://m1"] });
    const log = logOf(
      [ADD, 1n],
      [ADD, 2n, sameUrl],
      [ADD, 3n],
      [REMOVE, 3n],
      [ADD, 3n],
      [ADD, 4n, encodePromotion(4n)],
      [LEARNER, 5n],
      [LEARNER, 6n],
    );
    const { voters, learners } = logMembership(undefined, log, 8, 1);
    expect({ voters, learners }).toEqual({ voters: [1n], learners: [5n] });
  });

  it("starts from the snapshot's ConfState, with URLs and removed members from its v2 store", () => {
    const data = encodeV2Snapshot({
      members: new Map([
        [1n, member(1n)],
        [2n, member(2n)],
      ]),
      removed: new Set([9n]),
      version: undefined,
    });
    const snapshot = Snapshot.create({
      data,
      metadata: { index: 0, term: 1, confState: ConfState.create({ voters: [1n, 2n] }) },
    });
    const moved = encodeMember({ ...member(2n), peerUrls: ["http://m7"] });
    const log = logOf(
      [ADD, 9n],
      [UPDATE, 2n, moved],
      [ADD, 7n],
      [ADD, 8n, encodeMember({ ...member(8n), peerUrls: ["http://m2"] })],
    );
    expect(logMembership(snapshot, log, 4, 1).voters).toEqual([1n, 2n, 8n]);
  });
});
