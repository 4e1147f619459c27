import { expect, test } from "vitest";
import { heldMessageText } from "./held-message-text.ts";
import type { HeldMessageView } from "./state.ts";

const heldMessage: HeldMessageView = {
  id: "m1/1",
  at: 0,
  from: "m1",
  to: "a2",
  type: "MsgApp",
  term: 4,
  logTerm: 2,
  index: 7,
  entries: [],
  entryCount: 0,
  commit: 6,
  reject: false,
};

test("a held message shows the fields that decide how it is handled", () => {
  const put = { term: 4, operation: "put", key: "a" };
  expect(heldMessageText(heldMessage)).toBe("empty append after 7 (term 2), commit 6");
  expect(heldMessageText({ ...heldMessage, entries: [put], entryCount: 3 })).toBe(
    "append put a (term 4) and 2 more after 7 (term 2), commit 6",
  );
  expect(heldMessageText({ ...heldMessage, type: "MsgProp", entries: [{ ...put, term: 0 }], entryCount: 1 })).toBe(
    "forwarded proposal: put a",
  );
  expect(heldMessageText({ ...heldMessage, type: "MsgVote" })).toBe("vote request for term 4, last entry 7 (term 2)");
  expect(heldMessageText({ ...heldMessage, type: "MsgVoteResp", reject: true })).toBe("vote rejected in term 4");
  expect(heldMessageText({ ...heldMessage, type: "MsgNew" })).toBe("MsgNew");
});
