/** Tells what an idle lab sends all the time from what a user may be waiting for. Pure. */
import type { Change } from "../changes.ts";

/** Kubernetes' heartbeats write Leases and Nodes. A Node that really changes is in the stored part of the picture too. */
const HEARTBEAT_KEY = /\/(?:leases|masterleases|minions)\//;
const ROUTINE_PARTS: ReadonlySet<string> = new Set(["leases", "connections"]);

/** A new role or a stopped process comes with a timeline event, and a new log entry comes with its keys. */
export function isRoutine(change: Change): boolean {
  switch (change.type) {
    case "member":
    case "log":
    case "messages":
    case "traffic":
    case "meters":
    case "watching":
    case "snapshots":
    case "kubernetes":
    case "journal":
      return true;
    case "keys":
      return change.keys.length > 0 && change.keys.every((key) => HEARTBEAT_KEY.test(atob(key)));
    case "control-plane":
      return Object.keys(change.changed).every((part) => ROUTINE_PARTS.has(part));
    case "lab":
    case "member-removed":
    case "mail":
    case "faults":
    case "timeline":
    case "services":
    case "terminals":
    case "terminal.output":
    case "terminal.closed":
      return false;
  }
}

/** A calm window's updates and its clock are both due at full seconds, so that the window draws them in one frame. */
export const untilNextSecond = (now: number): number => 1000 - (now % 1000);
