/**
 * The reducer that applies a change to the state, shared by the UI's store, the backend and the tests. Pure. Unchanged
 * parts keep their identity, so a view can detect changes with `===`.
 */
import { type Change, isStateChange } from "./changes.ts";
import { NO_CONTROL_PLANE } from "./control-plane/state.ts";
import type { MemberView } from "./members/state.ts";
import { LOG_WINDOW, type LogEntryView, type LogView, OVERWRITTEN_WINDOW } from "./raft/state.ts";
import type { LabState } from "./state.ts";
import { TIMELINE_WINDOW } from "./timeline/state.ts";

type LogChange = Extract<Change, { type: "log" }>;

/** Sorts m2 before m10: by trailing number, then by name. */
export function compareHosts(a: string, b: string): number {
  const numberOf = (host: string): number => Number(/\d+$/.exec(host)?.[0] ?? 0);
  return numberOf(a) - numberOf(b) || (a < b ? -1 : a > b ? 1 : 0);
}

function withMember(members: readonly MemberView[], member: MemberView): readonly MemberView[] {
  const at = members.findIndex((known) => known.host === member.host);
  if (at >= 0) return members.with(at, member);
  return [...members, member].sort((a, b) => compareHosts(a.host, b.host));
}

/** New entries almost always follow the last entry, in order. Other entries, such as repeats, are merged by index. */
function withEntries(entries: readonly LogEntryView[], appended: readonly LogEntryView[]): readonly LogEntryView[] {
  if (appended.length === 0) return entries;
  const lastIndex = entries.at(-1)?.index ?? 0;
  if (appended.every(({ index }, at) => index > (appended[at - 1]?.index ?? lastIndex)))
    return [...entries, ...appended];
  const byIndex = new Map(entries.map((entry) => [entry.index, entry]));
  for (const entry of appended) {
    const known = byIndex.get(entry.index);
    // an entry that is resent for a new subscriber keeps its original timestamp
    if (entry.at > 0 || known?.term !== entry.term) byIndex.set(entry.index, entry);
  }
  return [...byIndex.values()].sort((a, b) => a.index - b.index);
}

function reduceLog(log: LogView, change: LogChange): LogView {
  let entries = log.entries;
  let overwritten = log.overwritten;
  let durableIndex = log.durableIndex;
  if (change.truncatedFrom > 0) {
    const lost = entries.filter((entry) => entry.index >= change.truncatedFrom);
    if (lost.length > 0) {
      entries = entries.filter((entry) => entry.index < change.truncatedFrom);
      overwritten = [...overwritten, ...lost].slice(-OVERWRITTEN_WINDOW);
    }
    if (change.truncatedFrom === 1) overwritten = [];
    durableIndex = Math.min(durableIndex, change.truncatedFrom - 1);
  }
  entries = withEntries(entries, change.appended);
  if (change.firstIndex > 0) entries = entries.filter((entry) => entry.index >= change.firstIndex);
  if (entries.length > LOG_WINDOW) entries = entries.slice(-LOG_WINDOW);
  return { host: log.host, entries, overwritten, durableIndex: Math.max(durableIndex, change.durableIndex) };
}

function withLog(logs: readonly LogView[], change: LogChange): readonly LogView[] {
  const at = logs.findIndex((log) => log.host === change.host);
  const before = logs[at] ?? { host: change.host, entries: [], overwritten: [], durableIndex: 0 };
  const after = reduceLog(before, change);
  return at >= 0 ? logs.with(at, after) : [...logs, after].sort((a, b) => compareHosts(a.host, b.host));
}

/** Returns the state after one change. */
export function reduce(state: LabState, change: Change): LabState {
  if (!isStateChange(change)) return state;
  switch (change.type) {
    case "member":
      return { ...state, members: withMember(state.members, change.member) };
    case "member-removed":
      return {
        ...state,
        members: state.members.filter((member) => member.host !== change.host),
        logs: state.logs.filter((log) => log.host !== change.host),
      };
    case "lab":
      return { ...state, lab: change.lab };
    case "faults":
      return { ...state, faults: change.faults };
    case "mail":
      return { ...state, mail: change.mail };
    case "log":
      return { ...state, logs: withLog(state.logs, change) };
    case "timeline": {
      const kept = change.replaces === true ? [] : state.timeline;
      return { ...state, timeline: [...kept, ...change.events].slice(-TIMELINE_WINDOW) };
    }
    case "services":
      return { ...state, services: change.services };
    case "terminals":
      return { ...state, terminals: change.terminals };
    case "terminal.closed":
      return { ...state, terminals: state.terminals.filter((terminal) => terminal.id !== change.id) };
    case "control-plane":
      return { ...state, controlPlane: { ...(state.controlPlane ?? NO_CONTROL_PLANE), ...change.changed } };
  }
}
