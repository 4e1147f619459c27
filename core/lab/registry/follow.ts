/**
 * What came of a command: the revisions that its requests made, who heard of them, and what controllers wrote because of them. A
 * controller's write counts as a consequence only where that can be known: its transaction compared with a revision of the chain, or its
 * object belongs to one that the chain wrote last. Pure over what was told.
 */
import { isDoneWrite } from "../../contract/kube-commands.ts";
import {
  type FollowedRequest,
  type KubeRequest,
  type ObjectName,
  requestName,
  type WrittenRevision,
} from "../../contract/kubernetes.ts";
import type { Heard, Told } from "./apiservers.ts";

const FOLLOWED_MAX = 250;
/** What comes later than this after the command is none of its doing, ms. */
const SPAN_MS = 60_000;
/** Clocks tell whole ms, and a word of the past may have the same ms. */
const SLACK_MS = 5;

export interface Records {
  /** all requests, those that ended first in front */
  readonly requests: readonly KubeRequest[];
  readonly heard: readonly Heard[];
  readonly told: readonly Told[];
  /** the entry that made a revision by writing a key */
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

/** Of requests within one ms the store's order is known. */
function firstRevision({ operations }: KubeRequest): number {
  return operations.find(isDoneWrite)?.revision ?? 0;
}

class Chain {
  readonly followed: FollowedRequest[] = [];
  more = false;
  /** depth by revision */
  private readonly depths = new Map<number, number>();
  /** the last revision of each object, and whether the chain made it */
  private readonly last = new Map<string, { readonly revision: number; readonly ours: boolean }>();

  constructor(private readonly known: Records) {}

  consider(request: KubeRequest): void {
    const cause = request.from === "controller" ? this.causeOf(request) : undefined;
    if (cause !== undefined) {
      this.add(request, (this.depths.get(cause.revision) ?? 0) + 1, cause.revision, cause.because);
      return;
    }
    // somebody else's write: what is done to that object from here on answers to it and not to the chain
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
        told: this.known.told
          .filter(since)
          .map(({ host, at: when, stream, from, agent, command }) => ({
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
    // a status tells of what is, not of what its owner wants
    if (request.subresource !== "") return undefined;
    for (const owner of request.owners) {
      const last = this.last.get(nameOf(owner));
      if (last?.ours === true) return { revision: last.revision, because: "owned" };
    }
    return undefined;
  }
}
