/** Evaluates the conditions of a step against the lab. */
import type { LabState, MemberView } from "../../contract/state.ts";
import { Args, readDuration } from "../../drills/checks/args.ts";
import { checkKinds, evaluate } from "../../drills/checks/evaluate.ts";
import type { Condition } from "../format/lesson.ts";
import { COMPARISON } from "../format/read-conditions.ts";
import { RAFT_NUMBERS } from "../format/variables.ts";
import type { LessonLab } from "./lesson-lab.ts";

type RaftState = Pick<LabState, "members" | "logs" | "mail">;
type RaftArgs = Readonly<Record<string, string | number | boolean | readonly string[] | undefined>>;

/**
 * @param waitedMs how long the conditions have been awaited
 * @returns why the first unmet condition does not hold; "" if all hold
 */
export async function firstUnmet(conditions: readonly Condition[], lab: LessonLab, waitedMs: number): Promise<string> {
  for (const condition of conditions) {
    const reason = await unmet(condition, lab, waitedMs);
    if (reason !== "") return reason;
  }
  return "";
}

async function unmet({ kind, args }: Condition, lesson: LessonLab, waitedMs: number): Promise<string> {
  const { lab, transcript, inspector } = lesson;
  const matches = (text: string): boolean => new RegExp(String(args), "m").test(text);
  switch (kind) {
    case "output":
      return transcript.outputs.some(matches) ? "" : "no terminal has printed the expected output";
    case "ran":
      return transcript.commands.some(({ line, status }) => status === 0 && matches(line))
        ? ""
        : "the command has not succeeded";
    case "failed":
      return transcript.commands.some(({ line, status }) => status !== 0 && matches(line))
        ? ""
        : "the command has not ended with the expected error";
    case "held":
      return lab.world.steps.letters().some(({ text }) => matches(text)) ? "" : "the expected message is not held";
    case "wait":
      return waitedMs >= readDuration(String(args))! ? "" : `${String(args)} have not passed`;
    case "raft":
      return raftUnmet(args as RaftArgs, lab.snapshot().state);
    default: {
      const values = new Args(args as Record<string, unknown>);
      const check = { id: kind, name: kind, kind: checkKinds.get(kind)!, args: values, once: false };
      const { passed, reason } = await evaluate(check, inspector);
      return passed ? "" : reason || `${kind} does not hold`;
    }
  }
}

export function raftUnmet({ host = "any", ...wanted }: RaftArgs, state: RaftState): string {
  const hosts = [host].flat().map(String);
  const running = state.members.filter(({ process }) => process === "running");
  const reasonOf = (member: MemberView): string => memberUnmet(member, wanted, state);
  if (hosts[0] === "any") {
    const expected = Object.entries(wanted).map(([name, value]) => `${name} ${String(value)}`);
    return state.members.some((member) => reasonOf(member) === "") ? "" : `no member has ${expected.join(" and ")}`;
  }
  const members = hosts[0] === "all" ? running : state.members.filter((member) => hosts.includes(member.host));
  if (members.length === 0) return "no such member is running";
  return members.map(reasonOf).find((reason) => reason !== "") ?? "";
}

function memberUnmet(member: MemberView, wanted: RaftArgs, state: RaftState): string {
  const { host, process, raft } = member;
  if (wanted.running === false) return process === "running" || process === "starting" ? `${host} is running` : "";
  // The last report of a member that is not running is stale.
  if (raft === null || (process !== "running" && process !== "starting")) return `${host} is not running`;
  // Until a member that starts reports step mode, its report is from its last run, and it would miss `step timer`.
  if (process === "starting" && state.mail.stepping && !raft.stepping) return `${host} is starting`;
  if (wanted.role !== undefined && raft.role !== wanted.role) return `${host} is a ${raft.role}`;
  if (wanted.follows !== undefined && state.members.find(({ id }) => id === raft.lead)?.host !== wanted.follows)
    return `${host} does not follow ${String(wanted.follows)}`;
  const numbers: [string, number][] = [
    ["durable", state.logs.find((log) => log.host === host)?.durableIndex ?? 0],
    ...Object.entries(RAFT_NUMBERS).map(([name, field]): [string, number] => [name, raft[field]]),
  ];
  const [name, value] = numbers.find(([one, actual]) => one in wanted && !holds(actual, String(wanted[one]))) ?? [];
  return name === undefined ? "" : `${host} has ${name} ${value!}, not ${String(wanted[name])}`;
}

function holds(actual: number, comparison: string): boolean {
  const [, operator = "=", base, sign, offset = 0] = COMPARISON.exec(comparison) ?? [];
  const expected = Number(base) + (sign === "-" ? -1 : 1) * Number(offset);
  if (operator === "!=") return actual !== expected;
  return actual === expected ? operator.endsWith("=") : operator.startsWith(actual > expected ? ">" : "<");
}
