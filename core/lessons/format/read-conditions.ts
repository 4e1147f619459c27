/** Reads and validates a step's conditions. `run/conditions.ts` evaluates them. */
import * as v from "valibot";
import { checkKinds, isPolled } from "../../drills/checks/all-kinds.ts";
import { duration } from "../../drills/checks/fields.ts";
import type { PolledKind } from "../../drills/checks/kind.ts";
import { readArguments } from "../../drills/format/read-arguments.ts";
import { type Fields, isRecord, isText } from "./fields.ts";
import type { CommandArgs, Condition, LessonNeeds } from "./lesson.ts";
import { mapStrings, RAFT_NUMBERS, replaceVariables } from "./variables.ts";

const PATTERN_KINDS = ["output", "ran", "failed", "held"];
/** The drills' kinds, except those that judge a whole attempt or its workload. */
export const CHECK_KINDS: readonly PolledKind[] = [...checkKinds.values()]
  .filter(isPolled)
  .filter(({ needs = [] }) => needs.every((need) => need === "kubernetes"));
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
    for (const problem of checkProblems(check, args, needs)) entry.fail(kind, problem);
    return args;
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
  if (kind === "wait") return v.is(duration, String(args)) ? undefined : "must be a duration such as 3s";
  const kinds = [...PATTERN_KINDS, "raft", "wait", ...CHECK_KINDS.map(({ name }) => name)];
  return `is not a condition; the conditions are ${kinds.join(", ")}`;
}

function checkProblems(kind: PolledKind, args: unknown, { hosts, shape }: LessonNeeds): string[] {
  if (kind.needs?.includes("kubernetes") && !shape.kubernetes)
    return [`${kind.name} requires an API server; set needs: {kubernetes: true}`];
  const problemsWith = (sample: string): Map<string | undefined, string> => {
    const problems = new Map<string | undefined, string>();
    readArguments(kind, withSample(args, sample), { hosts }, (message, argument) => problems.set(argument, message));
    return problems;
  };
  // A variable may stand for a number or for a host, so an argument is invalid only if neither fits.
  const withHost = problemsWith("m1");
  return [...problemsWith("1")].flatMap(([argument, message]) => (withHost.has(argument) ? [message] : []));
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
