/** Turns the requests that followed a command into a short list of who did what. */
import type { RequestDetail } from "../../../base/probe/traffic-facts.ts";
import { isSystemNamespace } from "../../../base/text/system-namespace.ts";
import type { Endpoint } from "../../../contract/control-plane/endpoint.ts";
import { NAMES_MAX, STEPS_MAX, type Story, type StoryStep } from "../../../contract/control-plane/workloads.ts";
import { endpointKey } from "./connections.ts";
import type { Effect } from "./workloads.ts";

export interface StoryRequest extends RequestDetail {
  /** the host of the API server, and its number for the request; "" if no API server has seen it */
  readonly id: string;
  /** wall ms */
  readonly at: number;
  readonly path: readonly Endpoint[];
  readonly verb: string;
  /** plural, with any subresource */
  readonly resource: string;
  readonly name: string;
  readonly outcome: StoryStep["outcome"];
  readonly revision: number;
}

export interface StoryFacts {
  readonly effectAt: (revision: number) => Effect | undefined;
  readonly kindOf: (plural: string) => string;
  /** etcd's leader, and the members that have this revision now */
  readonly replicationOf: (revision: number) => StoryStep["replication"];
  readonly isStepping: () => boolean;
}

interface Entry extends StoryRequest {
  replication?: StoryStep["replication"];
}

/** What the components do this much later is no longer the command's story. */
const QUIET_MS = 20_000;
/** Requests of a client without a session that are this close together are one command. */
const SAME_COMMAND_MS = 1000;
/** A member that gets a write later than this has caught up, and was not part of the majority. */
const REPLICATION_MS = 1500;
const REQUESTS_MAX = 1500;
const READS: ReadonlySet<string> = new Set(["get", "list", "watch"]);
/** What components write beside their work. */
const BOOKKEEPING =
  /^(events|leases|endpoints|endpointslices|controllerrevisions|serviceaccounts|certificatesigningrequests|\w+reviews)(\/|$)/;

const isClient = ({ path }: StoryRequest): boolean => path[0]?.name === "client";
/** kubectl apply first reads what it is about to create. */
const isFailure = ({ outcome, verb, code }: StoryRequest): boolean =>
  outcome !== "done" && !(READS.has(verb) && code === 404);

export class Stories {
  private id = 0;
  private entries: Entry[] = [];
  /** when it last got a step; wall ms */
  private lastAt = -Infinity;
  /** Requests of components, until their effects are known. */
  private undecided: Entry[] = [];

  constructor(private readonly facts: StoryFacts) {}

  forget(): void {
    this.entries = [];
    this.undecided = [];
  }

  /** @returns whether the story may have changed */
  add(request: StoryRequest): boolean {
    if (isClient(request)) return this.addCommand(request);
    if (READS.has(request.verb) || BOOKKEEPING.test(request.resource) || request.name === "kube-root-ca.crt")
      return false;
    // A kubelet reports its node's status every few seconds.
    if (request.path[0]?.name === "kubelet" && request.resource.startsWith("nodes")) return false;
    this.undecided.push({ ...request });
    return true;
  }

  /** @param now wall ms @returns `isSettled` is false if a later call may know more, even without a new request */
  tell(now: number): { readonly story: Story | null; readonly isSettled: boolean } {
    this.decide(now);
    const fresh = this.entries.filter(({ revision, at }) => revision > 0 && now - at < REPLICATION_MS);
    for (const entry of this.entries)
      if (entry.revision > 0 && (entry.replication === undefined || now - entry.at < REPLICATION_MS))
        entry.replication = this.facts.replicationOf(entry.revision);
    const first = this.entries.find(isClient);
    const steps = this.steps();
    return {
      story: steps.length === 0 ? null : { id: this.id, command: first?.command ?? "", steps },
      isSettled: fresh.length === 0 && this.undecided.length === 0,
    };
  }

  private addCommand(request: StoryRequest): boolean {
    const own = this.entries.filter(isClient);
    // A client that gives up has also been seen waiting in the API server.
    const isSame = ({ id, outcome, verb, resource }: StoryRequest): boolean =>
      id !== "" && request.id !== ""
        ? id === request.id
        : outcome !== "done" &&
          request.outcome !== "done" &&
          verb === request.verb &&
          resource === request.resource &&
          (outcome === "waiting" || request.at - this.lastAt < SAME_COMMAND_MS);
    const known = own.findLast(isSame);
    if (known !== undefined) {
      if (request.id !== "") this.entries[this.entries.indexOf(known)] = { ...request };
      this.lastAt = Math.max(this.lastAt, request.at);
      return true;
    }
    const last = own.at(-1);
    const continues =
      last !== undefined &&
      (request.session === "" ? request.at - last.at < SAME_COMMAND_MS : request.session === last.session);
    const isRead = READS.has(request.verb) && !isFailure(request);
    // People look at the result with kubectl get, and the story must stay meanwhile.
    if (
      isRead &&
      (continues || this.entries.some((entry) => entry.revision > 0)) &&
      (continues || !own.some(isFailure))
    )
      return false;
    if (!continues) this.begin();
    // The reads of a command that goes on to write are not worth a step.
    if (!isRead) this.entries = this.entries.filter((entry) => !READS.has(entry.verb) || isFailure(entry));
    this.append({ ...request });
    return true;
  }

  private begin(): void {
    this.id++;
    this.entries = [];
  }

  private append(entry: Entry): void {
    if (this.entries.length < REQUESTS_MAX) this.entries.push(entry);
    this.lastAt = Math.max(this.lastAt, entry.at);
  }

  /** The lab's own watch may see a write after the API server has reported it. */
  private decide(now: number): void {
    const waiting: Entry[] = [];
    for (const entry of this.undecided) {
      if (this.actionOf(entry) === undefined) {
        if (entry.revision > 0 && now - entry.at < REPLICATION_MS) waiting.push(entry);
        continue;
      }
      const own = this.entries.filter(isClient);
      if (isSystemNamespace(entry.namespace) && !own.some(({ namespace }) => namespace === entry.namespace)) continue;
      const isOver = entry.at - this.lastAt > QUIET_MS && !this.facts.isStepping();
      // A refusal stays until the next command. A controller that is refused tries again and again.
      if (isOver && (own.some(isFailure) || entry.outcome !== "done")) continue;
      if (isOver || this.entries.length === 0) this.begin();
      this.append(entry);
    }
    this.undecided = waiting;
  }

  /** @returns undefined for bookkeeping */
  private actionOf(entry: Entry): Effect | undefined {
    const { verb, resource, revision, outcome, code, path } = entry;
    const effect = this.facts.effectAt(revision);
    if (effect !== undefined) return effect;
    if (resource === "pods/eviction") return { action: "evict" };
    const isWhole = !resource.includes("/");
    const action = READS.has(verb)
      ? "read"
      : verb.startsWith("delete")
        ? "delete"
        : verb === "create" && isWhole
          ? "create"
          : "update";
    if (isClient(entry)) return { action };
    // Controllers meet conflicts all the time, but a quota or a webhook that refuses them is news.
    if (action === "update" || (outcome !== "done" && (outcome !== "refused" || code === 404 || code === 409)))
      return undefined;
    return { action: action === "delete" && path[0]?.name === "kubelet" ? "remove" : action };
  }

  private steps(): StoryStep[] {
    const steps: StoryStep[] = [];
    /** The steps that later requests can join. `counted` has all names, whereas a step lists at most NAMES_MAX. */
    const open = new Map<string, { readonly at: number; readonly counted: Set<string> }>();
    // Several API servers report in batches of their own, but revisions give the true order.
    const writes = this.entries.filter(({ revision }) => revision > 0).sort((a, b) => b.revision - a.revision);
    for (const entry of this.entries.map((one) => (one.revision > 0 ? writes.pop()! : one))) {
      const { path, controller, name, outcome, code, stage, replication } = entry;
      const effect = this.actionOf(entry) ?? { action: "update" };
      const kind = this.facts.kindOf(entry.resource.split("/")[0]!);
      // In a rollout, each round of scaling has pods of its own.
      if (effect.action === "scale") open.clear();
      const key = JSON.stringify([endpointKey(path[0]!), controller, effect.action, kind, outcome, code]);
      const { at, counted } = open.get(key) ?? { at: steps.length, counted: new Set(name === "" ? [] : [name]) };
      const step = steps[at];
      if (step !== undefined) {
        const isNew = outcome === "done" && !counted.has(name);
        counted.add(name);
        steps[at] = {
          ...step,
          ...(isNew && { count: step.count + 1, names: [...step.names, name].slice(0, NAMES_MAX) }),
          ...(effect.nodes && { nodes: [...new Set([...(step.nodes ?? []), ...effect.nodes])].sort() }),
        };
      } else if (steps.length < STEPS_MAX) {
        open.set(key, { at, counted });
        const refusal = outcome === "refused" && { code, ...(stage && { stage }) };
        steps.push({
          path,
          controller,
          ...effect,
          kind,
          names: name === "" ? [] : [name],
          count: 1,
          outcome,
          ...refusal,
          ...(replication && { replication }),
        });
      }
    }
    return steps;
  }
}
