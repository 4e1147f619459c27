/** Arranges the writes that a command caused as a tree, each below its cause. Pure. */
import type { FollowedRequest } from "../../../core/contract/kubernetes/state.ts";

export interface Branch {
  readonly one: FollowedRequest;
  /**
   * For each ancestor level, whether its tree line continues below this row. The last value is for the row's own level.
   */
  readonly lines: readonly boolean[];
}

/** Kubernetes Events are informational, and cause no further writes. */
export function isEvent({ request }: FollowedRequest): boolean {
  return request.resource === "events";
}

/** @param followed with causes before their effects, as the lab reports them */
export function causeTree(followed: readonly FollowedRequest[], events: boolean): Branch[] {
  const made = new Map<number, FollowedRequest>();
  for (const one of followed) for (const { revision } of one.written) made.set(revision, one);
  const below = new Map<FollowedRequest | undefined, FollowedRequest[]>();
  for (const one of followed) {
    if (one.depth === 0 || (!events && isEvent(one))) continue;
    const cause = made.get(one.cause);
    // The command's own writes are the root.
    const parent = cause === undefined || cause.depth === 0 || cause === one ? undefined : cause;
    below.set(parent, [...(below.get(parent) ?? []), one]);
  }
  const rows: Branch[] = [];
  const add = (parent: FollowedRequest | undefined, lines: readonly boolean[]): void => {
    const children = below.get(parent) ?? [];
    for (const [at, one] of children.entries()) {
      const own = [...lines, at < children.length - 1];
      rows.push({ one, lines: own });
      add(one, own);
    }
  };
  add(undefined, []);
  return rows;
}
