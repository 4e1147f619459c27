/** The few facts of an object's version that describe a change. Keeping them lets each version be decoded once. */
import { createHash } from "node:crypto";
import type { InferredTime } from "../../../contract/backups/history.ts";
import type { KubeObject } from "../../../kubernetes/schema/index.ts";
import { jsonText } from "../../../kubernetes/schema/json-text.ts";
import { listAt, textAt } from "../../../kubernetes/server/objects/kube-object.ts";
import { LAST_APPLIED } from "../../backup/index.ts";

interface Manager {
  readonly name: string;
  readonly isStatus: boolean;
  /** NaN if it has none */
  readonly ms: number;
  /** equal while the manager has not written again */
  readonly id: string;
}

export interface Facts {
  readonly uid: string;
  readonly owners: readonly string[];
  readonly isTerminating: boolean;
  readonly managers: readonly Manager[];
  /** of everything but the status and what every write changes */
  readonly digest: string;
  /** whether the selectors match */
  readonly isSelected: boolean;
}

export function factsOf(object: KubeObject, isSelected: boolean): Facts {
  const { status: _status, metadata, ...content } = object;
  const { managedFields: _fields, resourceVersion: _version, annotations, ...identity } = metadata;
  const { [LAST_APPLIED]: _applied, ...notes } = annotations ?? {};
  return {
    uid: textAt(metadata, "uid"),
    owners: listAt(metadata, "ownerReferences").map((owner) => textAt(owner, "uid")),
    isTerminating: typeof metadata.deletionTimestamp === "string",
    managers: listAt(metadata, "managedFields").map((one) => {
      const parts = ["manager", "subresource", "time", "operation"].map((field) => textAt(one, field));
      return { name: parts[0]!, isStatus: parts[1] === "status", ms: Date.parse(parts[2]!), id: parts.join(" ") };
    }),
    digest: createHash("sha1")
      .update(jsonText([identity, notes, content]))
      .digest("base64"),
    isSelected,
  };
}

/**
 * The API server notes a manager's time only if that manager changed something, and only to the second.
 * @param before undefined if the object is new, or if its earlier version is not known
 * @returns undefined unless the entries show a single manager
 */
export function managerOf(after: Facts, before: Facts | undefined, time: InferredTime | null): Manager | undefined {
  const since = time?.earliest ? Date.parse(time.earliest) - 1000 : -Infinity;
  const found =
    before === undefined
      ? after.managers.filter(({ ms }) => ms >= since)
      : after.managers.filter(({ id }) => !before.managers.some((one) => one.id === id));
  const newest = found.filter(({ ms }) => !found.some((other) => other.ms > ms));
  return new Set(newest.map(({ name }) => name)).size === 1
    ? (newest.find(({ isStatus }) => !isStatus) ?? newest[0])
    : undefined;
}

/** Also a write that changes nothing, such as a re-encryption. A controller sets annotations through the status, such as a Deployment's revision. */
export function isStatusUpdate(after: Facts, before: Facts, manager: Manager | undefined): boolean {
  return after.digest === before.digest || manager?.isStatus === true;
}
