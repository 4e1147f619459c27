/**
 * Slows traffic down. A command and everything that it causes take milliseconds, so the marks that matter wait here,
 * and are shown one after another in their real order. Pure.
 */
import type { TrafficMark } from "../../../core/contract/control-plane/state.ts";

/** The least time in which a caption can be read. */
const GAP_MS_MIN = 800;
/** The time in which to show all waiting marks, if the least gap allows it. */
const BACKLOG_MS = 4000;
const WAITING_MAX = 8;
/** Marks that are this much older than a client's write belong to an earlier command. */
const EARLIER_MS = 2000;
/** Writes that only accompany the work of a component. */
const ROUTINE: ReadonlySet<string> = new Set(["events", "serviceaccounts/token"]);
const READS: ReadonlySet<string> = new Set(["get", "list", "watch"]);

const isFromClient = ({ kind, path }: TrafficMark): boolean => kind === "request" && path[0]?.name === "client";

const isClientWrite = (mark: TrafficMark): boolean => isFromClient(mark) && !READS.has(mark.verb);

/** Whether a mark gets a caption and its own turn: a write, its watch events, or a client's request for objects. */
export function isNotable(mark: TrafficMark): boolean {
  if (mark.heartbeat || mark.resource === "") return false;
  if (isFromClient(mark)) return true;
  // A controller's update often meets a conflict, and so does a bid for a Lease. A red caption would look like a fault.
  if (mark.outcome === "refused" && (mark.verb === "update" || mark.resource === "leases")) return false;
  return !ROUTINE.has(mark.resource) && !READS.has(mark.verb);
}

const isSameEvent = (a: TrafficMark, b: TrafficMark): boolean =>
  a.kind === "event" && b.kind === "event" && a.revision === b.revision && a.verb === b.verb && a.name === b.name;

export class TrafficQueue {
  /** Each turn is a request, or one event on its way to all watchers. */
  #turns: TrafficMark[][] = [];

  /** Marks are dropped if the picture would lag too far behind. */
  add(marks: readonly TrafficMark[]): void {
    for (const mark of marks) {
      const target = JSON.stringify(mark.path);
      const turn = this.#turns.find(([first]) => isSameEvent(first!, mark));
      if (turn === undefined) this.#turns.push([mark]);
      // A program with two watches gets the event twice.
      else if (turn.every(({ path }) => JSON.stringify(path) !== target)) turn.push(mark);
    }
    // Hosts report separately, so an event may arrive before the write that caused it.
    this.#turns.sort(([a], [b]) => a!.at - b!.at);
    // A new command does not wait for the rest of an earlier command.
    const since = (marks.find(isClientWrite)?.at ?? -Infinity) - EARLIER_MS;
    this.skipTo(since);
    while (this.#turns.length > WAITING_MAX) {
      // What the user did is dropped last.
      const at = this.#turns.findLastIndex(([first]) => !isFromClient(first!));
      this.#turns.splice(Math.max(0, at), 1);
    }
  }

  /** Drops the earlier marks. @param at wall ms */
  skipTo(at: number): void {
    this.#turns = this.#turns.filter(([first]) => first!.at >= at);
  }

  /** The marks to show now, and how long the next turn can wait for them to arrive. */
  next(): { readonly marks: readonly TrafficMark[]; readonly patienceMs: number } | undefined {
    const marks = this.#turns.shift();
    if (marks === undefined) return undefined;
    const share = Math.max(GAP_MS_MIN, BACKLOG_MS / (this.#turns.length + 1));
    return { marks, patienceMs: isClientWrite(marks[0]!) ? BACKLOG_MS : share };
  }
}
