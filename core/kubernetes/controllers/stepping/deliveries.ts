/**
 * Attributes a component's work to the delivered events. The controllers reconcile all objects after each change, so an
 * event lists only the reconciliations that wrote something, and those of its object or its owner.
 */
import type { DeliveryFact, Reconciliation } from "../../../base/probe/step-facts.ts";
import type { KubeObject } from "../../schema/index.ts";
import { type HeldEvent, labelOf } from "./held-events.ts";

const DELIVERIES_MAX = 20;
/** Of one delivery, and of one reconciliation: deleting a namespace can cause thousands. */
const ROWS_MAX = 50;

/** The object that a controller reconciles. */
export interface Subject {
  readonly controller: string;
  readonly object: KubeObject;
}

export interface Delivery {
  readonly event: HeldEvent;
  /** by `keyOf` */
  readonly reconciliations: Map<string, Reconciliation>;
  /** the keys of the subjects that have made a comparison since the event arrived */
  readonly compared: Set<string>;
  done: boolean;
}

export const keyOf = ({ controller, object }: Subject): string =>
  `${controller} ${Object.values(labelOf(object)).join(" ")}`;

const owns = (owner: KubeObject, { metadata }: KubeObject): boolean =>
  metadata.ownerReferences?.some(({ uid }) => uid === owner.metadata.uid) === true;

/** A controller watches its own objects and their dependents, but not their owners. */
const wakes = (changed: KubeObject, reconciled: KubeObject): boolean =>
  changed.metadata.uid === reconciled.metadata.uid || owns(reconciled, changed);

const areRelated = (a: KubeObject, b: KubeObject): boolean => wakes(a, b) || owns(a, b);

export class Deliveries {
  private latest: Delivery[] = [];
  private readonly changed = new Set<Delivery>();
  /** the last comparison of each subject, because only a write shows that an unrelated subject belongs in the list */
  private readonly comparisons = new Map<string, Reconciliation["compared"]>();

  begin(event: HeldEvent): Delivery {
    const delivery: Delivery = { event, reconciliations: new Map(), compared: new Set(), done: false };
    this.latest = [...this.latest, delivery].slice(-DELIVERIES_MAX);
    this.changed.add(delivery);
    return delivery;
  }

  end(delivery: Delivery): void {
    delivery.done = true;
    this.changed.add(delivery);
  }

  compared(subject: Subject, compared: Reconciliation["compared"]): void {
    this.comparisons.set(keyOf(subject), compared);
    const delivery = this.latest.findLast(({ event, done }) => !done && wakes(event.object, subject.object));
    if (delivery === undefined) return;
    // the comparison that led to the writes stays, but a write can also precede it, as the release of a pod does
    const isFirst = !delivery.compared.has(keyOf(subject));
    delivery.compared.add(keyOf(subject));
    this.update(delivery, subject, (was) => (isFirst || was.writes.length === 0 ? { ...was, compared } : was));
  }

  /** A write after the last delivery is done, as a timer causes it, belongs to the last event of its subject. */
  wrote(subject: Subject, write: Reconciliation["writes"][number]): void {
    const open = this.latest.filter(({ done }) => !done);
    const delivery =
      (open.length > 0 ? open : this.latest).findLast(({ event }) => areRelated(event.object, subject.object)) ??
      // an unrelated write that fails is a retry, which every sync repeats
      (write.error === "" ? open.at(-1) : undefined);
    if (delivery !== undefined)
      this.update(delivery, subject, (was) => ({ ...was, writes: [...was.writes, write].slice(0, ROWS_MAX) }));
  }

  get hasChanges(): boolean {
    return this.changed.size > 0;
  }

  takeChanges(): DeliveryFact[] {
    const facts = [...this.changed].map(({ event, reconciliations, done }) => ({
      event: event.fact,
      reconciliations: [...reconciliations.values()],
      done,
    }));
    this.changed.clear();
    return facts;
  }

  private update(delivery: Delivery, subject: Subject, change: (was: Reconciliation) => Reconciliation): void {
    const [key, { reconciliations }] = [keyOf(subject), delivery];
    if (!reconciliations.has(key) && reconciliations.size >= ROWS_MAX) return;
    const compared = this.comparisons.get(key) ?? [];
    const first = { controller: subject.controller, object: labelOf(subject.object), compared, writes: [] };
    reconciliations.set(key, change(reconciliations.get(key) ?? first));
    this.changed.add(delivery);
  }
}
