/**
 * Kubernetes events for the timeline: components that start, exit or become leader, nodes that become NotReady, and
 * evicted pods.
 */
import type { RequestFact } from "../../base/probe/apiserver-channel.ts";
import { LEADS, COMPONENT_LABELS } from "../../contract/control-plane/components.ts";
import { isComponent, type ComponentView, type ServiceView } from "../../contract/members/state.ts";
import type { TimelineEvent } from "../../contract/timeline/state.ts";
import type { TimelineNote } from "./observation.ts";

/** A unit that has exited and is waiting for its restart is "activating". */
const statusOf = (part: ServiceView | undefined): ServiceView["active"] =>
  part?.active === "activating"
    ? part.detail === "auto-restart"
      ? "failed"
      : "inactive"
    : (part?.active ?? "inactive");

/** A failed component counts as recovered after it has run for this long. */
export const STEADY_MS = 3000;

export class ComponentEvents {
  /** the last reported state of each component */
  private readonly reported = new Map<string, ComponentView>();
  /** for components that had failed: when they started running again */
  private readonly trying = new Map<string, number>();

  /** Whether `of` must be called again after STEADY_MS, even if nothing changes. */
  get waits(): boolean {
    return this.trying.size > 0;
  }

  /** Returns the new events. A crash loop is reported as one failure. */
  of(services: readonly ServiceView[], now: number): TimelineNote[] {
    const parts = new Map(services.filter(isComponent).map((part) => [`${part.host}/${part.name}`, part]));
    for (const [name, part] of this.reported) if (!parts.has(name)) parts.set(name, { ...part, active: "inactive" });
    return [...parts].flatMap(([name, part]) => {
      const was = this.reported.get(name);
      const since = this.trying.get(name) ?? now;
      this.trying.delete(name);
      if (statusOf(was) === "failed" && part.active === "activating") return [];
      if (statusOf(was) === "failed" && part.active === "active" && part.detail !== LEADS && now - since < STEADY_MS) {
        this.trying.set(name, since);
        return [];
      }
      this.reported.set(name, part);
      return turned(was, part) ?? [];
    });
  }
}

function turned(was: ServiceView | undefined, part: ComponentView): TimelineNote | undefined {
  const note = (text: string, tone: TimelineNote["tone"], what: TimelineEvent["what"]): TimelineNote => ({
    host: part.host,
    kind: "service",
    text: `the ${COMPONENT_LABELS[part.name]} ${text}`,
    tone,
    what,
    peer: part.name,
  });
  const [from, to] = [statusOf(was), statusOf(part)];
  const led = from === "active" && was?.detail === LEADS;
  if (to === "active" && part.detail === LEADS && !led) return note("acquired the leader lease", "good", "part-leads");
  // the kubelet's first restart has no backoff
  if (to === "active" && led && part.detail !== LEADS)
    return note("lost the leader lease and was restarted", "bad", "part-down");
  if (from === to) return undefined;
  if (to === "active") return note("is running", "plain", "");
  if (to === "failed")
    return note(
      part.pod === true ? `failed with ${part.detail}` : `failed: see journalctl -u ${part.name}`,
      "bad",
      "part-down",
    );
  return from === "active" ? note("stopped", "warn", "part-down") : undefined;
}

const NODE_CONTROLLER = /(^|:)(node|taint-eviction)-controller$/;

/** Derives node and pod events from the requests that the API servers have served. */
export class NodeEvents {
  private readonly lost = new Set<string>();

  of({
    resource,
    subresource,
    verb,
    user,
    agent,
    name,
    namespace,
    code,
    reason,
  }: RequestFact): TimelineNote | undefined {
    if (code >= 300 || reason !== "") return undefined;
    const note = (
      host: string,
      text: string,
      tone: TimelineNote["tone"],
      what: TimelineEvent["what"],
    ): TimelineNote => ({
      host,
      kind: "service",
      text,
      tone,
      what,
    });
    const byController = NODE_CONTROLLER.test(user) || NODE_CONTROLLER.test(agent);
    if (resource === "pods" && subresource === "eviction")
      return note("", `pod ${namespace}/${name} was evicted on request`, "plain", "");
    if (resource === "pods" && verb === "delete" && byController)
      return note("", `pod ${namespace}/${name} was evicted because of a node taint`, "warn", "evicted");
    if (resource !== "nodes" || subresource !== "status" || (verb !== "update" && verb !== "patch")) return undefined;
    if (!byController)
      return this.lost.delete(name) ? note(name, `node ${name} is reporting its status again`, "good", "") : undefined;
    this.lost.add(name);
    return note(name, `node ${name} is NotReady: its kubelet has not renewed its lease`, "bad", "node-lost");
  }
}
