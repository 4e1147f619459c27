/** Reads and validates a step's conditions. `run/conditions.ts` evaluates them. */
import { problemsOfArgs, readDuration, resolveSynonyms } from "../../drills/checks/args.ts";
import { checkKinds } from "../../drills/checks/evaluate.ts";
import type { CheckKind } from "../../drills/checks/kind.ts";
import { type Fields, isRecord, isText } from "./fields.ts";
import type { CommandArgs, Condition, LessonNeeds } from "./lesson.ts";
import { mapStrings, RAFT_NUMBERS, replaceVariables } from "./variables.ts";

const PATTERN_KINDS = ["output", "ran", "failed", "held"];
/** The drills' kinds, except those that judge a whole attempt or its workload. */
const CHECK_KINDS = [...checkKinds.values()].filter(
  ({ name, final, needs = "kubernetes" }) =>
    needs === "kubernetes" &&
    !final &&
    !["never", "access-control", "elected-without", "rolling-defrag"].includes(name),
);
const ROLES = ["leader", "follower", "candidate", "pre-candidate", "learner"];
const RAFT_FIELDS = ["host", "role", "running", "follows", "durable", ...Object.keys(RAFT_NUMBERS)];

/** A number, with an optional operator before it and an optional offset after it: ">= 7 + 1". */
export const COMPARISON = /^(>=|<=|>|<|=|!=)? *(\d+)(?: *([+-]) *(\d+))?$/;

/** A variable's value is unknown until the lesson runs, so validation uses a sample of the expected type. */
function withSample<T>(value: T, sample: string): T {
  // The inner variable of {{{{name}}.term}} is always a host.
  return mapStrings(value, (text) => replaceVariables(text.replace(/\{{4}[\w.-]+\}\}/g, "{{m1"), () => sample));
}

export function hostProblem(value: string, { hosts }: LessonNeeds): string | undefined {
  return hosts.includes(withSample(value, "m1")) ? undefined : `must be a variable or one of ${hosts.join(", ")}`;
}

export function patternProblem(value: unknown): string | undefined {
  if (!isText(value)) return "must be a regular expression";
  try {
    new RegExp(withSample(String(value), "1"), "m");
    return undefined;
  } catch (error) {
    return `is not valid: ${(error as Error).message}`;
  }
}

export function readConditions(fields: Fields, name: string, needs: LessonNeeds): Condition[] {
  return fields.maps(name).flatMap((entry) => {
    const kinds = entry.names.filter((kind) => kind !== "else");
    if (kinds.length === 0 && entry.has("else")) entry.fail("else", "else needs a condition in the same list entry");
    const otherwise = entry.text("else");
    return kinds.map((kind): Condition => ({ kind, args: readArgs(entry, kind, needs), otherwise }));
  });
}

function readArgs(entry: Fields, kind: string, needs: LessonNeeds): unknown {
  const args = entry.value(kind);
  const check = CHECK_KINDS.find((one) => one.name === kind);
  if (check !== undefined) {
    const resolved = resolveSynonyms(check, args);
    for (const problem of checkProblems(check, resolved, needs)) entry.fail(kind, problem);
    return resolved;
  }
  if (isCommandKind(kind) && isRecord(args)) return readCommandArgs(entry.map(kind), needs);
  if (kind === "raft") validateRaft(entry.map(kind), needs);
  else {
    const problem = problemOf(kind, args);
    if (problem !== undefined) entry.fail(kind, `${kind} ${problem}`);
  }
  return isCommandKind(kind)
    ? ({ command: String(args), host: "", prints: "", any: true } satisfies CommandArgs)
    : args;
}

export const isCommandKind = (kind: string): boolean => kind === "ran" || kind === "failed";

export function readHosts(fields: Fields, name: string, needs: LessonNeeds): string[] {
  const hosts = fields.texts(name);
  const problem = hosts.map((host) => hostProblem(host, needs)).find((one) => one !== undefined);
  if (problem !== undefined) fields.fail(name, `${name} ${problem}`);
  return hosts;
}

export function readPattern(fields: Fields, name: string): string {
  const problem = patternProblem(fields.value(name));
  if (problem !== undefined) fields.fail(name, `${name} ${problem}`);
  return String(fields.value(name));
}

function readCommandArgs(fields: Fields, needs: LessonNeeds): CommandArgs {
  fields.only(["command", "host", "prints", "any"]);
  return {
    command: readPattern(fields, "command"),
    host: fields.text("host") && readHosts(fields, "host", needs)[0]!,
    prints: fields.has("prints") ? readPattern(fields, "prints") : "",
    any: fields.flag("any"),
  };
}

function problemOf(kind: string, args: unknown): string | undefined {
  if (PATTERN_KINDS.includes(kind)) return patternProblem(args);
  if (kind === "wait") return readDuration(String(args)) === undefined ? "must be a duration such as 3s" : undefined;
  const kinds = [...PATTERN_KINDS, "raft", "wait", ...CHECK_KINDS.map(({ name }) => name)];
  return `is not a condition; the conditions are ${kinds.join(", ")}`;
}

function checkProblems(kind: CheckKind, args: unknown, { hosts, shape }: LessonNeeds): string[] {
  if (kind.needs === "kubernetes" && !shape.kubernetes)
    return [`${kind.name} requires an API server; set needs: {kubernetes: true}`];
  if (!isRecord(args)) return problemsOfArgs(kind, args, hosts);
  const samples = Object.entries(args).map(([name, value]) => {
    const type = Object.hasOwn(kind.takes, name) ? kind.takes[name]! : "";
    const sample = withSample(value, type.startsWith("host") ? "m1" : "1");
    return [name, type.startsWith("number") && sample === "1" ? 1 : sample];
  });
  return problemsOfArgs(kind, Object.fromEntries(samples), hosts);
}

export function validateRaft(fields: Fields, needs: LessonNeeds): void {
  fields.only(RAFT_FIELDS);
  fields.oneOf("role", ROLES);
  fields.flag("running");
  for (const name of ["host", "follows"])
    for (const host of fields.texts(name)) {
      const problem = name === "host" && ["any", "all"].includes(host) ? undefined : hostProblem(host, needs);
      if (problem !== undefined) fields.fail(name, `raft: ${name} ${problem}`);
    }
  for (const name of ["durable", ...Object.keys(RAFT_NUMBERS)])
    if (fields.has(name) && !COMPARISON.test(withSample(fields.text(name), "1")))
      fields.fail(name, `raft: ${name} must be a number or a comparison in quotes, such as ">= 5"`);
}
