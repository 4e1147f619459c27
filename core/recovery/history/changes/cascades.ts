/** Groups the changes that follow from another change. */
import type { HistoryChange, HistoryEntry } from "../../../contract/backups/history.ts";
import { DEFINITIONS } from "../../backup/index.ts";
import type { Facts } from "./facts.ts";

/** A Deployment's default progress deadline. Later changes to what an object owns have other causes. */
const ROLLOUT_MS = 10 * 60_000;
/** A ReplicaSet creates and deletes its Pods as soon as it is scaled. */
const SCALING_MS = 10_000;
const ROLLOUT_REVISIONS = 100;
/** A person's change to an owned object is not a consequence. */
const COMMAND_LINE = /^(kubectl|helm|oc$|k9s)/;

interface Entry extends HistoryEntry {
  readonly cascade: HistoryChange[];
}

interface LastChange {
  readonly change: HistoryChange;
  /** the entry that lists it */
  readonly entry: Entry;
  /** It was a part of the object's deletion. */
  readonly isDeleted: boolean;
}

export const isDeletion = ({ change }: HistoryChange): boolean => change === "deleting" || change === "deleted";

export class Cascades {
  readonly entries: Entry[] = [];
  /** by UID */
  private readonly byObject = new Map<string, LastChange>();
  /** by "RESOURCE/NAME", the namespaces and definitions that are being deleted */
  private readonly containers = new Map<string, Entry>();

  /** @param facts of the object after the change, or before its deletion */
  add(change: HistoryChange, facts: Facts | undefined): void {
    const cause = this.causeOf(change, facts);
    const entry = cause ?? { ...change, cascade: [] };
    if (cause === undefined) this.entries.push(entry);
    else cause.cascade.push(change);
    if (facts?.uid)
      this.byObject.set(facts.uid, { change, entry, isDeleted: isDeletion(change) || facts.isTerminating });
    if (change.resource !== "namespaces" && change.resource !== DEFINITIONS) return;
    const id = `${change.resource}/${change.name}`;
    if (change.change === "deleting") this.containers.set(id, entry);
    else if (change.change === "deleted") this.containers.delete(id);
  }

  private causeOf(change: HistoryChange, facts: Facts | undefined): Entry | undefined {
    const last = this.entries.at(-1);
    if (last?.revision === change.revision && isDeletion(last) && isDeletion(change)) return last;
    if (COMMAND_LINE.test(change.manager)) return undefined;
    const container =
      this.containers.get(`namespaces/${change.namespace}`) ?? this.containers.get(`${DEFINITIONS}/${change.resource}`);
    if (container !== undefined || facts === undefined) return container;
    const own = this.byObject.get(facts.uid);
    if (own?.isDeleted === true) return own.entry;
    // Such as the scheduling of a new Pod.
    const isNew = own?.change.change === "created" && isWithin(SCALING_MS, own.change, change);
    if (isNew && facts.owners.length > 0 && change.change === "changed") return own.entry;
    return facts.owners
      .map((uid) => this.byObject.get(uid))
      .find((owner) => owner !== undefined && followsFrom(owner, change))?.entry;
  }
}

function followsFrom(owner: LastChange, change: HistoryChange): boolean {
  if (owner.isDeleted) return true;
  // A new object deletes nothing that it owns.
  if (isDeletion(change) && owner.change.change === "created") return false;
  return owner.change.resource === "replicasets.apps"
    ? isWithin(SCALING_MS, owner.change, change)
    : isWithin(ROLLOUT_MS, owner.entry, change);
}

function isWithin(ms: number, first: HistoryChange, later: HistoryChange): boolean {
  if (first.time === null || later.time === null) return later.revision - first.revision <= ROLLOUT_REVISIONS;
  return Date.parse(later.time.estimate) - Date.parse(first.time.estimate) <= ms;
}
