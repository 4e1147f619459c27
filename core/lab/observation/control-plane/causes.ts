/**
 * Why a component wrote an object. Each write leaves work under some keys, and each write of a component answers to some
 * keys. Its cause is the latest earlier write that left work under one of them. Pure.
 */
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import type { StoryStep } from "../../../contract/control-plane/workloads.ts";
import { objectKey, type Write } from "./workloads.ts";

export interface Deed {
  readonly actor: Endpoint["name"];
  readonly controller: string;
  readonly action: StoryStep["action"];
  readonly kind: string;
  readonly namespace: string;
  readonly name: string;
  /** undefined for a kind that the lab does not follow */
  readonly write: Write | undefined;
}

/** A DaemonSet reacts to every node. */
const ANY_NODE = "any node";
/** The scheduler preempts for the pod that it has just found no node for. */
const UNSCHEDULABLE = "unschedulable pod";
const roomOn = (node = ""): string => `room on ${node}`;
/** They delete a pod because of its node, whatever its owner wants. */
const NODE_CONTROLLERS = /^(taint-eviction-controller|node-controller|pod-garbage-collector)$/;

/** The keys under which a successful write leaves work for the components. */
export function workLeftBy({ action, kind, namespace, name, write }: Deed): string[] {
  const own = objectKey(kind, namespace, name);
  if (kind === "Node") return [own, ANY_NODE, roomOn(name)];
  if (action === "delete" || action === "evict")
    // The owner replaces the object, and a pending pod can take its room.
    return [own, write?.owner ?? "", kind === "Pod" ? roomOn(write?.node) : ""].filter((key) => key !== "");
  if (action === "remove") return [roomOn(write?.node)];
  if (action === "leave") return [own, UNSCHEDULABLE];
  // A new label starts no rollout and no pod.
  return action === "update" && write !== undefined && !write.changesSpec ? [] : [own];
}

/** The keys whose work a component's write can be. */
export function workDoneBy({ actor, controller, action, kind, namespace, name, write }: Deed): string[] {
  const own = objectKey(kind, namespace, name);
  const owners = [write?.owner ?? "", write?.owner.startsWith("DaemonSet ") === true ? ANY_NODE : ""];
  switch (action) {
    case "create":
      return owners;
    case "scale":
      return [own, ...owners];
    case "bind":
      return write?.wasUnschedulable === true ? [own, roomOn(write.node)] : [own];
    case "delete":
      if (actor === "kube-scheduler") return [UNSCHEDULABLE];
      if (controller === "namespace-controller") return [objectKey("Namespace", "", namespace)];
      return NODE_CONTROLLERS.test(controller) ? [objectKey("Node", "", write?.node ?? "")] : owners;
    case "lose":
      return [];
    default:
      return [own];
  }
}
