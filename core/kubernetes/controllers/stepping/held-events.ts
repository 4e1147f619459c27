/** The watch events that step mode holds before a component's caches. The events of one object stay in order. */
import type { HeldEventFact, ObjectLabel } from "../../../base/probe/step-facts.ts";
import type { KubeObject } from "../../schema/index.ts";
import type { WatchEvent } from "./relevance.ts";

export interface PendingEvent extends WatchEvent {
  /** updates the cache */
  readonly apply: () => void;
}

export interface HeldEvent extends PendingEvent {
  readonly fact: HeldEventFact;
  /** later events of the object that are not held themselves, but must not overtake this event */
  readonly followers: PendingEvent[];
}

export const labelOf = ({ kind, metadata }: KubeObject): ObjectLabel => ({
  kind,
  namespace: metadata.namespace ?? "",
  name: metadata.name ?? metadata.generateName ?? "",
});

export class HeldEvents {
  private events: HeldEvent[] = [];

  get all(): readonly HeldEvent[] {
    return this.events;
  }

  hold(event: PendingEvent, at: number): void {
    const revision = Number(event.object.metadata.resourceVersion);
    const fact = { key: `${event.plural}/${revision}`, at, type: event.type, object: labelOf(event.object), revision };
    this.events.push({ ...event, fact, followers: [] });
  }

  /** The last held event of the same object. */
  lastOf({ plural, object: { metadata } }: Omit<WatchEvent, "type">): HeldEvent | undefined {
    return this.events.findLast(
      ({ plural: other, fact: { object } }) =>
        other === plural && object.name === metadata.name && object.namespace === (metadata.namespace ?? ""),
    );
  }

  /** Whether a write of this object at this revision has not reached the cache. */
  hides(uid: string, revision: number): boolean {
    return this.events.some(({ object, fact }) => object.metadata.uid === uid && fact.revision <= revision);
  }

  /** Applies the chosen events to the cache, in order. @returns those events */
  release(isChosen: (event: HeldEvent, index: number) => boolean): HeldEvent[] {
    const chosen = this.events.filter(isChosen);
    this.events = this.events.filter((event) => !chosen.includes(event));
    for (const event of chosen) for (const { apply } of [event, ...event.followers]) apply();
    return chosen;
  }
}
