/** Reads names out of a lesson's text, and Raft's state out of the lab, for the claims of the lessons on Raft. */
import { expect } from "vitest";
import type { LabState } from "../../core/contract/state.ts";
import type { HeldMessageView, LogEntryView } from "../../core/contract/raft/state.ts";
import type { RaftView } from "../../core/contract/members/state.ts";

export const TIMEOUT = "Error: context deadline exceeded";

/** The words of the text that are at the places of the asterisks in the phrase. */
export function named(text: string, phrase: string): [string, string, string, string] {
  const pattern = new RegExp(phrase.replaceAll("*", String.raw`(\w+)`));
  const plain = text.replaceAll("*", "");
  expect(plain).toMatch(pattern);
  return pattern.exec(plain)!.slice(1) as [string, string, string, string];
}

export const raftOf = ({ members }: LabState, host: string): RaftView =>
  members.find((one) => one.host === host)!.raft!;

export const hostsUp = ({ members }: LabState): string[] =>
  members.filter(({ process }) => process === "running" || process === "starting").map(({ host }) => host);

export const leaders = (state: LabState): string[] =>
  hostsUp(state).filter((host) => raftOf(state, host).role === "leader");

export const logOf = ({ logs }: LabState, host: string): readonly LogEntryView[] =>
  logs.find((log) => log.host === host)!.entries;

export const entryAt = (state: LabState, host: string, index: string): LogEntryView | undefined =>
  logOf(state, host).find((entry) => entry.index === Number(index));

/** The hosts whose log has an entry for the key, at this index or else at any. */
export const holders = ({ logs }: LabState, key: string, index?: string): string[] =>
  logs
    .filter(({ entries }) => entries.some((one) => one.key === key && one.index === Number(index ?? one.index)))
    .map(({ host }) => host)
    .sort();

export function held({ members, mail }: LabState, from: string, to: string, type: string): HeldMessageView[] {
  const { id } = members.find(({ host }) => host === to)!;
  return mail.letters.filter((one) => one.from === from && one.to === id && one.type === type);
}
