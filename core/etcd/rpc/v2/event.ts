/** Events of the v2 tree, used in responses, in watches and in the history under `<prefix>/act`. */
import { type NodeView, nodeJson } from "./node.ts";

export type V2Action =
  | "get"
  | "set"
  | "create"
  | "update"
  | "delete"
  | "compareAndSwap"
  | "compareAndDelete"
  | "expire";

export interface V2Event {
  readonly action: V2Action;
  readonly node: NodeView;
  readonly prevNode?: NodeView;
  /** a TTL refresh: stored, but not sent to watchers */
  readonly refresh?: true;
}

/** @param bare only the action (noValueOnSuccess) */
export function eventJson(event: V2Event, bare = false): string {
  if (bare) return `{"action":"${event.action}"}\n`;
  const previous = event.prevNode === undefined ? "" : `,"prevNode":${nodeJson(event.prevNode)}`;
  return `{"action":"${event.action}","node":${nodeJson(event.node)}${previous}}\n`;
}

/** Whether the event created a node, which selects status 201 instead of 200. */
export function isCreation(event: V2Event): boolean {
  return event.action === "create" || (event.action === "set" && event.prevNode === undefined);
}

/**
 * The value stored under the action key. `null` marks a write without an event, such as cleanup after an expired
 * directory.
 */
export function storeEvent(event: V2Event | null): Buffer {
  return Buffer.from(JSON.stringify(event));
}

/** The inverse of `storeEvent`. Fills in the indexes, which are known only after the commit. */
export function restoreEvent(stored: Buffer, index: number): V2Event | null {
  const event = JSON.parse(stored.toString("utf8")) as V2Event | null;
  return event === null ? null : atIndex(event, index);
}

export function atIndex(event: V2Event, index: number): V2Event {
  return { ...event, node: { ...event.node, modifiedIndex: index, createdIndex: event.node.createdIndex ?? index } };
}

/**
 * Whether a watcher of `path` receives the event (etcd 3.4 v2store: watcher_hub.go if live, event_history.go if past).
 */
export function concerns(event: V2Event, path: string, recursive: boolean, live: boolean): boolean {
  if (event.refresh === true) return false;
  const { key } = event.node;
  if (key === path) return true;
  const removed = event.action === "delete" || event.action === "expire";
  if (removed && event.prevNode?.dir === true && path.startsWith(`${key}/`)) return true;
  if (!recursive) return false;
  const below = path === "/" ? key : key.startsWith(`${path}/`) ? key.slice(path.length) : undefined;
  if (below === undefined) return false;
  return !live || !below.includes("/_");
}
