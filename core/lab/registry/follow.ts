/**
 * Traces the consequences of a command: the revisions that its requests created, the watchers that received them, and
 * the writes that controllers made in reaction. A controller's write counts only with evidence: its transaction
 * compared against a revision of the chain, its object's owner was last written by the chain, or it continues a deletion
 * of the chain. Pure.
 */
import { isDoneWrite, isFailure } from "../../contract/kubernetes/request-groups.ts";
import {
  type DeletionStep,
  type FollowedRequest,
  type KubeRequest,
  type ObjectName,
  requestName,
  type WrittenRevision,
} from "../../contract/kubernetes/state.ts";
import type { WatchCacheUpdate, WatchDelivery } from "./apiservers.ts";
import { contains, owns } from "./deletion-steps.ts";

const FOLLOWED_MAX = 250;
/** Requests that start more than this many ms after the command are attributed to it only if they continue a deletion. */
const SPAN_MS = 60_000;
/** Tolerance for timestamps, which are in whole ms. */
const SLACK_MS = 5;

export interface Records {
  /** all requests, in order of completion */
  readonly requests: readonly KubeRequest[];
  readonly heard: readonly WatchCacheUpdate[];
  readonly reported: readonly WatchDelivery[];
  /** the entry that created a revision by writing a key */
  entryOf(revision: number, key: string): WrittenRevision["entry"];
}

type Cause = Pick<FollowedRequest, "because"> & { readonly revision: number };

const nameOf = ({ group, resource, namespace, name }: ObjectName): string =>
  `${group}/${resource}/${namespace}/${name}`;

export function follow(names: readonly string[], known: Records): { requests: FollowedRequest[]; more: boolean } {
  const wanted = new Set(names);
  const roots = known.requests.filter((request) => wanted.has(requestName(request)));
  const begin = Math.min(...roots.map((request) => request.at));
  const end = Math.max(...roots.map((request) => request.at + request.ms)) + SPAN_MS;
  const chain = new Chain(known);
  for (const request of [...roots].sort(inTime)) chain.add(request, 0, 0, "command");
  const others = known.requests
    .filter((request) => !wanted.has(requestName(request)) && request.at >= begin - SLACK_MS)
    .sort(inTime);
  for (const request of others) chain.consider(request, request.at <= end);
  return { requests: chain.followed, more: chain.more };
}

function inTime(a: KubeRequest, b: KubeRequest): number {
  return a.at - b.at || firstRevision(a) - firstRevision(b) || a.id - b.id;
}

/** Orders requests that started in the same ms. */
function firstRevision({ operations }: KubeRequest): number {
  return operations.find(isDoneWrite)?.revision ?? 0;
}

class Chain {
  readonly followed: FollowedRequest[] = [];
  more = false;
  /** depth by revision */
  private readonly depths = new Map<number, number>();
  /** the last revision of each object, and whether the chain created it */
  private readonly last = new Map<string, { readonly revision: number; readonly ours: boolean }>();
  private readonly refusals = new Set<string>();
  private readonly steps: DeletionStep[] = [];
  /** the command's deletions that no new object has replaced yet */
  private readonly vacancies: { readonly revision: number; readonly owners: readonly string[] }[] = [];

  constructor(private readonly known: Records) {}

  consider(request: KubeRequest, isRecent: boolean): void {
    const cause =
      request.from === "controller"
        ? ((isRecent ? this.causeOf(request) : undefined) ?? this.deletionBehind(request, isRecent))
        : undefined;
    if (cause !== undefined) {
      if (this.isRetry(request)) return;
      this.add(request, (this.depths.get(cause.revision) ?? 0) + 1, cause.revision, cause.because);
      return;
    }
    // an unrelated write: later changes to that object are reactions to it, not to the chain
    const revision = request.operations.filter(isDoneWrite).at(-1)?.revision;
    if (revision !== undefined && this.last.has(nameOf(request)))
      this.last.set(nameOf(request), { revision, ours: false });
  }

  add(request: KubeRequest, depth: number, cause: number, because: FollowedRequest["because"]): void {
    if (this.followed.length >= FOLLOWED_MAX) {
      this.more = true;
      return;
    }
    const written = request.operations.filter(isDoneWrite).map((operation): WrittenRevision => {
      const { revision, key, at } = operation;
      this.depths.set(revision, depth);
      this.last.set(nameOf(request), { revision, ours: true });
      const since = <T extends { readonly revision: number; readonly at: number }>(one: T): boolean =>
        one.revision === revision && one.at >= at - SLACK_MS && one.at <= at + SPAN_MS;
      return {
        revision,
        key,
        entry: this.known.entryOf(revision, key),
        heard: this.known.heard
          .filter((one) => since(one) && one.key === key)
          .map(({ host, at: when }) => ({ host, at: when })),
        told: this.known.reported.filter(since).map(({ host, at: when, stream, from, agent, command }) => ({
          host,
          at: when,
          stream,
          from,
          agent,
          command,
        })),
      };
    });
    for (const step of request.deletions ?? []) {
      this.steps.push(step);
      if (depth === 0 && step.began)
        this.vacancies.push({ revision: step.revision, owners: request.owners.map(nameOf) });
    }
    this.followed.push({ request, depth, cause, because, written });
  }

  /** A controller repeats a refused create until it is accepted. The first refusal says it all. */
  private isRetry(request: KubeRequest): boolean {
    if (request.verb !== "create" || !isFailure(request)) return false;
    const key = [request.resource, request.code, ...request.owners.map(nameOf)].join(" ");
    return this.refusals.size === this.refusals.add(key).size;
  }

  private causeOf(request: KubeRequest): Cause | undefined {
    const compared = request.operations.filter(isDoneWrite).find(({ asked }) => asked > 0 && this.depths.has(asked));
    if (compared !== undefined) return { revision: compared.asked, because: "compared" };
    // a status update reports the observed state, and is not caused by a write to the owner
    if (request.subresource !== "") return undefined;
    for (const owner of request.owners) {
      const last = this.last.get(nameOf(owner));
      if (last?.ours === true) return { revision: last.revision, because: "owned" };
    }
    if (request.verb !== "create" || request.resource === "events" || !request.operations.some(isDoneWrite))
      return undefined;
    const at = this.vacancies.findIndex(({ owners }) => request.owners.some((owner) => owners.includes(nameOf(owner))));
    return at < 0 ? undefined : { revision: this.vacancies.splice(at, 1)[0]!.revision, because: "replaced" };
  }

  /** Links by UID, which stays valid however long the garbage collector or a finalizer takes. */
  private deletionBehind({ deletions = [] }: KubeRequest, isRecent: boolean): Cause | undefined {
    if (deletions.length === 0) return undefined;
    const deleted = this.steps.filter(({ state }) => state !== "live");
    const isRemoved = ({ uid }: DeletionStep): boolean =>
      deleted.some((one) => one.uid === uid && one.state === "removed");
    // An object whose deletion began earlier may have been blocking its owner.
    const blockers = this.steps.filter(({ uid }) => isRecent && !deleted.some((one) => one.uid === uid && one.began));
    for (const step of deletions) {
      const links = [
        ["deleting", deleted.findLast(({ uid }) => uid === step.uid)],
        ["owned", deleted.findLast((one) => owns(one, step))],
        ["contained", deleted.findLast((one) => contains(one, step) && !isRemoved(one))],
        ["unblocked", blockers.findLast((one) => step.released.length > 0 && (owns(step, one) || contains(step, one)))],
      ] as const;
      for (const [because, cause] of links) if (cause !== undefined) return { revision: cause.revision, because };
    }
    return undefined;
  }
}
