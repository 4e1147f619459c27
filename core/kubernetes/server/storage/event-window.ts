/**
 * The recent events of a watch cache. They serve watches that begin in the past, and lists at a past revision:
 * Kubernetes keeps a snapshot of the cache for each event, and here the later events are undone instead.
 */
import type { KubeObject } from "../../schema/index.ts";
import { expired } from "../api-error.ts";
import type { ObjectEvent } from "./resource-store.ts";

/** How many events are kept. */
const SIZE = 200;

export class EventWindow {
  private readonly events: ObjectEvent[] = [];
  /** the revision of the last event dropped from the window, or of the initial list */
  private floor = 0;

  constructor(private readonly keyOf: (object: KubeObject) => string) {}

  reset(revision: number): void {
    this.events.length = 0;
    this.floor = revision;
  }

  add(event: ObjectEvent): void {
    if (this.events.push(event) > SIZE) this.floor = this.events.shift()!.revision;
  }

  /** @throws ApiError 410 */
  after(revision: number): readonly ObjectEvent[] {
    if (revision < this.floor) throw expired(`too old resource version: ${revision} (${this.floor})`);
    return this.events.filter((event) => event.revision > revision);
  }

  /**
   * @param current the cache's objects by key @param oldest snapshots before this revision were discarded
   * @returns the objects at `revision` by key; undefined if there is no snapshot for it
   */
  snapshot(
    current: ReadonlyMap<string, KubeObject>,
    revision: number,
    oldest: number,
  ): ReadonlyMap<string, KubeObject> | undefined {
    const taken = this.events.findLast((event) => event.revision <= revision)?.revision ?? this.floor;
    if (taken > revision || taken < oldest) return undefined;
    const objects = new Map(current);
    for (const { object, previous } of this.after(revision).toReversed()) {
      if (previous === undefined) objects.delete(this.keyOf(object));
      else objects.set(this.keyOf(object), previous);
    }
    return objects;
  }
}
