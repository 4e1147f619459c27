import { expect, test } from "vitest";
import type { ActiveFault } from "../../contract/faults/state.ts";
import type { MemberView } from "../../contract/members/state.ts";
import { raftVariables } from "../format/variables.ts";
import { commandDifference, firstUnmet } from "./conditions.ts";
import type { LessonLab } from "./lesson-lab.ts";
import { matchingHost, raftUnmet } from "./raft-condition.ts";
import { Situation } from "./situation.ts";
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
  [{ role: "leader", term: 9 }, "m2 has not begun the new term yet."],
  [{ host: "all", term: ">= 2" }, ""],
  [{ host: "all", term: ">= 2 + 1" }, "m1 has not begun the new term yet."],
  [{ host: ["m2", "m3"], follows: "m2", term: "<= 3" }, ""],
  [{ host: "m3", term: "< 4 - 1" }, "m3 has been through another election."],
  [{ host: "m3", term: "!= 3" }, "m3 has not begun the new term yet."],
  [{ host: "m3", term: "> nothing" }, "m3 has not begun the new term yet."],
  [{ host: "m1", follows: "m2" }, "m1 does not follow m2."],
  [{ host: "m4", role: "leader" }, "m4 is not running."],
  [{ host: "m4", running: false }, ""],
  [{ host: "m3", running: false }, "m3 is running."],
])("raft: %j", (args, reason) => {
  expect(raftUnmet(args, { members, logs: [], mail: { stepping: false, letters: [] } })).toBe(reason);
});

test.each([
  [false, "m1 is starting."],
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

test("a member is remembered in the order in which the hosts are listed", () => {
  const state = { members, logs: [], mail: { stepping: false, letters: [] } };
  expect(matchingHost({ host: ["m1", "m3", "m2"], term: 3 }, state)).toBe("m3");
  expect(matchingHost({ term: 9 }, state)).toBeUndefined();
});

test.each([
  ["ran", false, [{}], ""],
  ["ran", false, [{ host: "m2" }], "The command ran on m2, but this step is about running it on m1."],
  ["ran", false, [{}, { status: 1 }], "The command failed. The terminal shows why."],
  ["ran", true, [{}, { status: 1 }], ""],
  ["ran", false, [{ status: 1 }, { status: undefined }], ""],
  ["failed", false, [{}], "The command succeeded, but this step is about its failure."],
])("%s, any: %s, after %j", (kind, any, runs, difference) => {
  const condition = { kind, args: { command: "put", host: "m1", prints: "^OK", any }, otherwise: "" };
  const commands = runs.map((run) => ({ host: "m1", line: "etcdctl put a b", output: "OK", status: 0, ...run }));
  expect(commandDifference([condition], commands)).toBe(difference);
});

const cut = { id: "cut", kind: "cut", host: "m1", text: "m1 to m2 is cut" } as ActiveFault;
const withoutM1 = members.slice(1);

test.each([
  [{ members: withoutM1 }, "m1", "etcd on m1 is not running"],
  [{ members: withoutM1, faults: [cut, { ...cut, kind: "powered-off" as const }] }, "m1", "m1 is powered off"],
  [{ members: [...members, member("m5", "starting", "follower", 3, "m2")] }, "m5", "etcd is running on m5"],
  [{ faults: [] }, "faults", "A fault that the lesson needs was healed"],
  [{ faults: [cut, { ...cut, id: "other" }] }, "faults", "a fault that is not part of the lesson"],
  [{ mail: { stepping: false, letters: [] } }, "step-mode", "Step mode was turned off"],
])("a change is a difference unless the step declares it (%#)", (change, declared, text) => {
  const state = { members, faults: [cut], mail: { stepping: true, letters: [] } };
  const [before, now] = [Situation.of(state), Situation.of({ ...state, ...change })];
  expect(before.differenceOf(now)).toContain(text);
  expect(before.differenceOf(now, [declared])).toBe("");
});

test.each([
  ["0", ""],
  ["3", "Right now, 0 voters: none; there should be 3 voters."],
  ["many", "This step cannot be checked: members: voters must be a number."],
])("a drill's check validates the value %s of a variable", async (voters, reason) => {
  const lab = { inspector: { hosts: ["m1"], members: async () => [] } } as unknown as LessonLab;
  expect(await firstUnmet([{ kind: "members", args: { voters }, otherwise: "" }], lab)).toBe(reason);
});
