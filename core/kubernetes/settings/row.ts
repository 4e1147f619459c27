/**
 * A row of the table of settings. Its entries are separated by white space: `--flag`, `field.path` or `Kind`. An entry
 * may end with `=VALUE`, or `=VALUE|VALUE`: the lab always behaves as with that value, so the value gets no notice.
 * Every boolean flag has a value, which tells the parsers that the flag takes no argument.
 */
import type { ChangeName } from "../../base/platform/kubernetes-changes/index.ts";

export interface Row {
  readonly effect: "works" | "harmless" | "notice";
  /** why ignoring the settings is harmless, or what the lab does instead; "" if they work */
  readonly reason: string;
  /** the values of each name */
  readonly entries: ReadonlyMap<string, readonly string[]>;
  readonly removal?: { readonly change: ChangeName; readonly instead: string | undefined };
}

function row(effect: Row["effect"], reason: string, entries: string): Row {
  const pairs = entries.split(/\s+/).map((entry) => entry.split("="));
  return { effect, reason, entries: new Map(pairs.map(([name = "", values]) => [name, values?.split("|") ?? []])) };
}

export const works = (entries: string): Row => row("works", "", entries);
/** Settings without effect, whose effect nothing in a lab would show. */
export const harmless = (reason: string, entries: string): Row => row("harmless", reason, entries);
/** Settings without effect, with which a real cluster would visibly behave differently. */
export const notice = (reason: string, entries: string): Row => row("notice", reason, entries);
/** Flags with which the real program refuses to start since that change. @param instead what replaces them */
export const removed = (change: ChangeName, flags: Row, instead?: string): Row => ({
  ...flags,
  removal: { change, instead },
});
