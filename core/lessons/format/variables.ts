/** A lesson's {{variables}}: the built-in ones, which describe the lab, and their substitution. */
import type { MemberView, RaftView } from "../../contract/members/state.ts";
import { addressVariables, expand, sampleAddresses } from "../../drills/format/variables.ts";
import type { LessonNeeds } from "./lesson.ts";

export type Values = Readonly<Record<string, string>>;

/** A name begins with a letter, which leaves Go templates such as {{.metadata.name}} alone. */
const USE = /\{\{([a-z][a-z0-9.-]*)\}\}/g;

/** The numbers of a member's Raft state, by their names in variables and conditions. */
export const RAFT_NUMBERS = {
  term: "term",
  "first-index": "firstIndex",
  "last-index": "lastIndex",
  commit: "commit",
  applied: "applied",
  revision: "revision",
  "compact-revision": "compactRevision",
  watchers: "watchers",
  leases: "leases",
} as const satisfies Record<string, keyof RaftView>;

const followerName = (index: number): string => (index === 0 ? "follower" : `follower${index + 1}`);

/**
 * Replaces each variable, innermost first. `replace` returns undefined to leave one in place. All stay in place if the
 * text would grow too much: a remembered value is a command's output, which can contain variables itself.
 */
export function replaceVariables(text: string, replace: (name: string) => string | undefined): string {
  return expand(text, USE, replace) ?? text;
}

/** Applies `change` to every string in a value. */
export function mapStrings<T>(value: T, change: (text: string) => string): T {
  if (typeof value === "string") return change(value) as T;
  if (Array.isArray(value)) return value.map((one: unknown) => mapStrings(one, change)) as T;
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, mapStrings(one, change)])) as T;
}

/** The strings of a value in which `substitute` replaces variables. */
export function stringsIn(value: unknown): string[] {
  if (typeof value === "string") return [value];
  return typeof value === "object" && value !== null ? Object.values(value).flatMap(stringsIn) : [];
}

export function substitute<T>(value: T, values: Values): T {
  return mapStrings(value, (text) =>
    replaceVariables(text, (name) => (Object.hasOwn(values, name) ? values[name] : undefined)),
  );
}

export function variablesIn(text: string): string[] {
  return [...text.matchAll(USE)].map((match) => match[1]!);
}

/** The variables that describe Raft now. Those about the leader are absent while there is none. */
export function raftVariables(members: readonly MemberView[]): Values {
  const values: Record<string, string> = {};
  for (const { host, id, raft } of members) {
    if (raft === null) continue;
    values[`${host}.id`] = id;
    values[`${host}.role`] = raft.role;
    for (const [name, field] of Object.entries(RAFT_NUMBERS)) values[`${host}.${name}`] = String(raft[field]);
  }
  const running = members.filter(({ process, raft }) => process === "running" && raft !== null);
  // A leader that is cut off may not know yet that it was replaced.
  const [leader] = running.filter(({ raft }) => raft!.role === "leader").sort((a, b) => b.raft!.term - a.raft!.term);
  if (leader === undefined) return values;
  values.leader = leader.host;
  for (const name of Object.keys(RAFT_NUMBERS)) values[name] = values[`${leader.host}.${name}`]!;
  const followers = running.filter((member) => member !== leader && member.raft!.role !== "learner");
  for (const [index, { host }] of followers.entries()) values[followerName(index)] = host;
  return values;
}

/** Typical addresses, for validating a lesson without a lab. */
export function sampleAddressValues({ hosts, members }: LessonNeeds): Values {
  return addressVariables(sampleAddresses(hosts.length), members);
}

/** A typical value for every built-in variable. */
export function sampleValues(needs: LessonNeeds): Values {
  const numbers = Object.keys(RAFT_NUMBERS);
  return Object.fromEntries([
    ...Object.entries(sampleAddressValues(needs)),
    ...needs.hosts.map((host, index) => [index === 0 ? "leader" : followerName(index - 1), host]),
    ...numbers.map((name) => [name, "1"]),
    ...needs.hosts.flatMap((host) => [...numbers, "id", "role"].map((name) => [`${host}.${name}`, "1"])),
  ]) as Values;
}
