import { expect, test } from "vitest";
import type { MemberView } from "../../contract/state.ts";
import { raftVariables } from "../format/variables.ts";
import { raftUnmet } from "./conditions.ts";
import { Transcript } from "./transcript.ts";

const member = (host: string, process: string, role: string, term: number, lead: string): MemberView =>
  ({ host, id: `id-${host}`, process, raft: { role, term, lead: `id-${lead}` } }) as MemberView;

/** m1 is a leader that was cut off, and m4 was killed as the leader of a later term than any other. */
const members = [
  member("m1", "running", "leader", 2, "m1"),
  member("m2", "running", "leader", 3, "m2"),
  member("m3", "running", "follower", 3, "m2"),
  member("m4", "killed", "leader", 9, "m4"),
];

test.each([
  [{ role: "leader", term: "> 2" }, ""],
  [{ role: "leader", term: 9 }, "no member has role leader and term 9"],
  [{ host: "all", term: ">= 2" }, ""],
  [{ host: "all", term: ">= 2 + 1" }, "m1 has term 2, not >= 2 + 1"],
  [{ host: ["m2", "m3"], follows: "m2", term: "<= 3" }, ""],
  [{ host: "m3", term: "< 4 - 1" }, "m3 has term 3, not < 4 - 1"],
  [{ host: "m3", term: "!= 3" }, "m3 has term 3, not != 3"],
  [{ host: "m3", term: "> nothing" }, "m3 has term 3, not > nothing"],
  [{ host: "m1", follows: "m2" }, "m1 does not follow m2"],
  [{ host: "m4", role: "leader" }, "m4 is not running"],
  [{ host: "m4", running: false }, ""],
  [{ host: "m3", running: false }, "m3 is running"],
])("raft: %j", (args, reason) => {
  expect(raftUnmet(args, { members, logs: [], mail: { stepping: false, letters: [] } })).toBe(reason);
});

test.each([
  [false, "m1 is starting"],
  [true, ""],
])("a member that starts in step mode counts as running once it reports that mode: %s", (stepping, reason) => {
  const started = member("m1", "starting", "follower", 2, "m2");
  const reported = { ...started, raft: { ...started.raft!, stepping } };
  const state = { members: [reported], logs: [], mail: { stepping: true, letters: [] } };
  expect(raftUnmet({ host: "m1", running: true }, state)).toBe(reason);
});

test("the leader is the running one with the highest term", () => {
  expect(raftVariables(members)).toMatchObject({ leader: "m2", term: "3", follower: "m1", follower2: "m3" });
});

test("a terminal's output is plain text without what was typed", () => {
  const transcript = new Transcript();
  transcript.addOutput("t1", "\x1b[32mroot@m1\x1b[0m:~# echo secret >file\r\nO");
  transcript.addOutput("t1", "K\r\n");
  expect(transcript.outputs).toEqual(["\nOK\n"]);
});
