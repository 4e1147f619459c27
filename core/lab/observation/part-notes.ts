/** Kubernetes' share of the timeline: parts that begin, end and lead, nodes that are given up, pods that are evicted. */
import type { RequestFact } from "../../base/probe/apiserver-channel.ts";
import { isPart, LEADS, PART_WORDS, type PartView } from "../../contract/parts.ts";
import type { ServiceView, TimelineEvent } from "../../contract/state.ts";
import type { Note } from "./observation.ts";

/** A unit that ended and waits to be started again is "activating". */
const standing = (part: ServiceView | undefined): ServiceView["active"] =>
  part?.active === "activating"
    ? part.detail === "auto-restart"
      ? "failed"
      : "inactive"
    : (part?.active ?? "inactive");

/** A part that has failed is taken to run again when it has not failed anew for so long. */
export const STEADY_MS = 3000;

export class PartNotes {
  /** as each was last told of */
  private readonly told = new Map<string, PartView>();
  /** of those that had failed: since when they run */
  private readonly trying = new Map<string, number>();

  /** It is to be asked again after STEADY_MS, whether or not anything changes. */
  get waits(): boolean {
    return this.trying.size > 0;
  }

  /** A part that is started again and again has failed once. */
  of(services: readonly ServiceView[], now: number): Note[] {
    const parts = new Map(services.filter(isPart).map((part) => [`${part.host}/${part.name}`, part]));
    for (const [name, part] of this.told) if (!parts.has(name)) parts.set(name, { ...part, active: "inactive" });
    return [...parts].flatMap(([name, part]) => {
      const was = this.told.get(name);
      const since = this.trying.get(name) ?? now;
      this.trying.delete(name);
      if (standing(was) === "failed" && part.active === "activating") return [];
      if (standing(was) === "failed" && part.active === "active" && part.detail !== LEADS && now - since < STEADY_MS) {
        this.trying.set(name, since);
        return [];
      }
      this.told.set(name, part);
      return turned(was, part) ?? [];
    });
  }
}

function turned(was: ServiceView | undefined, part: PartView): Note | undefined {
  const note = (words: string, tone: Note["tone"], what: TimelineEvent["what"]): Note => ({
    host: part.host,
    kind: "service",
    text: `the ${PART_WORDS[part.name]} ${words}`,
    tone,
    what,
    peer: part.name,
  });
  const [from, to] = [standing(was), standing(part)];
  const led = from === "active" && was?.detail === LEADS;
  if (to === "active" && part.detail === LEADS && !led)
    return note("has taken the lease, and works", "good", "part-leads");
  // a kubelet starts it anew at once, the first time
  if (to === "active" && led && part.detail !== LEADS)
    return note("has lost the lease, and was started anew", "bad", "part-down");
  if (from === to) return undefined;
  if (to === "active") return note("runs", "plain", "");
  if (to === "failed")
    return note(
      part.pod === true ? `has failed with ${part.detail}` : `has failed: see journalctl -u ${part.name}`,
      "bad",
      "part-down",
    );
  return from === "active" ? note("has ended", "warn", "part-down") : undefined;
}

const NODE_CONTROLLER = /(^|:)(node|taint-eviction)-controller$/;

/** What the requests that API servers have served mean for nodes and their pods. */
export class NodeNotes {
  private readonly lost = new Set<string>();

  of({ resource, subresource, verb, user, agent, name, namespace, code, reason }: RequestFact): Note | undefined {
    if (code >= 300 || reason !== "") return undefined;
    const note = (host: string, text: string, tone: Note["tone"], what: TimelineEvent["what"]): Note => ({
      host,
      kind: "service",
      text,
      tone,
      what,
    });
    const byController = NODE_CONTROLLER.test(user) || NODE_CONTROLLER.test(agent);
    if (resource === "pods" && subresource === "eviction")
      return note("", `pod ${namespace}/${name} is evicted, as was asked`, "plain", "");
    if (resource === "pods" && verb === "delete" && byController)
      return note("", `pod ${namespace}/${name} is evicted by a taint of its node`, "warn", "evicted");
    if (resource !== "nodes" || subresource !== "status" || (verb !== "update" && verb !== "patch")) return undefined;
    if (!byController)
      return this.lost.delete(name) ? note(name, `node ${name} is heard of again`, "good", "") : undefined;
    this.lost.add(name);
    return note(name, `node ${name} is NotReady: its kubelet has not renewed its lease`, "bad", "node-lost");
  }
}
