/**
 * Turns requests into a short list of who did what. A chain is a request with the writes that it caused (causes.ts). The
 * list has the chains of the last command, and those that have gone on since. Time never puts a write into a chain.
 */
import { isSystemNamespace } from "../../../base/text/system-namespace.ts";
import { STEPS_MAX, type Story, type StoryStep } from "../../../contract/control-plane/workloads.ts";
import { type Deed, workDoneBy, workLeftBy } from "./causes.ts";
import { type Link, stepKey, stepsOf, type StoryRequest } from "./story-steps.ts";
import { type Effect, FOLLOWED_KINDS, objectKey, type Write } from "./workloads.ts";

export interface StoryFacts {
  readonly writeAt: (revision: number) => Write | undefined;
  readonly kindOf: (plural: string) => string;
  /** etcd's leader, and the members that have this revision now */
  readonly replicationOf: (revision: number) => StoryStep["replication"];
  readonly isStepping: () => boolean;
}

interface Entry {
  request: StoryRequest;
  /** ascending */
  readonly number: number;
  readonly kind: string;
  /** for a client's request: the number of its command's first request */
  readonly command: number | undefined;
  /** In step mode, a pause ends no list. */
  readonly isStepped: boolean;
  write?: Write | undefined;
  replication?: StoryStep["replication"];
}

interface List {
  readonly id: number;
  readonly chains: Set<Link[]>;
  /** The chains that began in this list, by the key of their first step. */
  readonly begun: Map<string, Link[]>;
  /** of its command; none if the components acted on their own */
  readonly own: Entry[];
  /** when it last got a step; wall ms */
  lastAt: number;
}

/** A chain that begins or goes on after such a pause gets a new list. */
const QUIET_MS = 20_000;
/** Requests of a client without a session that are this close together are one command. */
const SAME_COMMAND_MS = 1000;
/** A member that gets a write later than this has caught up, and was not part of the majority. */
const REPLICATION_MS = 1500;
/** A write that arrives this long after another, and has no later revision, shows that etcd was restored. */
const RESTORE_MS = 10_000;
/** Of one list, and again of the time before it. */
const REQUESTS_MAX = 4000;
const READS: ReadonlySet<string> = new Set(["get", "list", "watch"]);
/** What components write beside their work. */
const BOOKKEEPING =
  /^(events|leases|endpoints|endpointslices|controllerrevisions|serviceaccounts|certificatesigningrequests|\w+reviews)(\/|$)/;

const isClient = ({ path }: StoryRequest): boolean => path[0]?.name === "client";
/** kubectl apply first reads what it is about to create. */
const isFailure = ({ outcome, verb, code }: StoryRequest): boolean =>
  outcome !== "done" && !(READS.has(verb) && code === 404);
const isRead = (request: StoryRequest): boolean => READS.has(request.verb) && !isFailure(request);
const hasFailed = ({ own }: List): boolean => own.some(({ request }) => isFailure(request));

/** @returns undefined for bookkeeping */
function effectOf({ request, write }: Entry): Effect | undefined {
  const { verb, resource, outcome, code, path } = request;
  if (write?.effect !== undefined) return write.effect;
  if (resource === "pods/eviction") return { action: "evict" };
  const isWhole = !resource.includes("/");
  const action = READS.has(verb)
    ? "read"
    : verb.startsWith("delete")
      ? "delete"
      : verb === "create" && isWhole
        ? "create"
        : "update";
  if (isClient(request)) return { action };
  // Controllers meet conflicts all the time, but a quota or a webhook that refuses them is news.
  if (action === "update" || (outcome !== "done" && (outcome !== "refused" || code === 404 || code === 409)))
    return undefined;
  return { action: action === "delete" && path[0]?.name === "kubelet" ? "remove" : action };
}

/** Several API servers report in batches of their own, but revisions give the true order. */
function inOrder(entries: readonly Entry[]): Entry[] {
  const writes = entries
    .filter(({ request }) => request.revision > 0)
    .sort((a, b) => b.request.revision - a.request.revision);
  return entries.map((entry) => (entry.request.revision > 0 ? writes.pop()! : entry));
}

/** Follows the causes from the oldest entry on, because a cause can be reported after its effect. */
function lastList(entries: readonly Entry[]): List | undefined {
  /** by the keys of causes.ts: the chain that has left work there last, and at which revision */
  const work = new Map<string, { readonly chain: Link[]; readonly revision: number }>();
  let list: List | undefined;
  const listFrom = (id: number): List => ({ id, chains: new Set(), begun: new Map(), own: [], lastAt: -Infinity });
  for (const entry of inOrder(entries)) {
    const { request, kind, write, command, replication } = entry;
    const { path, controller, namespace, name, revision, at } = request;
    // What a controller does after its workload has reached the desired state has another cause.
    if (write?.completes === true) work.delete(write.object);
    const effect = effectOf(entry);
    if (effect === undefined) continue;
    const link: Link = { request, kind, effect, replication };
    const deed: Deed = { actor: path[0]!.name, controller, action: effect.action, kind, namespace, name, write };
    const causes = command === undefined ? workDoneBy(deed).flatMap((key) => work.get(key) ?? []) : [];
    const cause = causes.sort((a, b) => b.revision - a.revision)[0]?.chain;
    let isListed = true;
    if (command !== undefined) {
      if (list === undefined || list.id !== command) list = listFrom(command);
      list.own.push(entry);
    } else if (isSystemNamespace(namespace) && cause?.[0]!.request.namespace !== namespace) continue;
    else if (list === undefined) list = listFrom(entry.number);
    else if (at - list.lastAt > QUIET_MS && !entry.isStepped && !(cause !== undefined && list.chains.has(cause))) {
      // A refusal stays until the next command. A controller that is refused tries again and again.
      isListed = !hasFailed(list) && request.outcome === "done";
      if (isListed) list = listFrom(entry.number);
    }
    const chain = cause ?? (isListed ? list.begun.get(stepKey(link)) : undefined) ?? [];
    if (isListed) {
      if (cause === undefined) list.begun.set(stepKey(link), chain);
      list.chains.add(chain);
      list.lastAt = Math.max(list.lastAt, at);
    }
    chain.push(link);
    if (revision > 0) for (const key of workLeftBy(deed)) work.set(key, { chain, revision });
  }
  return list;
}

export class Stories {
  private count = 0;
  private entries: Entry[] = [];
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
    this.forgetIfRestored(request);
    this.undecided.push(this.entryOf(request, undefined));
    return true;
  }

  /** @param now wall ms @returns `isSettled` is false if a later call may know more, even without a new request */
  tell(now: number): { readonly story: Story | null; readonly isSettled: boolean } {
    const isFresh = ({ request }: Entry): boolean => request.revision > 0 && now - request.at < REPLICATION_MS;
    for (const entry of [...this.entries, ...this.undecided]) {
      const { kind, request } = entry;
      if (request.revision === 0) continue;
      if (entry.replication === undefined || isFresh(entry))
        entry.replication = this.facts.replicationOf(request.revision);
      const write = this.facts.writeAt(request.revision);
      // After a restore, a revision can stand for an earlier write of another object.
      if (write?.object === objectKey(kind, request.namespace, request.name)) entry.write ??= write;
    }
    // The lab's own watch may see a write after the API server has reported it.
    const waits = (entry: Entry): boolean =>
      entry.write === undefined && FOLLOWED_KINDS.has(entry.kind) && isFresh(entry);
    for (const entry of this.undecided)
      if (!waits(entry) && (effectOf(entry) !== undefined || entry.write?.completes === true)) this.entries.push(entry);
    this.undecided = this.undecided.filter(waits);
    const list = lastList(this.entries);
    const start = Math.max(
      0,
      this.entries.findIndex(({ number, command }) => (command ?? number) === list?.id),
    );
    this.entries = this.entries.slice(Math.max(0, start - REQUESTS_MAX), start + REQUESTS_MAX);
    const isSettled = this.undecided.length === 0 && !this.entries.some(isFresh);
    if (list === undefined) return { story: null, isSettled };
    const firstRevision = ([first]: Link[]): number => first!.request.revision || Number.MAX_SAFE_INTEGER;
    const chains = [...list.chains].sort((a, b) => firstRevision(a) - firstRevision(b)).map(stepsOf);
    // A long chain must not push the others out of the list.
    while (chains.flat().length > STEPS_MAX) chains.reduce((a, b) => (b.length >= a.length ? b : a)).pop();
    return { story: { id: list.id, command: list.own[0]?.request.command ?? "", steps: chains.flat() }, isSettled };
  }

  private addCommand(request: StoryRequest): boolean {
    this.forgetIfRestored(request);
    const last = this.entries.findLast(({ command }) => command !== undefined);
    const own = this.entries.filter(({ command }) => command !== undefined && command === last?.command);
    // A client that gives up has also been seen waiting in the API server.
    const isSame = ({ request: { id, outcome, verb, resource, session } }: Entry): boolean =>
      id !== "" && request.id !== ""
        ? id === request.id
        : outcome !== "done" &&
          request.outcome !== "done" &&
          [verb, resource, session].join() === [request.verb, request.resource, request.session].join();
    const known = own.findLast(isSame);
    if (known !== undefined) {
      if (request.id !== "") known.request = request;
      else if (known.request.outcome === "waiting") known.request = { ...known.request, outcome: "failed" };
      return true;
    }
    const continues =
      last !== undefined &&
      (request.session === ""
        ? request.at - last.request.at < SAME_COMMAND_MS
        : request.session === last.request.session);
    if (isRead(request)) {
      // People look at the result with kubectl get, and the story must stay meanwhile.
      const list = lastList(this.entries);
      const hasWrite = [...(list?.chains ?? [])].flat().some((link) => link.request.revision > 0);
      // An API server reports in batches, so its read can arrive after the failure of the next command.
      const lag = (last?.request.at ?? -Infinity) - request.at;
      const isOvertaken = lag > 0 && lag < SAME_COMMAND_MS;
      if (continues || isOvertaken || (hasWrite && !hasFailed(list!))) return false;
    }
    // The reads of a command that goes on to write are not worth a step, and an earlier read has caused nothing.
    this.entries = this.entries.filter((entry) => !isRead(entry.request));
    this.entries.push(this.entryOf(request, continues ? last.command : this.count + 1));
    return true;
  }

  /** A restore has undone the earlier writes, so they are the cause of nothing. */
  private forgetIfRestored({ revision, at }: StoryRequest): void {
    if (
      revision > 0 &&
      this.entries.some(({ request }) => request.revision >= revision && at - request.at > RESTORE_MS)
    )
      this.forget();
  }

  private entryOf(request: StoryRequest, command: number | undefined): Entry {
    const kind = this.facts.kindOf(request.resource.split("/")[0]!);
    return { request, number: ++this.count, kind, command, isStepped: this.facts.isStepping() };
  }
}
