/**
 * Traces the consequences of a command: the revisions that its requests created, the watchers that received them, and
 * the writes that controllers made in reaction. A controller's write counts only with evidence: its transaction
 * compared against a revision of the chain, or its object's owner was last written by the chain. Pure.
 */
import { isDoneWrite } from "../../contract/kube-commands.ts";
import {
  type FollowedRequest,
  type KubeRequest,
  type ObjectName,
  requestName,
  type WrittenRevision,
} from "../../contract/kubernetes.ts";
import type { WatchCacheUpdate, WatchDelivery } from "./apiservers.ts";

const FOLLOWED_MAX = 250;
/** Requests that start more than this many ms after the command are not attributed to it. */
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
    .filter((request) => !wanted.has(requestName(request)) && request.at >= begin - SLACK_MS && request.at <= end)
    .sort(inTime);
  for (const request of others) chain.consider(request);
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

  constructor(private readonly known: Records) {}

  consider(request: KubeRequest): void {
    const cause = request.from === "controller" ? this.causeOf(request) : undefined;
    if (cause !== undefined) {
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
    this.followed.push({ request, depth, cause, because, written });
  }

  private causeOf(
    request: KubeRequest,
  ): { readonly revision: number; readonly because: "compared" | "owned" } | undefined {
    const compared = request.operations.filter(isDoneWrite).find(({ asked }) => asked > 0 && this.depths.has(asked));
    if (compared !== undefined) return { revision: compared.asked, because: "compared" };
    // a status update reports the observed state, and is not caused by a write to the owner
    if (request.subresource !== "") return undefined;
    for (const owner of request.owners) {
      const last = this.last.get(nameOf(owner));
      if (last?.ours === true) return { revision: last.revision, because: "owned" };
    }
    return undefined;
  }
}
