/**
 * Which watch events step mode holds. It holds an event that can give its component work, and lets bookkeeping pass:
 * Leases, node heartbeats, and the echo of a status that the component has written itself. Pure.
 */
import type { KubeObject } from "../../schema/index.ts";
import { listAt, sameJson, textAt } from "../../server/objects/kube-object.ts";
import { isMirror } from "../../server/registry/strategies.ts";
import { controllerOf } from "../pods.ts";

export interface WatchEvent {
  readonly plural: string;
  readonly type: "ADDED" | "MODIFIED" | "DELETED";
  readonly object: KubeObject;
}

/** @param before the version that the previous event of the object had */
export type Relevance = (event: WatchEvent, before: KubeObject | undefined) => boolean;

/** The controller manager creates these for its own controllers, when each first needs them. */
const CREDENTIALS = ["serviceaccounts", "secrets", "configmaps"];

/** What was asked for. A node's conditions count too, without the times of its heartbeats. */
function intentOf({ status, metadata, ...rest }: KubeObject, plural: string): unknown {
  const { labels, finalizers, ownerReferences, deletionTimestamp } = metadata;
  const conditions = plural === "nodes" ? listAt(status, "conditions").map((one) => textAt(one, "status")) : [];
  return [rest, labels ?? {}, finalizers ?? [], ownerReferences ?? [], deletionTimestamp ?? "", conditions];
}

const changesIntent: Relevance = ({ plural, type, object }, before) =>
  type !== "MODIFIED" || before === undefined || !sameJson(intentOf(before, plural), intentOf(object, plural));

/** The status of a pod or of a dependent is the input of another controller. */
export const concernsManager: Relevance = (event, before) => {
  const { plural, object } = event;
  if (plural === "leases" || (CREDENTIALS.includes(plural) && object.metadata.namespace === "kube-system"))
    return false;
  if (plural === "pods") return !isMirror(object);
  return controllerOf(object) !== undefined || changesIntent(event, before);
};

/** A pod that has a node matters again when its deletion frees room. */
export const concernsScheduler: Relevance = (event, before) =>
  event.plural === "pods" && textAt(event.object, "spec.nodeName") !== ""
    ? event.type === "DELETED" && !isMirror(event.object)
    : changesIntent(event, before);

/** The kubelet itself completes the deletion of a pod. */
export const concernsKubelet =
  (node: string): Relevance =>
  (event, before) =>
    event.plural === "pods" &&
    textAt(event.object, "spec.nodeName") === node &&
    !isMirror(event.object) &&
    (event.type === "DELETED"
      ? before?.metadata.deletionTimestamp === undefined
      : event.object.metadata.deletionGracePeriodSeconds !== 0 && changesIntent(event, before));
