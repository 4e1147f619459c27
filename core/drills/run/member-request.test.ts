/** Tests how long a check waits for a member. */
import { expect, it } from "vitest";
import type { ProcessState, RaftView } from "../../contract/members/state.ts";
import { ManualClock } from "../../base/platform/testing/manual-clock.ts";
import { type Reach, requestMember } from "./member-request.ts";

it.each<[ProcessState, string, Reach, number, string]>([
  ["running", "", "quorum", 500, "etcd on m1 has no leader"],
  ["starting", "a", "local", 500, "etcd on m1 is not ready to serve clients"],
  ["paused", "a", "local", 500, "etcd on m1 is paused"],
  ["running", "", "local", 2000, "responded"],
  ["running", "a", "quorum", 2000, "responded"],
  ["running", "a", "quorum", 100_000, "etcd on m1 did not respond in time"],
])("a %s member with leader %j, for a %s request of %i ms: %s", async (process, lead, reach, ms, result) => {
  const clock = new ManualClock();
  const host = { name: "m1", view: () => ({ process, raft: { lead } as RaftView }) };
  const answer = requestMember(
    host,
    clock,
    reach,
    () => new Promise((resolve) => clock.after(ms + 1, () => resolve("responded"))),
  );
  clock.advanceSync(result === "responded" ? ms + 1 : ms);
  expect(await answer.catch((error: unknown) => (error as Error).message)).toBe(result);
});
