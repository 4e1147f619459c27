/** Gathers traffic marks into batches that can be drawn: similar marks are merged, and heartbeats are flagged. */
import type { TrafficMark } from "../../../contract/control-plane/state.ts";
import { endpointKey } from "./connections.ts";

/** Of one batch. A route that is already in a full batch still counts its further marks. */
export const MARKS_MAX = 48;
/** Of the same kind and on the same route in one batch. */
const ALIKE_MAX = 4;
const REVISIONS_MAX = 64;

export type SeenTraffic = Omit<TrafficMark, "id" | "heartbeat" | "like">;

const isOfHeartbeats = (resource: string): boolean => /^(leases|nodes)\b/.test(resource);

/** Components renew Leases and report node status on a timer. They also poll, and a list that starts a watch has its own mark. */
function isPeriodic({ path: [sender], verb, resource, outcome }: SeenTraffic): boolean {
  if (sender!.name === "client" || !["get", "list", "update", "patch"].includes(verb)) return false;
  if (resource === "leases") return true;
  return (sender!.name === "kubelet" && isOfHeartbeats(resource)) || (verb === "list" && outcome === "done");
}

export class TrafficMarks {
  private nextId = 1;
  private waiting: SeenTraffic[] = [];
  /** the latest revisions at which a Lease or a node was changed by something other than a heartbeat */
  private deliberate: number[] = [];

  add(seen: SeenTraffic): void {
    if (seen.kind === "request" && seen.revision > 0 && isOfHeartbeats(seen.resource) && !isPeriodic(seen))
      this.deliberate = [...this.deliberate, seen.revision].slice(-REVISIONS_MAX);
    this.waiting.push(seen);
  }

  take(): TrafficMark[] {
    const marks: { -readonly [K in keyof TrafficMark]: TrafficMark[K] }[] = [];
    const routes = new Map<string, typeof marks>();
    // an event is sent before the response to the write that caused it
    const order = (a: SeenTraffic, b: SeenTraffic): number => Number(a.kind === "event") - Number(b.kind === "event");
    for (const mark of this.waiting.sort(order)) {
      const heartbeat = this.isHeartbeat(mark);
      const route = [mark.kind, mark.verb, mark.outcome, heartbeat, ...mark.path.map(endpointKey)].join(" ");
      const alike = routes.get(route) ?? [];
      const last = alike.at(-1);
      const isFull = marks.length >= MARKS_MAX;
      if (last !== undefined && (isFull || alike.length >= (heartbeat ? 1 : ALIKE_MAX)))
        last.like = (last.like ?? 1) + 1;
      else if (!isFull) {
        marks.push({ id: this.nextId++, ...mark, heartbeat });
        routes.set(route, [...alike, marks.at(-1)!]);
      }
    }
    this.waiting = [];
    return marks;
  }

  private isHeartbeat(seen: SeenTraffic): boolean {
    if (seen.kind === "request") return isPeriodic(seen);
    return seen.verb === "MODIFIED" && isOfHeartbeats(seen.resource) && !this.deliberate.includes(seen.revision);
  }
}
