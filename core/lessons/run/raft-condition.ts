/** Evaluates a `raft` condition on what the members report. */
import type { LabState } from "../../contract/state.ts";
import type { MemberView } from "../../contract/members/state.ts";
import type { RaftArgs } from "../format/lesson.ts";
import { COMPARISON } from "../format/read-conditions.ts";
import { RAFT_NUMBERS, raftVariables } from "../format/variables.ts";
import { isUp } from "./situation.ts";

type RaftState = Pick<LabState, "members" | "logs" | "mail">;
type NumberName = keyof typeof RAFT_NUMBERS | "durable";

/** What it means that a number is too low, and that it is too high. */
const NUMBER_TEXTS: Readonly<Record<NumberName, readonly [string, string]>> = {
  term: ["has not begun the new term yet", "has been through another election"],
  "first-index": ["has not compacted its log yet", "has already compacted its log"],
  "last-index": ["has not received the new entry yet", "has more entries than this step describes"],
  durable: ["does not have the new entry on disk yet", "has more entries than this step describes"],
  commit: ["has not committed the new entry yet", "has committed more than this step describes"],
  applied: ["has not applied the new entry yet", "has applied more than this step describes"],
  revision: ["has fewer writes than this step describes", "has more writes than this step describes"],
  "compact-revision": ["has not compacted its history yet", "has compacted more history than this step describes"],
  watchers: ["has fewer watchers than this step describes", "has more watchers than this step describes"],
  leases: ["has fewer leases than this step describes", "has more leases than this step describes"],
};

/** @returns why it does not hold, in the learner's words; "" if it holds */
export function raftUnmet(args: RaftArgs, state: RaftState): string {
  const hosts = hostsOf(args);
  if (hosts[0] === "any") {
    if (matchingHost(args, state) !== undefined) return "";
    if (args.role !== "leader") return "No member has reached the state that this step describes.";
    const { leader } = raftVariables(state.members);
    return leader === undefined ? "No leader has been elected yet." : raftUnmet({ ...args, host: leader }, state);
  }
  const members = state.members.filter(({ host, process }) =>
    hosts[0] === "all" ? process === "running" : hosts.includes(host),
  );
  if (members.length === 0) return "No member is running.";
  const member = members.find((one) => memberUnmet(one, args, state) !== "");
  return member === undefined ? "" : `${member.host} ${memberUnmet(member, args, state)}.`;
}

/** The first of the condition's hosts for which it holds. */
export function matchingHost(args: RaftArgs, state: RaftState): string | undefined {
  return hostsOf(args)
    .flatMap((name) => state.members.filter(({ host }) => [host, "any", "all"].includes(name)))
    .find((member) => memberUnmet(member, args, state) === "")?.host;
}

const hostsOf = ({ host = "any" }: RaftArgs): string[] => [host].flat().map(String);

function memberUnmet(member: MemberView, wanted: RaftArgs, state: RaftState): string {
  const { host, process, raft } = member;
  if (wanted.running === false) return isUp(member) ? "is running" : "";
  // The last report of a member that is not running is stale.
  if (raft === null || !isUp(member)) return "is not running";
  // Until a member that starts reports step mode, its report is from its last run, and it would miss `step timer`.
  if (process === "starting" && state.mail.stepping && !raft.stepping) return "is starting";
  if (wanted.role !== undefined && raft.role !== wanted.role) return `is a ${raft.role}, not a ${String(wanted.role)}`;
  if (wanted.follows !== undefined && state.members.find(({ id }) => id === raft.lead)?.host !== wanted.follows)
    return `does not follow ${String(wanted.follows)}`;
  const durable = state.logs.find((log) => log.host === host)?.durableIndex ?? 0;
  for (const name of Object.keys(NUMBER_TEXTS) as NumberName[]) {
    if (!(name in wanted)) continue;
    const result = compare(name === "durable" ? durable : raft[RAFT_NUMBERS[name]], String(wanted[name]));
    if (result !== "holds") return NUMBER_TEXTS[name][result === "low" ? 0 : 1];
  }
  return "";
}

function compare(actual: number, comparison: string): "holds" | "low" | "high" {
  const [, operator = "=", base, sign, offset = 0] = COMPARISON.exec(comparison) ?? [];
  const expected = Number(base) + (sign === "-" ? -1 : 1) * Number(offset);
  if (operator === "!=") return actual === expected ? "low" : "holds";
  if (actual === expected ? operator.endsWith("=") : operator.startsWith(actual > expected ? ">" : "<")) return "holds";
  return actual > expected || operator === "<" ? "high" : "low";
}
